package dev.quorate.cluster.binary;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Gets a version of etcd onto this machine for hosts of one architecture. The official build is preferred because it is statically
 * linked; Debian's needs a recent glibc. If the cache has another build, the official one is requested once, with short timeouts.
 */
public final class HostRelease {

    private final EtcdCache cache;
    private final BundledFetch script;
    private final EtcdVersion version;
    private final ReleasePlatform platform;
    private boolean requested;
    private Optional<String> failure = Optional.empty();

    HostRelease(EtcdCache cache, BundledFetch script, EtcdVersion version, ReleasePlatform platform) {
        this.cache = cache;
        this.script = script;
        this.version = version;
        this.platform = platform;
    }

    public EtcdVersion version() {
        return version;
    }

    public Path directory() {
        return cache.place(version, platform);
    }

    public boolean has(String program) {
        return Files.exists(directory().resolve(program));
    }

    /** Whether the cache has a build that is second best for {@code host}. For processes on this machine, any will do unless a mirror is set. */
    public boolean isSubstituteOn(Host host) {
        boolean matters = host.root().getParent() == null
                || (script.downloadsReleases() && !script.mirror().isEmpty());
        return matters && Files.exists(directory()) && EtcdBuild.in(directory()) != EtcdBuild.OFFICIAL;
    }

    /** Whether {@link #provide} would try a download. */
    public synchronized boolean downloads(String program, Host host) {
        return !has(program) || (!requested && script.downloadsReleases() && isSubstituteOn(host));
    }

    /** Says which build {@code host} will get, for a plan. */
    public String describe(String program, Host host) {
        if (!has(program)) {
            return "etcd %s comes from %s; if that fails, Debian's build or a build from Go modules is used"
                    .formatted(version, script.shownSource());
        }
        String build = EtcdBuild.in(directory()).description();
        return downloads(program, host)
                ? "etcd %s comes from %s; if that fails, %s in the cache is used"
                        .formatted(version, script.shownSource(), build)
                : "etcd %s in the cache is %s".formatted(version, build);
    }

    /** Says why {@link #provide} has taken another build than the official one, if it has. */
    public synchronized Optional<String> substitution() {
        return failure.map(reason -> "using %s, because the official etcd %s could not be downloaded: %s"
                .formatted(EtcdBuild.in(directory()).description(), version, reason));
    }

    /**
     * The path of {@code program} on this machine. Hosts wait for each other here, so that it is fetched only once.
     *
     * @throws OperatorException if no build can be had
     */
    public synchronized Path provide(String program, Host host) throws InterruptedException {
        if (downloads(program, host)) {
            BundledFetch.Outcome outcome = has(program)
                    ? script.fetch(version, platform, cache.official(version, platform), BundledFetch.Effort.BRIEF)
                    : script.fetch(version, platform, directory(), BundledFetch.Effort.ANY);
            requested = true;
            if (!has(program)) {
                throw missing(program, outcome);
            }
            if (EtcdBuild.in(directory()) != EtcdBuild.OFFICIAL) {
                failure =
                        outcome.succeeded() ? outcome.messages().stream().findFirst() : Optional.of(outcome.reasons());
            }
        }
        return directory().resolve(program);
    }

    private OperatorException missing(String program, BundledFetch.Outcome outcome) {
        return OperatorException.of(
                ExitCode.ERROR,
                outcome.succeeded()
                        ? "etcd %s in the cache has no %s".formatted(version, program)
                        : "etcd %s could not be downloaded: %s".formatted(version, outcome.reasons()),
                "copy etcd, etcdctl and etcdutl into " + directory()
                        + ", or specify their location in the cluster file");
    }
}
