package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.Host;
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
 * @param warning that its data is started without a check
 * @param backup where its files are copied to first
 */
record OnlyCopy(Optional<StepState.Blocked> refusal, Optional<String> warning, Optional<MemberStorage> backup) {

    static final OnlyCopy SAFE = new OnlyCopy(Optional.empty(), Optional.empty(), Optional.empty());

    static OnlyCopy of(Node node, State state, String cluster) throws InterruptedException {
        Optional<DataDirectory> data;
        try {
            data = MemberData.of(node);
        } catch (OperatorException e) { // data that cannot be read must not keep a member down
            return warning("its database was neither checked nor copied: "
                    + e.failure().what());
        }
        if (data.isEmpty() || data.get().voters() > 1) {
            return SAFE;
        }
        if (!data.get().startable()) {
            var refusal = new StepState.Blocked(
                    "%s has the only copy of the data, and %s; a start could overwrite keys that can still be saved"
                            .formatted(node.name(), data.get().damage().orElseThrow()),
                    Hint.diagnose("run 'recover %s' to see how to save them".formatted(cluster)));
            return new OnlyCopy(Optional.of(refusal), Optional.empty(), Optional.empty());
        }
        return data.get().integrity() instanceof Integrity.NotChecked(String reason)
                        && !stoppedCleanly(node, state, data.get())
                ? unchecked(node, data.get(), reason)
                : SAFE;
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
            return warning(doubt + "; its files were already copied to " + storage.parked());
        }
        long needed = megabytes(node) + NodeLayout.MEGABYTES_OF_DATA;
        long free = CheckRoomToJoin.freeMegabytes(node);
        return free < needed
                ? warning("%s; there is no room for a copy of its files (%d MB are free, %d MB are needed)"
                        .formatted(doubt, free, needed))
                : new OnlyCopy(Optional.empty(), Optional.of(doubt), Optional.of(storage));
    }

    private static long megabytes(Node node) throws InterruptedException {
        String sizes = node.output(ShellCommand.reads("du", "-skL", node.data().resolve("snap"), node.logDirectory()));
        return sizes.lines()
                        .mapToLong(line -> Long.parseLong(line.split("\\s")[0]))
                        .sum()
                >> 10;
    }

    private static OnlyCopy warning(String text) {
        return new OnlyCopy(Optional.empty(), Optional.of(text), Optional.empty());
    }

    /** The state of a step that would otherwise only say {@code why}. */
    StepState needed(String why) {
        List<Change> changes = backup.stream()
                .<Change>map(to -> new Change.KeepingChange("copy its files to " + to.parked(), "data", to.parked()))
                .toList();
        return new StepState.Needed(why + warning.map("; "::concat).orElse(""), changes);
    }

    /** An unfinished copy never has the final name. */
    void keep() throws InterruptedException {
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

    /** What to tell the operator after the start of {@code member}. */
    Optional<String> note(String member) {
        return warning.map(text -> member + ": " + text
                + backup.map(to -> "; its files from before the start are in " + to.parked())
                        .orElse(""));
    }
}
