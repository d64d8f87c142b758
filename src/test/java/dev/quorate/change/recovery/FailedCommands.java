package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.operation.RandomToken;
import dev.quorate.change.replacement.ReplaceMember;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FailingCommand;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import io.etcd.jetcd.cluster.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs repairs on a cluster of three while one command to a host fails, and checks what is left. Before a member has been stopped or removed,
 * the cluster must be untouched. After that, the same command must finish the repair, or {@code recover abort} must leave the old data to
 * members that their owner can start. The cluster is healthy again after each case.
 *
 * <p>{@code -Dfaults=N} chooses how many commands of each repair fail, and {@code -Dfaults=all} each of them before and after its effect;
 * {@code -Dseed} chooses the sample.
 */
final class FailedCommands {

    enum Repair {
        REPLACE,
        RESTORE,
        FORCE_NEW_CLUSTER
    }

    private final StateDirectory stateDirectory;
    private final Supplier<KnownCluster> cluster;
    private final ClusterHosts hosts;
    private final EtcdSettings judge;
    private final Optional<EtcdSettings> saved;
    private final Random random = new Random(Long.getLong("seed", 1));
    private final List<String> keys = new ArrayList<>();

    /** @param judge how an independent client reaches the cluster */
    FailedCommands(
            StateDirectory stateDirectory, Supplier<KnownCluster> cluster, ClusterHosts hosts, EtcdSettings judge) {
        this.saved = cluster.get().clusterDirectory().isAdopted() ? Optional.of(judge) : Optional.empty();
        this.stateDirectory = stateDirectory;
        this.cluster = cluster;
        this.hosts = hosts;
        this.judge = judge;
    }

    /** @param standard the size of the sample without {@code -Dfaults} */
    void check(Repair repair, int standard) throws Exception {
        String member = repair == Repair.FORCE_NEW_CLUSTER ? "etcd1" : "etcd3";
        FailingCommand none = new FailingCommand(member, 0, false);
        check(repair, none, false);

        List<Integer> cases = new ArrayList<>(
                IntStream.range(2, 2 * none.sent().size() + 2).boxed().toList());
        Collections.shuffle(cases, random);
        String wanted = System.getProperty("faults", Integer.toString(standard));
        boolean reached = false;
        for (int number : wanted.equals("all") ? cases : cases.subList(0, Integer.parseInt(wanted))) {
            FailingCommand fault = new FailingCommand(member, number / 2, number % 2 == 1);
            try {
                System.out.printf(
                        "%s: %s, %s of %d%n",
                        repair,
                        check(repair, fault, random.nextBoolean()),
                        fault,
                        none.sent().size());
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(repair + ": " + fault, e);
            }
            reached |= fault.number() <= fault.sent().size();
        }
        assertThat(reached).as("some command of %s has failed", repair).isTrue();
    }

    private String check(Repair repair, FailingCommand fault, boolean aborts) throws Exception {
        keys.add(put());
        Path snapshot = save();
        String later = put();
        if (repair == Repair.FORCE_NEW_CLUSTER) {
            loseQuorum();
        }
        List<Object> before = processesAndFiles();
        List<Long> idsBefore = memberIds(repair);

        boolean failed = !attempt(operation(repair, snapshot), fault.among(hosts));
        boolean switched = fault.stoppedAny().get() || !memberIds(repair).equals(idsBefore);
        assertThat(failed).as("a repair without a fault has failed").isIn(false, fault.number() > 0);
        if (failed && !switched) {
            assertThat(processesAndFiles()).isEqualTo(before);
        }
        boolean aborted = failed && aborts && repair != Repair.REPLACE && abort(repair, later);
        if (failed && !(aborted && repair == Repair.RESTORE)) {
            run(operation(repair, snapshot), hosts);
        }

        assertThat(IndependentClient.missing(judge, keys)).isEmpty();
        assertThat(IndependentClient.missing(judge, List.of(later)).isEmpty())
                .isEqualTo(repair != Repair.RESTORE || aborted);
        assertThat(voters()).extracting(Member::getName).containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");
        tidy(snapshot);
        return !failed ? "tolerated" : (switched ? "switched" : "untouched") + (aborted ? ", aborted" : ", continued");
    }

    /** Returns false, and aborts nothing, where the manual does not promise the old data. */
    private boolean abort(Repair repair, String later) throws InterruptedException {
        Optional<RecoveryRecord> record = RecoveryRecord.read(cluster.get().clusterDirectory());
        if (record.isPresent()) {
            int replaced = 0;
            for (Node node : nodes()) {
                replaced += record.get().staged(node).progress() == StagedData.Progress.REPLACED ? 1 : 0;
            }
            if (record.get().verified() || replaced >= 2) {
                return false;
            }
            run(new AbortRecovery(record.get()), hosts);
        }
        List<Node> withData = repair == Repair.RESTORE ? nodes() : nodes().subList(0, 1);
        for (Node node : withData) {
            assertThat(node.readData()).as("the old data of " + node.name()).isPresent();
            node.services().start(node.service());
        }
        if (repair == Repair.RESTORE) {
            assertThat(IndependentClient.missing(judge, List.of(later))).isEmpty();
        }
        for (Node node : withData) {
            Waits.await("the start of " + node.name())
                    .until(() -> OpenFiles.of(node).confirmLayout());
        }
        return true;
    }

    private ClusterOperation operation(Repair repair, Path snapshot) {
        KnownCluster known = cluster.get();
        PlanOptions options = PlanOptions.NONE.withPark(true).withOutage(true);
        var recovery = new Recovery(options, 1_000_000, RandomToken.next(), Set.of(), Clock.systemUTC());
        return switch (repair) {
            case REPLACE ->
                new ReplaceMember(
                        "member replace",
                        known.member("etcd3"),
                        known.member("etcd3"),
                        PlanOptions.NONE,
                        LocalCluster::save);
            case RESTORE -> new RestoreCluster(known, VerifiedSnapshot.of(snapshot), recovery);
            case FORCE_NEW_CLUSTER ->
                new ForceNewCluster(known.spec().name(), recovery, Optional.empty(), Optional.empty());
        };
    }

    private boolean attempt(ClusterOperation operation, ClusterHosts through) {
        try {
            run(operation, through);
            return true;
        } catch (OperatorException e) {
            System.out.println("  " + e.failure().what());
            return false;
        }
    }

    private void run(ClusterOperation operation, ClusterHosts through) {
        TestRuns.change(
                        LocalCluster.operations(stateDirectory, through, System.getenv(), saved),
                        cluster.get(),
                        operation,
                        PlanListener.NONE)
                .requireClear();
    }

    private void loseQuorum() throws InterruptedException {
        for (Node node : nodes().subList(1, 3)) {
            node.services().kill(node.service());
            node.services().stop(node.service());
            node.host().files().delete(node.data());
        }
    }

    private List<Object> processesAndFiles() throws InterruptedException {
        List<Object> found = new ArrayList<>();
        for (Node node : nodes()) {
            found.add(node.status().process().map(ServiceStatus.Running::pid));
            found.add(node.readData().map(data -> List.of(data.clusterId(), data.memberId())));
        }
        return found;
    }

    /** The IDs of the voting members; empty for a repair that cannot change them before a stop. */
    private List<Long> memberIds(Repair repair) throws Exception {
        return repair == Repair.REPLACE
                ? voters().stream().map(Member::getId).sorted().toList()
                : List.of();
    }

    private List<Member> voters() throws Exception {
        try (IndependentClient client = new IndependentClient(judge)) {
            return Waits.await("the member list")
                    .ignoreException(IOException.class)
                    .until(() -> client.call(etcd -> etcd.getClusterClient().listMember()), _ -> true)
                    .getMembers()
                    .stream()
                    .filter(member -> !member.isLearner())
                    .toList();
        }
    }

    private String put() {
        String key = "faults/" + RandomToken.next();
        try (IndependentClient client = new IndependentClient(judge)) {
            Waits.await("a write").ignoreException(IOException.class).until(() -> client.put(key, "1"), _ -> true);
        }
        return key;
    }

    /** A member may be a moment behind the one that acknowledged the last write, unless it has answered a linearizable read. */
    private Path save() {
        Path file = cluster.get().clusterDirectory().directory().resolve(RandomToken.next() + ".db");
        try (EtcdClient client =
                new GrpcClients().connect(judge.withEndpoints(judge.endpoints().subList(0, 1)))) {
            Waits.await("a read")
                    .ignoreException(OperatorException.class)
                    .until(() -> client.keys().range(RangeRequest.HEALTH), _ -> true);
            LocalCluster.save(client, file);
        }
        return file;
    }

    /** Does what the command does when it has ended, and frees the disks. */
    private void tidy(Path snapshot) throws IOException, InterruptedException {
        RecoveryRecord.delete(cluster.get().clusterDirectory());
        Files.delete(snapshot);
        for (Node node : nodes()) {
            node.host()
                    .run(ShellCommand.changes(
                            "sh", "-c", "rm -rf \"$0\".parked-* \"$0\"/.parked-*", node.dataDirectory()))
                    .orThrow();
        }
    }

    private List<Node> nodes() {
        KnownCluster known = cluster.get();
        return OperationContext.nodes(known.layouts(hosts.open(known.spec())::of));
    }
}
