package dev.quorate.feature.observe.doctor.reading;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known about a running cluster, as input for the checks.
 *
 * @param state without members if none of them answers
 * @param members in the order of {@code state}
 * @param authentication whether authentication is enabled; empty if unknown
 * @param time when the cluster was examined
 */
public record ExaminedCluster(
        ClusterState state,
        List<MemberReadings> members,
        Optional<Boolean> authentication,
        Instant time,
        DataReadings data,
        HostReadings hosts,
        SettingComparison settings,
        ClientReadings clients) {

    public ExaminedCluster(
            ClusterState state,
            List<MemberReadings> members,
            Optional<Boolean> authentication,
            Instant time,
            DataReadings data,
            HostReadings hosts) {
        this(state, members, authentication, time, data, hosts, SettingComparison.NONE, ClientReadings.NONE);
    }

    public ExaminedCluster {
        members = List.copyOf(members);
    }

    /** Whether any member has reported the state of the cluster. */
    public boolean answers() {
        return !members.isEmpty();
    }

    /** The newest backup from each source that is known. */
    public List<KnownBackup> backups() {
        List<KnownBackup> backups = new ArrayList<>();
        data.lastSnapshot()
                .ifPresent(saved -> backups.add(new KnownBackup("snapshot", "", Duration.between(saved, time))));
        hosts.answers()
                .forEach((member, host) -> host.schedule()
                        .flatMap(ScheduleStatus::age)
                        .ifPresent(age -> backups.add(new KnownBackup("schedule", member, age))));
        data.continuous().stream()
                .filter(backup -> backup.position().isPresent())
                .forEach(backup -> backups.add(new KnownBackup("continuous", backup.destination(), backup.lag())));
        return backups;
    }

    /** The certificates that the members present to clients, and the other certificates on their hosts. */
    public List<KnownCertificate> certificates() {
        Map<String, X509Certificate> served = new LinkedHashMap<>();
        members.forEach(member -> member.certificate().ifPresent(found -> served.put(member.name(), found)));
        List<KnownCertificate> all = new ArrayList<>();
        served.forEach((member, certificate) -> all.add(known(member, Optional.empty(), certificate)));
        hosts.answers()
                .forEach((member, host) -> host.certificates().forEach((file, certificate) -> {
                    if (!certificate.equals(served.get(member))) {
                        all.add(known(member, Optional.of(file), certificate));
                    }
                }));
        return all;
    }

    private static KnownCertificate known(String member, Optional<Path> file, X509Certificate certificate) {
        return new KnownCertificate(member, file, certificate.getNotAfter().toInstant());
    }

    /** Names of the members by the version they run. */
    public Map<EtcdVersion, List<String>> versions() {
        return state.versions();
    }
}
