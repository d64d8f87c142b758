package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds out before a member is restarted whether etcd accepts the operator's login for the rest of the plan. Only a refusal counts:
 * other checks report members that do not answer.
 *
 * @param restarted tells by its name whether the plan may restart a member
 * @param readsKeys whether the plan ends with a {@link WriteReadCheck}
 */
public record LoginCheck(Predicate<String> restarted, boolean readsKeys) {

    public static final LoginCheck FOR_RESTARTS = new LoginCheck(_ -> true, false);

    /** For a plan that only compares. */
    public static final LoginCheck NONE = new LoginCheck(_ -> false, false);

    private static final EtcdVersion ONLY_ROOT_MOVES_LEADER = new EtcdVersion(3, 6, 0);

    /** @param outage whether members may be restarted although their state is unknown */
    Optional<StepState.Blocked> refusalOfRestart(
            RunningCluster cluster, ClusterState state, String member, boolean outage) {
        if (!restarted.test(member)) {
            return Optional.empty();
        }
        if (state.refusal().isPresent() && (readsKeys || !outage)) {
            return blocked(cluster, state.refusal().get(), "see the state of the members");
        }
        return state.leader()
                .filter(leader -> needsRootToMove(leader, state))
                .flatMap(_ -> unlessRoot(cluster, state, "move the leadership"))
                .or(() -> readsKeys && state.quorum()
                        ? unlessPermitted(
                                cluster, client -> client.keys().range(WriteReadCheck.READ), "read a key at the end")
                        : Optional.empty());
    }

    private boolean needsRootToMove(MemberState leader, ClusterState state) {
        return restarted.test(leader.name())
                && MoveLeader.successor(state, leader.name()).isPresent()
                && leader.status()
                        .flatMap(status -> EtcdVersion.parse(status.version()))
                        .filter(version -> version.atLeast(ONLY_ROOT_MOVES_LEADER))
                        .isPresent();
    }

    /** Every release of etcd lets only root add or remove a member. */
    static Optional<StepState.Blocked> refusalOfMemberChange(RunningCluster cluster, ClusterState state) {
        String purpose = "change the members";
        return state.refusal()
                .flatMap(failure -> blocked(cluster, failure, purpose))
                .or(() -> unlessRoot(cluster, state, purpose));
    }

    /**
     * Asks for the hash of a future revision. etcd checks for the root role first, and then fails without reading its database. The
     * requests about users would each add an entry to the Raft log.
     */
    private static Optional<StepState.Blocked> unlessRoot(RunningCluster cluster, ClusterState state, String purpose) {
        Optional<Endpoint> leader = state.leader().filter(MemberState::healthy).flatMap(MemberState::endpoint);
        AtomicBoolean accepted = ReadScope.current()
                .map(scope -> scope.value(
                        new RootLogin(cluster.settings(), state.clusterId()), AtomicBoolean.class, AtomicBoolean::new))
                .orElseGet(AtomicBoolean::new);
        if (leader.isEmpty() || accepted.get()) {
            return Optional.empty();
        }
        try (EtcdClient client = cluster.connect()) {
            client.maintenance().hashKv(leader.get(), Long.MAX_VALUE);
        } catch (OperatorException e) {
            if (e.failure().refusal().isAboutLogin() || e.failure().exitCode() == ExitCode.BAD_CONNECTION) {
                return blocked(cluster, e.failure(), purpose);
            }
        }
        accepted.set(true);
        return Optional.empty();
    }

    /** A command does not try a login again that etcd has accepted. etcd checks each change itself. */
    private record RootLogin(EtcdSettings settings, long clusterId) {}

    private static Optional<StepState.Blocked> unlessPermitted(
            RunningCluster cluster, Consumer<EtcdClient> request, String purpose) {
        try (EtcdClient client = cluster.connect()) {
            request.accept(client);
            return Optional.empty();
        } catch (OperatorException e) {
            return blocked(cluster, e.failure(), purpose);
        }
    }

    private static Optional<StepState.Blocked> blocked(RunningCluster cluster, Failure failure, String purpose) {
        if (!failure.refusal().isAboutLogin()) {
            return Optional.empty();
        }
        return Optional.of(new StepState.Blocked(
                "authentication is enabled, and this change needs a login that may %s (%s)"
                        .formatted(purpose, failure.what()),
                cluster.loginRemedy()));
    }
}
