package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.cluster.shared.RecordedChange;
import dev.quorate.cluster.shared.SharedFiles;
import dev.quorate.cluster.shared.SharedRecord;
import dev.quorate.diagnosis.collect.HostAnswers;
import dev.quorate.feature.SharedServices;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.audit.HarmlessText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The changes of a cluster that its hosts have on record, and that the audit log of this machine cannot have. */
public record SharedTimeline(SharedServices shared) {

    /** A timeline is written during or after an outage, so a lost host is not waited for. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** {@code own} with those changes of the cluster {@code name} that began after {@code since}, in the order of their times. */
    List<AuditEntry> addTo(List<AuditEntry> own, String name, Instant since, Consumer<String> notes)
            throws InterruptedException {
        Optional<KnownCluster> cluster =
                shared.clusterChoice().saved(name).filter(known -> !SharedFiles.areOnlyOfRecoveries(known.spec()));
        if (cluster.isEmpty()) {
            return own;
        }
        String console = shared.operations().access().console(cluster.get());
        List<String> members =
                cluster.get().spec().members().stream().map(NodeSpec::name).toList();
        Deque<AuditEntry> others = changes(cluster.get(), notes).stream()
                .filter(change ->
                        !change.console().equals(console) && !change.time().isBefore(since))
                .map(change -> entry(change, name, members))
                .collect(Collectors.toCollection(ArrayDeque::new));
        List<AuditEntry> all = new ArrayList<>();
        for (AuditEntry entry : own) {
            while (entry.event().plan().isEmpty()
                    && !others.isEmpty()
                    && others.getFirst().time().isBefore(entry.time())) {
                all.add(others.removeFirst());
            }
            all.add(entry);
        }
        all.addAll(others);
        return all;
    }

    private List<RecordedChange> changes(KnownCluster cluster, Consumer<String> notes) throws InterruptedException {
        try (ClusterHosts.Hosts open = shared.clusterHosts().open(cluster.spec())) {
            var answers = HostAnswers.await(
                    cluster.layouts(member -> new ReadOnlyHost(open.of(member))),
                    shared.working(),
                    TIMEOUT,
                    member -> HostRecords.read(cluster.spec(), List.of(member))
                            .hosts()
                            .getFirst());
            var records = new HostRecords(answers.values().stream()
                    .flatMap(reply -> reply.value().stream())
                    .toList());
            records.warnings().forEach(notes);
            Optional<SharedRecord> base = LocalCopy.baseOf(cluster.clusterDirectory());
            if (!records.records().isEmpty() || base.isEmpty()) {
                return records.changes();
            }
            notes.accept(
                    "warning: no record could be read on the hosts, so recent changes from other machines may be missing");
            return base.get().changes();
        }
    }

    private static AuditEntry entry(RecordedChange change, String cluster, List<String> members) {
        List<String> details = change.details().isEmpty() ? List.of() : List.of(change.details());
        AuditEvent event = switch (change.outcome()) {
            case STARTED -> AuditEvent.of(AuditEvent.Kind.START, change.command(), details);
            case DONE, STOPPED -> AuditEvent.of(AuditEvent.Kind.CHANGE, change.command(), details);
            case UNRECORDED -> AuditEvent.of(AuditEvent.Kind.ASSESSMENT, change.details(), List.of());
        };
        return new AuditEntry(
                change.time(),
                change.by(),
                cluster,
                event.naming(members).harmless(HarmlessText.OF_NAMES.of(event.text()), cluster),
                change.outcome() == RecordedChange.Outcome.STOPPED ? 1 : 0,
                change.took());
    }
}
