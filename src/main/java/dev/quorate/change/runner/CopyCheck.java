package dev.quorate.change.runner;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.shared.CopyComparison;
import dev.quorate.cluster.shared.CopyUpdate;
import dev.quorate.cluster.shared.HostRecord;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.ReplacedSettings;
import dev.quorate.cluster.shared.SharedRecord;
import dev.quorate.kernel.command.CommandRestart;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.model.spec.file.SettingPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps a command from undoing what was changed from another machine. It runs before each plan, and again under the lock. */
final class CopyCheck {

    /** How the check reaches the hosts, this machine and the saved login. */
    record Access(ClusterHosts hosts, OperationTools tools, SavedConnection saved) {}

    private final Invocation invocation;
    private final KnownCluster cluster;
    private final boolean repair;
    private final Access access;
    private final Set<String> said = new HashSet<>();

    /** @param repair see {@link ClusterOperation#isRepair} */
    CopyCheck(Invocation invocation, KnownCluster cluster, boolean repair, Access access) {
        this.invocation = invocation;
        this.cluster = cluster;
        this.repair = repair;
        this.access = access;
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
        requireKnownFormat(records);
        CopyComparison found = CopyComparison.of(cluster, records);
        switch (found.standing()) {
            case CURRENT -> {}
            case BEHIND -> found = catchUp(found);
            case STALE -> updateOrRefuse(found);
            case FORKED -> throw found.refusal();
        }
        if (found.base().isPresent()) {
            requireNothingUndone(found, found.base().get());
            records.unrecorded()
                    .ifPresent(
                            change -> say(
                                    repair
                                            ? change.details()
                                            : "warning: " + change.details()
                                                    + ". Unless the cluster file has the same changes, applying it undoes them"));
        }
        records.warnings().forEach(this::say);
        return found;
    }

    private void say(String note) {
        if (said.add(note)) {
            invocation.note(note);
        }
    }

    private void requireKnownFormat(HostRecords records) {
        List<String> newer = records.in(HostRecord.State.NEWER);
        if (!newer.isEmpty() && !repair) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the shared record on %s was written by a newer release of Quorate, so this command could undo a change"
                            .formatted(String.join(", ", newer)),
                    "upgrade Quorate on this machine; until then, only repairs are possible");
        }
    }

    private CopyComparison catchUp(CopyComparison found) throws InterruptedException {
        CopyUpdate update = CopyUpdate.of(found);
        if (cluster.isNew()) {
            requireNothingUndone(found, update.record());
            say("%s already exists; copying its record from the hosts to %s"
                    .formatted(cluster.name(), cluster.clusterDirectory().directory()));
        } else if (!update.record().changesSince(found.base()).isEmpty()) {
            say("%s was changed from another machine:".formatted(cluster.name()));
            CopyComparison.listed(update.record().changesSince(found.base())).forEach(this::say);
        }
        if (found.copy().differsFrom(update.record())) {
            throw restartAfter(update);
        }
        update.apply(this::say);
        return CopyComparison.of(cluster, found.hosts());
    }

    private void updateOrRefuse(CopyComparison found) throws InterruptedException {
        CopyUpdate update = CopyUpdate.of(found);
        boolean unasked = repair && found.isSafeToUpdate(update.record());
        // Only the operator's own command moves a CA aside.
        if (invocation.dryRun()
                || found.retiresOwnAuthority(update.record())
                || !(unasked || invocation.interactive())) {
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
        update.apply(this::say);
        update.copyAccess(access.hosts(), access.saved().to(cluster.name()), this::say);
        return new CommandRestart();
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
