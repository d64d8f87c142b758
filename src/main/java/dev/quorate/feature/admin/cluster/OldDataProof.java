package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.data.DataRanking;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.data.MemberCopy;
import dev.quorate.cluster.data.OldData;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.HeldKeys;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.kernel.output.Visible;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * Proves that old data is not the only copy of anything. IDs and revisions alone cannot show that: a restore, a forced new cluster and a start
 * without data can all keep the IDs, and reach the old revision again. So all keys are compared.
 *
 * <p>That is enough if the cluster has every key, now or at the revision of the old data. Otherwise, as after a compaction, the differences must be
 * the later work of clients: no key may contradict that, and raft must have gone on from the old data without a break.
 */
record OldDataProof(OldData old, RunningCluster cluster, KnownMembership known) {

    /** Why the data must stay; empty if it may be deleted. */
    Optional<StepState.Blocked> refusal(OldData.Facts facts) throws InterruptedException {
        if (facts.used().isPresent()) {
            return Optional.of(new StepState.Blocked(
                    "it is in use: " + Visible.line(facts.used().get()),
                    Hint.fix("stop the process that uses it, or remove the mount or the link")
                            .thenRepeat()));
        }
        if (facts.foreign().isPresent()) {
            return Optional.of(new StepState.Blocked(
                    "it contains a file that cannot be compared with the cluster: "
                            + Visible.line(facts.foreign().get()),
                    Hint.fix("move that file elsewhere or delete it").thenRepeat()));
        }
        try (EtcdClient client = cluster.connect()) {
            ClusterState state = cluster.probe();
            if (!state.allServe()
                    || state.leaderRevision().isEmpty()
                    || state.split().isPresent()
                    || state.raised(Alarm.Type.CORRUPT)) {
                return Optional.of(
                        state.refusal().isPresent()
                                ? unasked(state.refusal().get())
                                : unhealthy("the cluster is not healthy"));
            }
            return facts.hasFiles() ? refusalOfData(client, state) : Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(unasked(e.failure()));
        }
    }

    private StepState.Blocked unasked(Failure failure) {
        String reason = "the cluster cannot be read: " + failure.what();
        return failure.refusal().isAboutLogin()
                ? new StepState.Blocked(reason, cluster.loginRemedy())
                : unhealthy(reason);
    }

    private StepState.Blocked unhealthy(String reason) {
        return new StepState.Blocked(
                reason,
                Hint.diagnose("run 'recover %s'".formatted(cluster.name())).thenRepeat());
    }

    private Optional<StepState.Blocked> refusalOfData(EtcdClient client, ClusterState state)
            throws InterruptedException {
        DataDirectories directories = DataDirectories.on(old.node().host());
        Optional<DataDirectory> data;
        HeldKeys keys;
        try {
            data = directories.read(old.directory(), old.log());
            if (data.filter(DataDirectory::startable).isEmpty()) {
                return kept("its content is unknown: "
                        + data.flatMap(DataDirectory::damage).orElse("it has no write-ahead log"));
            }
            keys = directories.keys(old.directory(), old.log(), data.get().consistentIndex());
        } catch (OperatorException e) {
            return kept("its content is unknown: " + e.failure().what());
        }
        return lack(data.orElseThrow(), keys, client, state).flatMap(this::kept);
    }

    /** What the cluster lacks, or may lack. */
    private Optional<String> lack(DataDirectory data, HeldKeys keys, EtcdClient client, ClusterState state)
            throws InterruptedException {
        long revision = client.keys().range(RangeRequest.HEALTH).header().revision();
        if (data.revision() > revision) {
            return Optional.of("it is at revision %d, but the cluster is only at revision %d"
                    .formatted(data.revision(), revision));
        }
        MemberState leader = state.leader().orElseThrow();
        EndpointStatus later = client.maintenance().status(leader.endpoint().orElseThrow());
        Optional<String> broken =
                breakSince(data, state.listed(), revision, later).or(() -> exclusion(data));
        boolean compacted = isCompacted(client, data.revision());
        KeyComparison found;
        try (RangePages pages =
                client.keys().pages(RangeRequest.of(KeyRange.all()).withRevision(compacted ? 0 : data.revision()))) {
            found = KeyComparison.of(keys, data.revision(), pages.keyValues());
        }
        String why = broken.map("; "::concat).orElse("");
        if (found.absent() > 0 && (!compacted || broken.isPresent() || found.contradicted() || !found.related())) {
            return Optional.of("the cluster lacks %d of its %d keys, or has other values%s"
                    .formatted(found.absent(), keys.versions().size(), why));
        }
        if (broken.isPresent() && keys.laterRequests() > 0) {
            return Optional.of("its write-ahead log has requests that the cluster may lack" + why);
        }
        return broken.isPresent() && !hasAccounts(data, leader)
                ? Optional.of("it has users or roles that the cluster may lack" + why)
                : Optional.empty();
    }

    private static boolean isCompacted(EtcdClient client, long revision) {
        try {
            client.keys().range(RangeRequest.HEALTH.withRevision(revision));
            return false;
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.COMPACTED) {
                throw e;
            }
            return true;
        }
    }

    /**
     * Why raft may not have gone on from {@code data}. A forced new cluster keeps only one member. A restore begins a new log, and so has more
     * new revisions than new entries, of which each makes at most one.
     *
     * @param status of the leader, read after {@code revision}
     */
    static Optional<String> breakSince(DataDirectory data, List<Member> members, long revision, EndpointStatus status) {
        if (data.clusterId() != status.header().clusterId()) {
            return Optional.of("it is from another cluster, or from before a recovery");
        }
        if (status.raftTerm() < data.lastTerm()
                || status.raftIndex() < data.commitIndex()
                || status.raftIndex() - data.consistentIndex() < revision - data.revision()) {
            return Optional.of("it is from before a recovery or a loss of data");
        }
        long stayed = stored(data).members().stream()
                .filter(former -> members.stream().anyMatch(member -> member.id() == former.id()))
                .count();
        return stayed < 2 ? Optional.of("it may be from before a recovery") : Optional.empty();
    }

    private Optional<String> exclusion(DataDirectory data) {
        record Copy(String member, DataDirectory data, boolean beganAlone) implements MemberCopy {}
        return DataRanking.of(List.of(new Copy(old.node().name(), data, false)), known).excluded().stream()
                .map(DataRanking.Excluded::text)
                .findFirst();
    }

    /** Changes of users and roles make no revision. The API does not show passwords, so the leader's database is read. */
    private boolean hasAccounts(DataDirectory data, MemberState leader) throws InterruptedException {
        StoredCluster held = stored(data);
        if (held.users().isEmpty() && held.roles().isEmpty()) {
            return true;
        }
        Optional<Node> node = cluster.nodes().apply(leader.name());
        return node.isPresent()
                && node.get()
                        .readData()
                        .flatMap(DataDirectory::database)
                        .map(MemberDatabase::cluster)
                        .filter(now -> now.users().containsAll(held.users())
                                && now.roles()
                                        .entrySet()
                                        .containsAll(held.roles().entrySet()))
                        .isPresent();
    }

    private static StoredCluster stored(DataDirectory data) {
        return data.database().orElseThrow().cluster();
    }

    private Optional<StepState.Blocked> kept(String reason) {
        return Optional.of(new StepState.Blocked(
                reason,
                "to save its keys, copy the directory to this machine, and run 'snapshot copy DIRECTORY old.db --salvage';"
                        + " when you no longer need the directory, delete it on its host with 'rm -r'"));
    }
}
