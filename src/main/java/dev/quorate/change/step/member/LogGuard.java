package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;

/** Refuses a start with a write-ahead log that etcd accepts although it lacks entries. etcd itself refuses a log that is damaged. */
record LogGuard(Node node) {

    /**
     * With a database and no log, etcd would begin a new log and skip its entries as already applied. A member that has not joined
     * yet is exempt: etcd creates the database first, also when its first start fails.
     */
    Optional<StepState.Blocked> refusalIfMissing() throws InterruptedException {
        HostFiles files = node.files();
        if (!node.joined()
                || files.list(node.logDirectory()).stream().anyMatch(name -> name.endsWith(".wal"))
                || !files.exists(node.database())) {
            return Optional.empty();
        }
        return Optional.of(new StepState.Blocked(
                "%s has a database, but no write-ahead log in %s".formatted(node.name(), node.logDirectory()),
                Hint.fix("check that the disk with the write-ahead log is mounted")
                        .plus("; ", Hint.diagnose("if the log is lost, run 'recover' to see how to keep the data"))));
    }

    /**
     * Members whose logs end before their databases can elect a leader that lacks committed entries, and each then ignores as many new
     * entries as it has lost. This check reads the newest file of the log.
     */
    Optional<StepState.Blocked> refusalIfShort() throws InterruptedException {
        Optional<DataDirectory> data =
                node.readData().filter(found -> found.log().damage().isEmpty());
        if (data.isEmpty() || !MemberData.lacksEntries(node, data.get())) {
            return Optional.empty();
        }
        return Optional.of(new StepState.Blocked(
                "the write-ahead log of %s ends at index %d, but its database is at index %d, so it would ignore writes"
                        .formatted(
                                node.name(), data.get().lastIndex(), data.get().consistentIndex()),
                Hint.diagnose("run 'recover' to see how to rebuild the member or keep its data")));
    }
}
