package dev.quorate.diagnosis.check;

import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The evidence as the checks read it. */
public record ExaminedCluster(ClusterEvidence evidence) {

    /** Without members if none of them has reported it. */
    public ClusterState state() {
        return evidence.state()
                .filter(state -> state.refusal().isEmpty())
                .orElse(new ClusterState(0, List.of(), Optional.empty()));
    }

    /** Whether any member has reported the state of the cluster. */
    public boolean answers() {
        return !state().members().isEmpty();
    }

    public Instant time() {
        return evidence.records().now();
    }

    List<MemberReadings> members() {
        return evidence.readings().members();
    }

    Readings.Store store() {
        return evidence.readings().store();
    }

    Readings.Hosts hosts() {
        return evidence.readings().hosts();
    }

    List<BackupProgress> continuous() {
        return evidence.readings().backups().continuous();
    }

    /** The clocks and the disks of the hosts that could be read, by the names of their members. */
    Map<String, HostEvidence> machines() {
        Map<String, HostEvidence> machines = new LinkedHashMap<>();
        evidence.members()
                .forEach(member -> member.host()
                        .filter(host -> host.unread().isEmpty())
                        .ifPresent(host -> machines.put(member.name(), host)));
        return machines;
    }

    /** The newest backup from each source that is known. */
    public List<KnownBackup> backups() {
        List<KnownBackup> backups = new ArrayList<>();
        evidence.readings()
                .backups()
                .lastSnapshot()
                .ifPresent(saved -> backups.add(new KnownBackup("snapshot", "", Duration.between(saved, time()))));
        hosts().answers()
                .forEach((member, host) -> host.schedule()
                        .flatMap(ScheduleStatus::age)
                        .ifPresent(age -> backups.add(new KnownBackup("schedule", member, age))));
        continuous().stream()
                .filter(backup -> backup.position().isPresent())
                .forEach(backup -> backups.add(new KnownBackup("continuous", backup.destination(), backup.lag())));
        return backups;
    }

    /** The certificates that the members present to clients, and the other certificates on their hosts. */
    public List<KnownCertificate> certificates() {
        List<KnownCertificate> served = members().stream()
                .flatMap(member -> member.certificate().stream())
                .toList();
        Stream<KnownCertificate> others = hosts().answers().values().stream()
                .flatMap(host -> host.certificates().stream())
                .filter(each -> served.stream().noneMatch(each::isSameAs));
        return Stream.concat(served.stream(), others).toList();
    }

    /** Reports the differences from the cluster file that are of this kind. */
    void report(HostFact.Kind kind, Severity severity, Findings findings) {
        hosts().differences()
                .forEach((member, facts) -> facts.stream()
                        .filter(fact -> fact.is(kind))
                        .forEach(fact -> findings.add(severity, member, fact.what(), fact.remedy())));
    }
}
