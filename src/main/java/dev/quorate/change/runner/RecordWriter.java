package dev.quorate.change.runner;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.shared.CopyComparison;
import dev.quorate.cluster.shared.HostRecord;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.cluster.shared.RecordedChange;
import dev.quorate.cluster.shared.ReplacedSettings;
import dev.quorate.cluster.shared.SharedFiles;
import dev.quorate.cluster.shared.SharedRecord;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.FileSettings;
import dev.quorate.model.spec.file.PortableFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the shared record to the hosts during one operation: before its first change, before each later one if the journal has changed
 * meanwhile, and at its end. The hosts therefore always have a journal that this machine has had. A failure to write is only a warning.
 */
final class RecordWriter implements StepGate {

    private final LocalCopy copy;
    private final ClusterOperation operation;
    private final LockRequest request;
    private final RecordedChange change;
    private final List<RecordedChange> earlier;
    private final FileSettings atStart;
    private final Optional<FileSettings> external;
    private final boolean hadRecord;
    private final List<HostRecord> targets = new CopyOnWriteArrayList<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    private SharedRecord last;
    private Optional<SharedFiles> seen = Optional.empty();
    private boolean changing;
    private boolean written;

    /** @param found the result of the {@link CopyCheck} under the lock */
    RecordWriter(CopyComparison found, ClusterOperation operation, LockRequest request) throws InterruptedException {
        this.copy = found.copy();
        this.operation = operation;
        this.request = request;
        KnownCluster cluster = copy.cluster();
        String user = LockOwner.user(request.tools());
        String command =
                operation.record(cluster).map(UnfinishedOperation::title).orElseGet(request::change);
        this.change = new RecordedChange(
                request.tools().clock().instant(),
                user,
                RecordedChange.consoleOf(user, cluster.clusterDirectory()),
                command,
                RecordedChange.Outcome.STARTED,
                "",
                Duration.ZERO);
        this.hadRecord = found.base().isPresent();
        this.last = found.base()
                .orElseGet(() -> origin(copy))
                .replacing(found.hosts().records());
        this.earlier = hadRecord
                ? Stream.concat(last.changes().stream(), found.hosts().unrecorded().stream())
                        .distinct()
                        .toList()
                : List.of();
        this.external = copy.externalFile().map(PortableFile::shared);
        this.atStart = last.files().settings();
        found.hosts().hosts().stream()
                .filter(host -> host.state() != HostRecord.State.NOT_REACHED)
                .forEach(targets::add);
    }

    /** A cluster that is being created has no earlier settings, whatever its directory has kept. */
    private static SharedRecord origin(LocalCopy copy) {
        KnownCluster cluster = copy.cluster();
        SharedFiles files = cluster.isNew()
                ? new SharedFiles(Map.of(ClusterFile.NAME, cluster.document().text()))
                : copy.files();
        return SharedRecord.origin(
                cluster.name(), files.forHosts(cluster.spec(), cluster.name()).asApplied());
    }

    @Override
    public synchronized void before(Step step) throws InterruptedException {
        if (step.changes() && !step.target().equals(request.tools().here().name())) {
            changing = true;
            writeOrWarn(RecordedChange.Outcome.STARTED);
        }
    }

    /** Records how the operation has ended. One that has failed before its first change leaves no trace. */
    synchronized void finish(boolean done) throws InterruptedException {
        if (changing || (done && hadRecord)) {
            writeOrWarn(done ? RecordedChange.Outcome.DONE : RecordedChange.Outcome.STOPPED);
        }
    }

    private void writeOrWarn(RecordedChange.Outcome outcome) throws InterruptedException {
        try {
            write(outcome);
        } catch (OperatorException e) {
            warn("this machine", e.failure().what());
        }
    }

    private void write(RecordedChange.Outcome outcome) throws InterruptedException {
        KnownCluster cluster = copy.cluster();
        if (cluster.isNew()) {
            if (hadRecord && outcome != RecordedChange.Outcome.STARTED && operation.recordUse() == RecordUse.REMOVAL) {
                sendRemoval(last.endedBy(
                        change.with(outcome, "", request.tools().clock().instant())));
            }
            copy.forget();
            return;
        }
        if (UnfinishedOperations.rotationStep(cluster.clusterDirectory()).isPresent()) {
            copy.noteOwnRotation();
        }
        boolean ends = outcome != RecordedChange.Outcome.STARTED;
        SharedFiles local = copy.files();
        if (!ends && seen.equals(Optional.of(local))) {
            return;
        }
        seen = Optional.of(local);
        SharedRecord next = next(local.forHosts(cluster.spec(), last.name()), outcome);
        boolean differs =
                !next.files().isSameAs(last.files()) || !next.replaced().equals(last.replaced());
        boolean onlyRecoveries = SharedFiles.areOnlyOfRecoveries(cluster.spec());
        boolean due = onlyRecoveries
                ? (differs || !written)
                        && (next.files().hasRecovery() || last.files().hasRecovery())
                : differs || (changing && (ends || !written));
        if (due && !targets.isEmpty()) {
            send(next, ends && !onlyRecoveries);
        }
    }

    private SharedRecord next(SharedFiles files, RecordedChange.Outcome outcome) {
        FileSettings now = files.settings();
        String origin = ReplacedSettings.originOf(
                change.console(), copy.cluster().document().file());
        ReplacedSettings replaced = external.equals(Optional.of(now))
                ? last.replaced().confirmedBy(origin)
                : last.replaced().plus(last.files().settings(), now, origin);
        String details = atStart.differences(now).stream()
                .map(path -> now.get(path).isEmpty() ? path + " removed" : path + ": " + now.get(path))
                .collect(Collectors.joining(", "));
        List<RecordedChange> changes = new ArrayList<>(earlier);
        if (changing
                || !details.isEmpty()
                || files.hasUnfinishedOperation() != last.files().hasUnfinishedOperation()) {
            changes.add(change.with(outcome, details, request.tools().clock().instant()));
        }
        boolean listed = !SharedFiles.areOnlyOfRecoveries(copy.cluster().spec()) || files.hasRecovery();
        return last.next(listed ? changes : List.of(), replaced, files);
    }

    private void send(SharedRecord next, boolean watch) throws InterruptedException {
        copy.announce(next);
        // Some hosts may have it even if Ctrl-C stops the writing, so the next version must descend from it.
        last = next;
        List<HostRecord.Answer> answers = ParallelWork.onHosts(List.copyOf(targets), host -> send(next, host, watch));
        written = true;
        if (answers.contains(HostRecord.Answer.WRITTEN)) {
            copy.setBase(next);
        }
    }

    /** A host that a member is leaving gets no new record, because its files are being removed. */
    private HostRecord.Answer send(SharedRecord next, HostRecord host, boolean watch) throws InterruptedException {
        KnownCluster cluster = copy.cluster();
        String member = host.node().name();
        boolean stays =
                JoinedMembers.of(cluster.clusterDirectory()).has(member) && operation.keepsHost(cluster.member(member));
        try {
            HostRecord.Answer answer = host.write(next, stays, watch);
            if (answer == HostRecord.Answer.OTHER) {
                warn(member, "it has a record that this machine has not seen");
            }
            return answer;
        } catch (OperatorException e) {
            if (e.failure().exitCode() == ExitCode.BAD_CONNECTION) {
                targets.removeIf(other -> other.node().name().equals(member)); // do not wait for it again
            }
            warn(member, e.failure().what());
            return HostRecord.Answer.SKIPPED;
        }
    }

    private void sendRemoval(SharedRecord end) throws InterruptedException {
        for (HostRecord host : targets) {
            try {
                host.writeRemoval(end);
            } catch (OperatorException e) {
                warn(host.node().name(), e.failure().what());
            }
        }
    }

    private void warn(String where, String why) {
        if (warned.add(where)) {
            request.invocation()
                    .note("warning: the shared record was not updated on %s, so colleagues may not see this change: %s"
                            .formatted(where, why));
        }
    }
}
