package dev.quorate.diagnosis.collect;

import dev.quorate.base.job.CommandNotes;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.shared.CopyComparison;
import dev.quorate.cluster.shared.CopyUpdate;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.RecordedChange;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.EndedCluster;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.OutdatedCopy;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.session.StateDirectory;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the evidence together with the record on the hosts. If that knows more than this machine, the evidence is collected again with
 * what it says. The journal of this machine is brought up to date, but its cluster file is never changed.
 *
 * @param said the warnings that a second look must not repeat
 */
record RecordProbe(EvidenceCollector collector, StateDirectory stateDirectory, Set<String> said) {

    private static final int RECENT_CHANGES = 10;

    ClusterEvidence collect(AssessedCluster cluster, Depth depth) throws InterruptedException {
        try (var _ = ReadScope.open()) {
            return withRecord(cluster, depth);
        }
    }

    private ClusterEvidence withRecord(AssessedCluster cluster, Depth depth) throws InterruptedException {
        ClusterEvidence first = collector.of(cluster, depth);
        if (cluster.known().isEmpty()) {
            return first;
        }
        List<String> answering = first.members().stream()
                .filter(member ->
                        member.host().filter(host -> host.unread().isEmpty()).isPresent())
                .map(MemberEvidence::name)
                .toList();
        HostRecords records =
                HostRecords.read(collector.hosts(), cluster.known().get(), member -> answering.contains(member.name()));
        records.warnings().forEach(this::warn);
        try (var temporary = new TemporaryCopy(stateDirectory)) {
            Optional<AssessedCluster> recorded = cluster.unknown().isPresent()
                    ? withRecovery(cluster, records, temporary)
                    : updated(cluster, CopyComparison.of(cluster.known().get(), records), temporary);
            ClusterEvidence evidence =
                    recorded.isPresent() ? collector.of(recorded.get(), depth) : corrected(first, cluster, records);
            List<RecordedChange> changes = records.changes();
            return evidence.with(evidence.records()
                    .withChanges(changes.stream()
                            .skip(Math.max(0, changes.size() - RECENT_CHANGES))
                            .toList()));
        }
    }

    /** For evidence that was collected with this machine's copy, whatever the hosts know. */
    private static ClusterEvidence corrected(ClusterEvidence evidence, AssessedCluster cluster, HostRecords records) {
        if (cluster.unknown().isPresent()) {
            return evidence;
        }
        CopyComparison found = CopyComparison.of(cluster.known().orElseThrow(), records);
        Optional<EndedCluster> ended = EndedCluster.of(found);
        if (ended.isPresent()) {
            var copy = new OutdatedCopy(true, true, found.copy().externalFile().isEmpty());
            return ended.get().addTo(copy.removeFrom(evidence));
        }
        return outdated(found).map(copy -> copy.removeFrom(evidence)).orElse(evidence);
    }

    /** Present if the hosts know more, but their record cannot be used without the operator's consent. */
    private static Optional<OutdatedCopy> outdated(CopyComparison found) {
        boolean stale = found.standing() == CopyComparison.Standing.STALE;
        if (!stale && found.standing() != CopyComparison.Standing.FORKED) {
            return Optional.empty();
        }
        return Optional.of(new OutdatedCopy(
                found.unseen().stream().anyMatch(found::retiresOwnAuthority),
                stale
                        && found.unseen().stream()
                                .noneMatch(record -> record.files().hasUnfinishedOperation()),
                stale && found.copy().externalFile().isEmpty()));
    }

    /** The volumes of a StatefulSet are not read before the diagnosis, so its record is first seen here. */
    private static Optional<AssessedCluster> withRecovery(
            AssessedCluster cluster, HostRecords records, TemporaryCopy temporary) {
        return records.latest().stream()
                .filter(record ->
                        record.files().clusterFile().isEmpty() && record.files().hasRecovery())
                .findFirst()
                .map(record -> cluster.as(
                        temporary.of(
                                record,
                                new PortableFile(
                                        cluster.known().orElseThrow().document().text())),
                        cluster.unknown()));
    }

    private Optional<AssessedCluster> updated(AssessedCluster cluster, CopyComparison found, TemporaryCopy temporary) {
        CopyComparison.Standing standing = found.standing();
        if (standing == CopyComparison.Standing.CURRENT) {
            return Optional.empty();
        }
        KnownCluster known = found.copy().cluster();
        String warning = "warning: %s; %s".formatted(found.summary(), found.remedy());
        if (standing != CopyComparison.Standing.BEHIND && standing != CopyComparison.Standing.STALE) {
            warn(warning);
            return Optional.empty();
        }
        CopyUpdate update = CopyUpdate.of(found);
        if (standing == CopyComparison.Standing.BEHIND && !known.isNew() && !found.outdatesLogin(update.record())) {
            boolean differs = found.copy().differsFrom(update.record());
            update.apply(CommandNotes::say);
            return differs ? Optional.of(cluster.as(known.withoutDraft(), Optional.empty())) : Optional.empty();
        }
        warn(warning);
        if (!found.isSafeToUpdate(update.record())) {
            return Optional.empty();
        }
        PortableFile file =
                found.copy().savedFile().with(update.record().files().settings());
        return Optional.of(
                cluster.as(temporary.of(update.record(), file), Optional.of(UnknownCluster.outdated(known.name()))));
    }

    private void warn(String warning) {
        if (said.add(warning)) {
            CommandNotes.say(warning);
        }
    }
}
