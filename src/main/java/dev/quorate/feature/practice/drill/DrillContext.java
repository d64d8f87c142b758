package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.Services;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.QuorumPolicy;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.restart.RestartOrder;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a disaster makes its steps from. */
record DrillContext(OperationContext cluster, DrillRecord record, DrillTools tools) {

    @FunctionalInterface
    interface Calls {
        void make(EtcdClient client) throws InterruptedException;
    }

    String name() {
        return cluster.name();
    }

    Host here() {
        return cluster.tools().here();
    }

    DrillKeys keys() {
        return record.keys();
    }

    /** The snapshot that is saved before the disaster. */
    Path snapshot() {
        return snapshot(cluster.clusterDirectory(), record.mark());
    }

    static Path snapshot(ClusterDirectory clusterDirectory, String mark) {
        return clusterDirectory.directory().resolve("snapshots").resolve("before-drill-" + mark + ".db");
    }

    /** The members that the disaster hits, except those that have left the cluster or their host since. */
    List<NodeLayout> victims() {
        return cluster.current().stream()
                .filter(layout -> isVictim(layout.member()))
                .toList();
    }

    private boolean isVictim(NodeSpec member) {
        return record.victims().contains(member.name())
                && record.before()
                        .spec()
                        .member(member.name())
                        .filter(old -> old.address().equals(member.address()))
                        .isPresent();
    }

    Stage onVictims(Function<NodeLayout, Step> step) {
        return Stage.parallel(victims(), step);
    }

    /** A stage that calls the cluster. */
    Stage calling(String title, String change, Calls calls) {
        return Stage.of(DrillStep.once(title, name(), change, () -> {
            try (EtcdClient client = cluster.etcd().connect()) {
                calls.make(client);
            }
        }));
    }

    Stage crashVictims() {
        return onVictims(
                member -> DrillStep.once("crash member", member.name(), "kill etcd", () -> crash(member.node())));
    }

    /** The cluster keeps its quorum. */
    Stage restartVictimsInTurn() {
        return Stage.oneByOne(
                OperationContext.nodes(victims()),
                node -> new RestartMember(
                        node,
                        List.of(new RestartOrder(node, Optional.empty())),
                        cluster.etcd(),
                        ExpectedVotes.NONE,
                        RestartRules.DEFAULT));
    }

    /** Kills a member, and keeps systemd from starting it again. */
    static void crash(Node node) throws InterruptedException {
        Services services = node.services();
        if (services.status(node.service()).alive()) {
            services.kill(node.service());
        }
        services.stop(node.service());
    }

    Stage startStopped() {
        return Stage.parallel(
                OperationContext.nodes(cluster.current()),
                node -> new StartIfStopped(node, new StartMember(node, cluster.etcd())));
    }

    /** Unlike {@link StartMember}, this is shown by a dry run, in which the members still run. */
    Stage startVictims() {
        List<StartMember> starts = victims().stream()
                .map(layout -> new StartMember(layout.node(), cluster.etcd()))
                .toList();
        // All are compared with the cluster before the first starts, because the disaster may keep that one from
        // answering.
        Pending<List<Integer>> compared =
                Pending.of(false, () -> new ParallelWork(starts.size()).all(starts, StartMember::turn));
        return Stage.parallel(
                starts,
                start -> DrillStep.once("start member", start.target(), "start etcd", () -> {
                    compared.get();
                    DrillStep.run(start);
                }));
    }

    /** @throws OperatorException if the cluster serves, but would not while {@code node} is stopped */
    void requireQuorumWithout(Node node) throws InterruptedException {
        Optional<QuorumPolicy.Decision> stop = cluster.etcd()
                .tryProbe()
                .filter(ClusterState::quorum)
                .map(state -> QuorumPolicy.mayStop(state, node.name()));
        if (stop.isPresent() && !stop.get().allowed()) {
            throw stop.get().refusal().failure();
        }
    }

    /** The members that the disaster hit, on the hosts that they had then. */
    List<NodeLayout> originalVictims() {
        return record.before().spec().members().stream()
                .filter(old -> record.victims().contains(old.name()))
                .map(old -> cluster.layout(old, MemberSettings.State.NEW))
                .toList();
    }

    Stage awaitHealthy() {
        return Stage.of(cluster.awaitHealthy());
    }

    Step checkAuthorityKey() {
        return new CheckRequirement(
                name(),
                () -> cluster.pki().hasAuthority() && cluster.pki().signsHere(),
                "this drill requires the CA key, which is not on this machine",
                "import the key with pki import");
    }
}
