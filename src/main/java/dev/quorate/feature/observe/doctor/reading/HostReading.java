package dev.quorate.feature.observe.doctor.reading;

import dev.quorate.change.schedule.ScheduleStatus;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the host of one member reported.
 *
 * @param clock the result of comparing it with this machine's
 * @param unreachablePeers names of the members whose peer port it cannot connect to
 * @param free bytes on the disk of the data directory
 * @param forceFlagFiles the files that set {@code force-new-cluster}
 * @param certificates the first certificate of each certificate file
 */
public record HostReading(
        StepState clock,
        List<String> unreachablePeers,
        Optional<Long> free,
        List<String> forceFlagFiles,
        Map<Path, X509Certificate> certificates,
        Optional<ScheduleStatus> schedule) {}
