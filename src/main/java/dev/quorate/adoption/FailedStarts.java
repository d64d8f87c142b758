package dev.quorate.adoption;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.model.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds the errors of etcd and systemd to a failed adoption. Settings that describe no cluster have usually stopped etcd too.
 *
 * @param unit that starts etcd; the usual one if empty
 */
record FailedStarts(List<Host> hosts, Optional<String> unit) {
    private static final int LINES = 200;
    private static final Set<ExitCode> ABOUT_SETTINGS = Set.of(ExitCode.INVALID_INPUT, ExitCode.BAD_FEATURE);

    OperatorException explain(OperatorException failure) throws InterruptedException {
        Failure plain = failure.failure();
        if (!ABOUT_SETTINGS.contains(plain.exitCode())) {
            return failure;
        }
        return ParallelWork.onHosts(hosts, this::error).stream()
                .flatMap(Optional::stream)
                .findFirst()
                .map(error -> failure.describedAs(plain.withWhat(plain.what() + "; " + error)))
                .orElse(failure);
    }

    /** Empty if the host cannot be asked, because the failure stands without this. */
    private Optional<String> error(Host host) throws InterruptedException {
        String service = MemberInspector.bare(unit.orElse(ServiceSpec.DEFAULT.name()));
        try {
            if (host.services().status(service).alive()) {
                return Optional.empty();
            }
            return LogReason.fatal(host.services().logTail(service, LINES))
                    .map(reason ->
                            "the last start of %s.service on %s failed: %s".formatted(service, host.name(), reason));
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
