package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.backup.snapshot.DownloadedSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.recovery.Survivor;
import dev.quorate.cluster.data.DataRanking;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.spec.MemberUrls;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes a snapshot of a member's database file. etcd sends a snapshot only after a login, and accepts no password without a quorum. */
record DiskSnapshot(ClusterChoice choice, Supplier<ClusterHosts> hosts) {

    /** Empty if there is no cluster file, no member has usable data, or the members belong to different clusters. */
    Optional<Saved> save(Path file, Consumer<VerifiedSnapshot> beforeRename, Consumer<String> note)
            throws InterruptedException {
        if (choice.fileInUse().isEmpty() || choice.hasOtherEndpoints()) {
            return Optional.empty();
        }
        KnownCluster cluster = choice.current();
        try (ClusterHosts.Hosts open = hosts.get().open(cluster.spec())) {
            List<NodeLayout> members = cluster.layouts(member -> new ReadOnlyHost(open.of(member)));
            List<Survivor> found = new ParallelWork(members.size())
                    .all(members, member -> read(member.node(), note)).stream()
                            .flatMap(Optional::stream)
                            .toList();
            Optional<Node> chosen = choose(
                    found,
                    KnownMembership.of(
                            cluster, found.stream().map(Survivor::node).toList()),
                    note);
            return chosen.isEmpty()
                    ? Optional.empty()
                    : Optional.of(copy(cluster, chosen.get(), file, beforeRename, note));
        }
    }

    /** The log is not applied here, so the newest database keeps most. */
    static Optional<Node> choose(List<Survivor> found, KnownMembership known, Consumer<String> note) {
        DataRanking<Survivor> ranking = DataRanking.of(found, known);
        ranking.excluded()
                .forEach(each ->
                        note.accept("skipping %s: %s".formatted(each.copy().member(), each.text())));
        if (ranking.isAmbiguous()) {
            return Optional.empty();
        }
        return ranking.usable().stream()
                .max(Comparator.comparingLong(each -> each.data().consistentIndex()))
                .map(Survivor::node);
    }

    private static Optional<Survivor> read(Node node, Consumer<String> note) throws InterruptedException {
        try {
            return node.readData().filter(DataDirectory::startable).map(data -> new Survivor(node, data));
        } catch (OperatorException e) {
            note.accept("skipping %s: %s".formatted(node.name(), e.failure().what()));
            return Optional.empty();
        }
    }

    private static Saved copy(
            KnownCluster cluster, Node node, Path file, Consumer<VerifiedSnapshot> beforeRename, Consumer<String> note)
            throws InterruptedException {
        note.accept(
                ("warning: a login needs a quorum, so the database file of %s is copied; it may lack the last writes, which"
                                + " 'recover' can also read from the write-ahead log")
                        .formatted(node.name()));
        VerifiedSnapshot copy = DownloadedSnapshot.save(node.host(), node.database(), file, beforeRename);
        var endpoint = new Endpoint(new MemberUrls(cluster.spec()).advertiseClients(cluster.member(node.name())));
        return new Saved(endpoint, file.toFile().length(), copy.sha256(), "");
    }
}
