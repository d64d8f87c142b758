package dev.quorate.feature.observe.doctor.reading;

import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.StrayFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the host of one member reported.
 *
 * @param evidence the clock and the free disk space, as the diagnosis has read them
 * @param forceFlagFiles the files that set {@code force-new-cluster}
 * @param withoutVolume the directories with data that its container keeps on no volume
 * @param certificates the first certificate of each certificate file
 */
public record HostReading(
        Optional<HostEvidence> evidence,
        List<String> forceFlagFiles,
        Map<Path, X509Certificate> certificates,
        Optional<ScheduleStatus> schedule,
        List<Path> withoutVolume) {

    public StrayFiles strayFiles() {
        return evidence.map(HostEvidence::strayFiles).orElse(StrayFiles.NONE);
    }

    /** The free bytes on the disk of the data directory. */
    public Optional<Long> free() {
        return evidence.filter(HostEvidence::knowsFree).map(HostEvidence::free);
    }
}
