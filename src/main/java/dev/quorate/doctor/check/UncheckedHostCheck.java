package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.HostReading;
import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;
import dev.quorate.operation.HostReply;
import java.util.Objects;

/** Reports hosts for which the checks that need SSH could not run. */
final class UncheckedHostCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        for (HostReply<HostReading> host : cluster.hosts().replies()) {
            host.failure()
                    .ifPresent(failure -> findings.warning(
                            host.member(),
                            "its host was not checked: " + failure.what(),
                            Objects.requireNonNullElse(failure.hint(), "check the host and its SSH access")));
        }
    }
}
