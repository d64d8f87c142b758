package dev.quorate.console.help;

import dev.quorate.kernel.command.CommandSpec;
import java.util.List;
import java.util.Optional;

/** Commands that are easy to take for each other, and when to use which. */
final class SimilarCommands {

    /** Wide enough for the words of each. */
    static final int COLUMN = 18;

    record Use(String words, String when) {}

    static final List<List<Use>> ALL = List.of(
            List.of(
                    new Use("recover restore", "to restore a whole cluster from a snapshot, on all its hosts"),
                    new Use(
                            "snapshot restore",
                            "to create one data directory on this machine, like etcdutl; does not start etcd")),
            List.of(
                    new Use(
                            "member replace",
                            "if the disk or the host of a member is lost, or the member moves to another host"),
                    new Use(
                            "recover member",
                            "if a member's data differs from the majority, for example after a CORRUPT alarm")),
            List.of(
                    new Use("cluster grow", "to add a member and set up its host"),
                    new Use(
                            "member add",
                            "to change only the member list, like etcdctl; you start the member yourself")),
            List.of(
                    new Use("cluster shrink", "to take a snapshot, remove a member and clean up its host"),
                    new Use("member remove", "to change only the member list, like etcdctl")),
            List.of(
                    new Use("space recover", "if the database is full: compacts, defragments and disarms the alarm"),
                    new Use("compaction", "to remove old revisions; the database file does not shrink"),
                    new Use("defrag", "to shrink the database file after a compaction")),
            List.of(
                    new Use("snapshot verify", "to check that the file is complete and undamaged"),
                    new Use("snapshot drill", "to prove that etcd can restore and serve it"),
                    new Use("snapshot inspect", "to see its members, users and key prefixes"),
                    new Use("snapshot status", "to get the same figures as from etcdutl"),
                    new Use("snapshot hashkv", "to get a hash to compare with endpoint hashkv")),
            List.of(
                    new Use("snapshot list", "to list the snapshots that you have saved"),
                    new Use("snapshot ls", "to list the keys in one snapshot")),
            List.of(
                    new Use("cluster lint", "to check the cluster file itself"),
                    new Use("cluster plan", "to see the steps that cluster up would take"),
                    new Use(
                            "cluster drift",
                            "to find changes that were made on the hosts; fails if they differ from the cluster file")),
            List.of(
                    new Use("lock", "to hold a lock in etcd; Ctrl-C releases it"),
                    new Use("unlock", "to allow changes to a protected context; it does not release a lock in etcd"),
                    new Use("pki unlock", "to enter the passphrase of the CA key only once")));

    private SimilarCommands() {}

    /** {@code command} and those that look like it; empty if there are none. */
    static Optional<List<Use>> of(CommandSpec command) {
        return ALL.stream()
                .filter(alike -> alike.stream().anyMatch(use -> use.words.equals(command.words())))
                .findFirst();
    }
}
