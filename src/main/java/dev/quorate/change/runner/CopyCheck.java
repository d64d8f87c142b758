package dev.quorate.change.runner;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.ExistingMembers;
import dev.quorate.cluster.shared.ClusterAccess;
import dev.quorate.cluster.shared.CopyComparison;
import dev.quorate.cluster.shared.CopyUpdate;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.cluster.shared.ReplacedSettings;
import dev.quorate.cluster.shared.SharedRecord;
import dev.quorate.kernel.command.CommandRestart;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.model.spec.file.SettingPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a command from undoing what was changed from another machine. It runs before each plan, and again under the lock. A command that
 * only shows a plan never changes the copy: it begins again on a {@link ScratchCopy}.
 */
final class CopyCheck {

    /** How the check reaches the hosts, this machine and the saved login. */
    record Access(ClusterHosts hosts, OperationTools tools, SavedConnection saved) {}

    private final Invocation invocation;
    private final KnownCluster cluster;
    private final RecordUse use;
    private final boolean preview;
    private final Access access;
    private final Set<String> said = new HashSet<>();

    CopyCheck(Invocation invocation, KnownCluster cluster, RecordUse use, Access access) {
        this(invocation, cluster, use, invocation.dryRun(), access);
    }

    private CopyCheck(Invocation invocation, KnownCluster cluster, RecordUse use, boolean preview, Access access) {
        this.invocation = invocation;
        this.cluster = cluster;
        this.use = use;
        this.preview = preview;
        this.access = access;
    }

    /** For a command that only shows a plan, even without {@code --dry-run}. */
    CopyCheck forPreview() {
        return new CopyCheck(invocation, cluster, use, true, access);
    }

    /**
     * Reads the record on the hosts of {@code members}, and returns a comparison in which the copy is current.
     *
     * @throws CommandRestart if the copy had to be updated
     * @throws OperatorException if it is out of date, and was not updated
     */
    CopyComparison require(List<NodeLayout> members) {
        try {
            return require(HostRecords.read(cluster.spec(), members));
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    CopyComparison require(HostRecords records) throws InterruptedException {
        try {
            return requireCurrent(records);
        } catch (OperatorException e) {
            if (use != RecordUse.FENCE) {
                throw e;
            }
            say("warning: continuing without the shared record: "
                    + e.failure().what().lines().findFirst().orElse(""));
            return withoutRecord();
        }
    }

    /** With this result, the operation writes to no host's record. */
    private CopyComparison withoutRecord() {
        return new CopyComparison(new LocalCopy(cluster), Optional.empty(), HostRecords.NONE);
    }

    private CopyComparison requireCurrent(HostRecords records) throws InterruptedException {
        if (!use.isUrgent()) {
            records.requireKnownFormat();
        }
        access.saved().requireName(cluster);
        CopyComparison found = CopyComparison.of(cluster, records);
        switch (found.standing()) {
            case CURRENT -> {}
            case BEHIND -> found = catchUp(found);
            case STALE -> updateOrRefuse(found);
            case FORKED, REPLACED -> throw found.refusal();
            case REMOVED -> {
                if (use != RecordUse.REMOVAL) {
                    throw found.refusal();
                }
                found = withoutRecord();
            }
        }
        if (found.base().isPresent()) {
            if (!use.isUrgent()) {
                records.requireReadable();
            }
            requireNothingUndone(found, found.base().get());
            records.unrecorded()
                    .ifPresent(
                            change -> say(
                                    use.isUrgent()
                                            ? change.details()
                                            : "warning: " + change.details()
                                                    + ". Unless the cluster file has the same changes, applying it undoes them"));
        }
        if (!preview) {
            new ClusterAccess(access.hosts(), access.saved()).complete(found, this::say);
        }
        records.warnings().forEach(this::say);
        return found;
    }

    private void say(String note) {
        if (said.add(note)) {
            invocation.note(note);
        }
    }

    /** For hosts without a record: notes the members that {@code reached} show to exist. */
    void learnMembers(List<NodeLayout> reached) {
        Optional<ClusterSpec> existing = ExistingMembers.find(cluster, reached);
        if (existing.isEmpty()) {
            return;
        }
        ScratchRestart.Update learn = copy -> {
            FoundDefaults.learn(copy, reached);
            JoinedMembers.keep(copy.clusterDirectory(), existing.get());
        };
        if (preview) {
            throw ScratchRestart.after(cluster, learn);
        }
        try {
            learn.on(cluster);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
        if (!cluster.reread().spec().equals(cluster.spec())) {
            throw new CommandRestart();
        }
    }

    private CopyComparison catchUp(CopyComparison found) throws InterruptedException {
        CopyUpdate update = CopyUpdate.of(found);
        if (cluster.isNew()) {
            requireNothingUndone(found, update.record());
            say(
                    preview
                            ? cluster.name() + " already exists; using the record on its hosts"
                            : ClusterAccess.joining(cluster));
        } else if (!update.record().changesSince(found.base()).isEmpty()) {
            say("%s was changed from another machine:".formatted(cluster.name()));
            CopyComparison.listed(update.record().changesSince(found.base())).forEach(this::say);
        }
        if (found.copy().differsFrom(update.record())) {
            throw restartAfter(update);
        }
        if (preview) {
            return new CopyComparison(found.copy(), Optional.of(update.record()), found.hosts());
        }
        update.apply(this::say);
        return CopyComparison.of(cluster, found.hosts());
    }

    private void updateOrRefuse(CopyComparison found) throws InterruptedException {
        CopyUpdate update = CopyUpdate.of(found);
        boolean unasked = use.isUrgent() && found.isSafeToUpdate(update.record());
        boolean asks = invocation.interactive() && use != RecordUse.FENCE;
        if (preview || !update.isAllowed() || !(unasked || asks)) {
            throw found.refusal();
        }
        found.statement().lines().forEach(invocation::note);
        if (!unasked
                && !Confirmation.isYes(invocation.readLine("Update the copy, keeping your own edits? (yes/no) "))) {
            throw new OperatorException(new Failure(
                    "nothing was changed, because the copy is out of date",
                    found.remedy(),
                    ExitCode.INTERRUPTED,
                    Refusal.NOT_CONFIRMED));
        }
        say("updating " + cluster.clusterDirectory().file());
        update.applyToExternalFile(this::say);
        throw restartAfter(update);
    }

    private CommandRestart restartAfter(CopyUpdate update) throws InterruptedException {
        if (preview) {
            return ScratchRestart.after(
                    cluster,
                    copy -> apply(CopyUpdate.of(
                            CopyComparison.of(copy, update.comparison().hosts()))));
        }
        access.saved().beforeJoining(invocation, cluster);
        apply(update);
        return new CommandRestart();
    }

    private void apply(CopyUpdate update) throws InterruptedException {
        update.apply(this::say);
        new ClusterAccess(access.hosts(), access.saved()).after(update, this::say);
    }

    private void requireNothingUndone(CopyComparison found, SharedRecord record) throws InterruptedException {
        Optional<PortableFile> given = found.copy().externalFile();
        if (given.isEmpty() || record.replaced().entries().isEmpty()) {
            return;
        }
        Path file = cluster.document().file();
        String origin = ReplacedSettings.originOf(LockOwner.recorded(access.tools(), cluster.clusterDirectory()), file);
        List<SettingPath> undone =
                record.replaced().undoneBy(given.get().shared(), record.files().settings(), origin);
        if (undone.isEmpty()) {
            return;
        }
        List<String> lines = new ArrayList<>(List.of(
                "%s would undo changes that were made to %s".formatted(file, cluster.name()),
                "  Recorded on the hosts:"));
        lines.addAll(CopyComparison.listed(record.changes().stream()
                .filter(change -> !change.details().isEmpty())
                .toList()));
        lines.addAll(found.differenceLines(undone, record));
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                String.join("\n", lines),
                "commit this difference; to write it into the file, run '%s'".formatted(found.updateCommand()));
    }
}
