package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.salvage.LogReplay;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.store.Integrity;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * What must happen before the only member of a cluster is started. etcd takes every page that its tree does not reach for free, so a
 * start on a damaged database overwrites keys that could have been saved.
 *
 * @param warning that its data was not checked yet
 * @param backup where its files are copied to first
 * @param toCheck the member, if there is no room for a copy. Its whole database is then checked, which is too slow for a preview.
 */
record OnlyCopy(
        Optional<StepState.Blocked> refusal,
        Optional<String> warning,
        Optional<MemberStorage> backup,
        Optional<Node> toCheck) {

    static final OnlyCopy SAFE = new OnlyCopy(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    static OnlyCopy of(Node node, State state, String cluster) throws InterruptedException {
        Optional<DataDirectory> data;
        try {
            data = OnDemandHost.unlessSpared(() -> MemberData.of(node));
        } catch (OperatorException e) {
            return refused(StoppedData.unreadable(node, cluster, e));
        }
        if (data.isEmpty() || data.get().voters() > 1) {
            return SAFE;
        }
        if (!data.get().startable()) {
            return refused(damaged(
                    node, data.get(), Hint.diagnose("run 'recover %s' to see how to save them".formatted(cluster))));
        }
        return data.get().integrity() instanceof Integrity.NotChecked(String reason)
                        && !stoppedCleanly(node, state, data.get())
                ? unchecked(node, data.get(), reason)
                : SAFE;
    }

    private static StepState.Blocked damaged(Node node, DataDirectory data, Hint hint) {
        return new StepState.Blocked(
                "%s has the only copy of the data, and %s; a start could overwrite keys that can still be saved"
                        .formatted(node.name(), data.damage().orElseThrow()),
                hint);
    }

    private static OnlyCopy refused(StepState.Blocked refusal) {
        return new OnlyCopy(Optional.of(refusal), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** After a power cut, the service is merely stopped, and its log may be gone. A clean stop leaves no entry undecided. */
    private static boolean stoppedCleanly(Node node, State state, DataDirectory data) throws InterruptedException {
        return state == State.STOPPED
                && !data.log().torn()
                && data.commitIndex() == data.lastIndex()
                && !LogReason.endsAbruptly(node);
    }

    private static OnlyCopy unchecked(Node node, DataDirectory data, String reason) throws InterruptedException {
        String doubt = "it did not stop cleanly, and its database was not checked because it " + reason;
        MemberStorage storage =
                MemberStorage.of(node, "unchecked-" + data.lastIndex()).getFirst();
        if (node.files().exists(storage.parked())) {
            String copied = doubt + "; its files were already copied to " + storage.parked();
            return new OnlyCopy(Optional.empty(), Optional.of(copied), Optional.empty(), Optional.empty());
        }
        long needed = megabytes(node) + NodeLayout.MEGABYTES_OF_DATA;
        return CheckRoomToJoin.freeMegabytes(node) < needed
                ? new OnlyCopy(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(node))
                : new OnlyCopy(Optional.empty(), Optional.of(doubt), Optional.of(storage), Optional.empty());
    }

    private static long megabytes(Node node) throws InterruptedException {
        String sizes = node.output(ShellCommand.reads("du", "-skL", node.data().resolve("snap"), node.logDirectory()));
        return sizes.lines()
                        .mapToLong(line -> Long.parseLong(line.split("\\s")[0]))
                        .sum()
                >> 10;
    }

    /** The state of a step that would otherwise only say {@code why}. */
    StepState needed(String why) {
        List<Change> changes = backup.stream()
                .<Change>map(to -> new Change.KeepingChange("copy its files to " + to.parked(), "data", to.parked()))
                .toList();
        String check = toCheck.isPresent()
                ? "; it did not stop cleanly, and there is no room for a copy of its files, so its whole database is checked first"
                : "";
        return new StepState.Needed(why + warning.map("; "::concat).orElse(check), changes);
    }

    /** An unfinished copy never has the final name. */
    void keep() throws InterruptedException {
        if (toCheck.isPresent()) {
            requireUndamaged(toCheck.get());
        }
        if (backup.isEmpty()) {
            return;
        }
        MemberStorage storage = backup.get();
        Node node = storage.node();
        Host host = node.host();
        host.run(LogReplay.COPY
                        .changes(node.data(), node.logDirectory(), storage.copied())
                        .within(LogReplay.TIMEOUT))
                .orThrow();
        host.files().rename(storage.copied(), storage.parked());
    }

    /** A diagnosis skips so large a database, so the hint names the salvage itself. */
    private static void requireUndamaged(Node node) throws InterruptedException {
        Optional<DataDirectory> data = DataDirectories.on(node.host())
                .examine(node.dataDirectory(), node.logDirectory(), Long.MAX_VALUE)
                .filter(found -> !found.startable());
        if (data.isPresent()) {
            Hint salvage = Hint.fix("copy " + node.dataDirectory() + " from its host to this machine, run"
                    + " 'snapshot copy DIRECTORY rescued.db --salvage', and then 'recover restore rescued.db'");
            throw damaged(node, data.get(), salvage).failure();
        }
    }

    /** What to tell the operator after the start of {@code member}. */
    Optional<String> note(String member) {
        return warning.map(text -> member + ": " + text
                + backup.map(to -> "; its files from before the start are in " + to.parked())
                        .orElse(""));
    }
}
