package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.OperationResponse;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.store.StoredCluster;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a cluster has before a recovery replaces its data. Each part is empty if it is not known.
 *
 * @param keys those of the keys in question that exist
 */
public record PresentState(Optional<StoredCluster> cluster, Optional<Map<Bytes, KeyValue>> keys) {

    /** After a loss of quorum, no member that is left knows it. */
    public static final PresentState UNKNOWN = new PresentState(Optional.empty(), Optional.empty());

    private record Member(Node node, MemberDatabase database) {}

    /**
     * Reads the newest database among those of {@code nodes}, which needs neither a quorum nor a login. The members are asked only if that is not
     * possible. What cannot be read does not stop a recovery.
     *
     * @param restored has the keys in question; empty if they were not read
     */
    public static PresentState of(List<Node> nodes, Supplier<RunningCluster> etcd, Optional<ApplicationData> restored)
            throws InterruptedException {
        Optional<Member> newest = ParallelWork.onHosts(nodes, PresentState::member).stream()
                .flatMap(Optional::stream)
                .max(Comparator.<Member>comparingLong(each -> each.database().revision())
                        .thenComparingLong(each -> each.database().cluster().consistentIndex()));
        List<Bytes> names = restored.stream()
                .flatMap(data -> data.leased().sample().stream())
                .map(KeyValue::key)
                .toList();
        Optional<List<KeyValue>> keys = Optional.empty();
        if (newest.isPresent() && !names.isEmpty()) {
            keys = HostDatabase.read(newest.get().node(), database -> ApplicationKeys.leased(database, names))
                    .or(() -> served(etcd, names));
        }
        return new PresentState(
                newest.map(member -> member.database().cluster()),
                keys.map(all -> all.stream().collect(Collectors.toMap(KeyValue::key, Function.identity()))));
    }

    private static Optional<Member> member(Node node) throws InterruptedException {
        try {
            return DataDirectories.on(node.host()).database(node.database()).map(found -> new Member(node, found));
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    private static Optional<List<KeyValue>> served(Supplier<RunningCluster> etcd, List<Bytes> names) {
        List<Operation> reads = names.stream()
                .<Operation>map(name -> new Operation.Range(RangeRequest.of(KeyRange.single(name))))
                .toList();
        try (EtcdClient client = etcd.get().connect()) {
            return Optional.of(client.keys().transact(new TxnRequest(List.of(), reads, List.of())).responses().stream()
                    .flatMap(response -> ((OperationResponse.Range) response).response().keyValues().stream())
                    .toList());
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
