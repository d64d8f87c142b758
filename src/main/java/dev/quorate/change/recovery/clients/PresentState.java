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
import dev.quorate.model.application.PatroniChanges;
import dev.quorate.model.application.PatroniConfig;
import dev.quorate.model.application.PatroniSystemId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * What a cluster has before a recovery replaces its data. Each part is empty if it is not known.
 *
 * @param keys those of the keys in question that exist
 * @param ofMajority whether the databases of a majority were examined; otherwise the newest of them may lag
 */
public record PresentState(
        Optional<StoredCluster> cluster,
        Optional<Map<Bytes, KeyValue>> keys,
        boolean ofMajority,
        Optional<KubernetesKeys> kubernetes) {

    /** After a loss of quorum, no member that is left knows it. */
    public static final PresentState UNKNOWN =
            new PresentState(Optional.empty(), Optional.empty(), false, Optional.empty());

    private record Member(Node node, MemberDatabase database) {}

    /**
     * Reads the newest database among those of {@code nodes}, which needs neither a quorum nor a login. The members are asked only if that is not
     * possible. What cannot be read does not stop a recovery.
     *
     * @param restored has the keys in question; empty if they were not read
     */
    public static PresentState of(List<Node> nodes, Supplier<RunningCluster> etcd, Optional<ApplicationData> restored)
            throws InterruptedException {
        List<Member> members = ParallelWork.onHosts(nodes, PresentState::member).stream()
                .flatMap(Optional::stream)
                .toList();
        Optional<Member> newest = members.stream()
                .max(Comparator.<Member>comparingLong(each -> each.database().revision())
                        .thenComparingLong(each -> each.database().cluster().consistentIndex()));
        List<Bytes> names = restored.stream()
                .flatMap(data -> Stream.concat(
                        data.leased().sample().stream(), data.patroni().stream().flatMap(PatroniScope::compared)))
                .map(KeyValue::key)
                .distinct()
                .toList();
        Optional<List<KeyValue>> keys = Optional.empty();
        if (newest.isPresent() && !names.isEmpty()) {
            keys = HostDatabase.read(newest.get().node(), database -> ApplicationKeys.find(database, names))
                    .or(() -> served(etcd, names));
        }
        return new PresentState(
                newest.map(member -> member.database().cluster()),
                keys.map(all -> all.stream().collect(Collectors.toMap(KeyValue::key, Function.identity()))),
                newest.filter(member -> 2 * members.size()
                                > member.database().cluster().members().size())
                        .isPresent(),
                newest.isPresent() && restored.isPresent()
                        ? kubernetes(newest.get().node(), etcd, restored.get().kubernetes())
                        : Optional.empty());
    }

    private static Optional<KubernetesKeys> kubernetes(
            Node node, Supplier<RunningCluster> etcd, KubernetesKeys restored) throws InterruptedException {
        if (restored.isEmpty()) {
            return Optional.empty();
        }
        Optional<ApplicationData> stored = ApplicationData.of(node);
        if (stored.isPresent()) {
            return stored.map(ApplicationData::kubernetes);
        }
        try (EtcdClient client = etcd.get().connect()) {
            return Optional.of(restored.counterpart(client.keys()));
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    /** Empty if either settings are not known. */
    Optional<PatroniChanges> changes(PatroniScope scope) {
        if (scope.settings().isEmpty()) {
            return Optional.empty();
        }
        return scope.config()
                .flatMap(this::counterpart)
                .flatMap(now -> PatroniConfig.parse(now.value().unsafeArray()))
                .map(now -> new PatroniChanges(now, scope.settings().orElseThrow()));
    }

    /** Empty if it is not known. An unchanged ID proves nothing during a pause, because an earlier restore may have left it uncorrected. */
    Optional<PatroniSystemId> systemId(PatroniScope scope) {
        boolean enforced =
                changes(scope).filter(changes -> !changes.present().paused()).isPresent();
        return scope.initialize()
                .flatMap(this::counterpart)
                .flatMap(PatroniSystemId::of)
                .filter(now -> enforced || scope.systemId().filter(now::equals).isEmpty());
    }

    /** A key that is older than the restored one does not count as the present one. */
    Optional<KeyValue> counterpart(KeyValue restored) {
        return keys.map(all -> all.get(restored.key()))
                .filter(now -> ofMajority && now.modRevision() >= restored.modRevision());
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
            return Optional.of(reads.stream()
                    .gather(Gatherers.windowFixed(LeasedKeys.MAX_SAMPLE))
                    .flatMap(some ->
                            client.keys().transact(new TxnRequest(List.of(), some, List.of())).responses().stream())
                    .flatMap(response -> ((OperationResponse.Range) response).response().keyValues().stream())
                    .toList());
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
