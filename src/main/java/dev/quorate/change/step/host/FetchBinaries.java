package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.binary.HostRelease;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fetches a version of etcd to the operator's machine, from which it is copied to the hosts. Nothing is downloaded if they all have it.
 *
 * @param host one of the hosts
 */
public record FetchBinaries(HostRelease release, Host host, Demand demand) implements Step {

    /** Tells whether a host lacks one of the programs. */
    @FunctionalInterface
    public interface Demand {
        boolean exists() throws InterruptedException;
    }

    private static final String ETCD = "etcd";

    public static final String TITLE = "fetch binaries";

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, "this machine");
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if ((release.has(ETCD) && !release.isSubstituteOn(host))
                || release.substitution().isPresent()) {
            return StepState.done(release.directory().toString());
        }
        if (!demand.exists()) {
            return StepState.done("the hosts have etcd " + release.version());
        }
        if (!release.downloads(ETCD, host)) {
            return StepState.done(release.directory().toString(), List.of(warning(release, host)));
        }
        return StepState.needed(
                (release.has(ETCD) ? "the official etcd " : "etcd ") + release.version()
                        + " has not been downloaded yet",
                Stream.concat(Stream.of(Change.of("fetch etcd " + release.version())), source(release, host).stream())
                        .toList());
    }

    /** Names the build that {@code host} will get, unless it is the preferred one in the cache. */
    static Optional<Change> source(HostRelease release, Host host) {
        if (!release.has(ETCD)) {
            return Optional.of(Change.of(release.describe(ETCD, host)));
        }
        return release.isSubstituteOn(host)
                ? Optional.of(new Change.WarningChange(warning(release, host)))
                : Optional.empty();
    }

    private static String warning(HostRelease release, Host host) {
        return release.describe(ETCD, host) + "; it is installed only if it runs on the host";
    }

    @Override
    public void apply() throws InterruptedException {
        release.provide(ETCD, host);
    }

    @Override
    public List<String> notes() {
        return release.substitution().stream().toList();
    }
}
