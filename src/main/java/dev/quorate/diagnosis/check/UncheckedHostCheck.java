package dev.quorate.diagnosis.check;

import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.kernel.finding.Findings;
import java.util.Objects;

/** Reports hosts for which the checks that need SSH could not run. */
final class UncheckedHostCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (HostReply<Readings.HostFiles> host : cluster.hosts().files()) {
            host.failure()
                    .filter(failure -> !failure.refusal().sparesVolume())
                    .ifPresent(failure -> findings.warning(
                            host.member(),
                            "the host was not checked: " + failure.what(),
                            Objects.requireNonNullElse(failure.hint(), "check the host and its SSH access")));
        }
    }
}
