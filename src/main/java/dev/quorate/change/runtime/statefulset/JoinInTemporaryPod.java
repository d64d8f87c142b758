package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.node.FirstStart;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a member that was added to the cluster its first data. The template may say that the cluster is new, and an image may have a
 * script that changes the membership, so plain etcd runs once in the place of the stopped pod.
 */
record JoinInTemporaryPod(Node node) implements GuardedStep {

    /** CoreDNS remembers for up to 30 s that a name does not exist. */
    private static final Duration DNS_DELAY = Duration.ofSeconds(35);

    private static final ShellScript LOCK = ShellScript.file("lock-database", "lock the database");

    @Override
    public StepLabel label() {
        return new StepLabel("join in a temporary pod", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        PodAccess access = PodAccess.of(node);
        if (access.get(access.joiningName()).isEmpty() && FirstStart.hasJoined(node)) {
            return StepState.done("the member already has the cluster's data");
        }
        return StepState.needed(
                "the member has no data yet",
                List.of("run etcd once in the pod %s, then delete that pod".formatted(access.joiningName())));
    }

    /** The etcd of an interrupted attempt is stopped, and the new one continues with its data. */
    @Override
    public void apply() throws InterruptedException {
        StopMember.regardlessOfQuorum(node).apply(); // without data it has no vote
        PodAccess access = PodAccess.of(node);
        var pod = new JoiningPod(access);
        var name = new PeerName(access, access.definition());
        if (name.isChecked() && name.needsReadyPod()) {
            startWhenNamed(access);
        } else {
            pod.start(manifest());
        }
        pod.awaitData();
    }

    /** The pod goes where the helper pod has the volume, because the node of the stopped pod may be gone. */
    byte[] manifest() throws InterruptedException {
        PodAccess access = PodAccess.of(node);
        StatefulSetDefinition definition = access.definition();
        Optional<MemberPod> member = access.get();
        Optional<MemberPod> helper = access.temporary(List.of(access.name())).stream()
                .filter(MemberPod::isReady)
                .findFirst();
        return TemporaryPods.of(access, definition, helper.or(() -> member))
                .joining(
                        access.joiningName(),
                        variables(definition.settings(access.name())),
                        member,
                        new PeerName(access, definition).needsReadyPod());
    }

    /** Clients that resolve the member's name must not reach a learner. */
    private Map<String, String> variables(NodeSettings settings) {
        NodeSettings local = settings.with(
                Setting.LISTEN_CLIENT_URLS,
                settings.list(Setting.LISTEN_CLIENT_URLS).getFirst().replaceFirst("//.*:", "//127.0.0.1:"));
        return FirstStart.variables(local, String.join(",", node.settings().list(Setting.INITIAL_CLUSTER)));
    }

    /** The pod has its name only while etcd runs, and etcd exits at once without the name. But it waits for a database that is locked. */
    private void startWhenNamed(PodAccess access) throws InterruptedException {
        Path locked = TemporaryPods.WORK.resolve("locked");
        node.files().delete(locked); // of an interrupted attempt
        node.host().run(LOCK.changes(node.database(), locked)).orThrow();
        new JoiningPod(access).start(manifest());
        access.pause().sleep(DNS_DELAY);
        node.files().delete(locked);
    }
}
