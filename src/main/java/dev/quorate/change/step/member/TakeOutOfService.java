package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileChange;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Stops a member whose data differs from that of the majority, and keeps it from starting again. Its database gets another name,
 * and a note takes its place. No etcd can open that, whoever starts it: systemd, the kubelet or a colleague's console.
 *
 * @param majority the cluster, at the endpoints of the members that agree
 * @param needed how many of them a quorum needs
 */
public record TakeOutOfService(Node node, RunningCluster majority, int needed) implements GuardedStep {

    /** Refuses the start of a member that this step has stopped. */
    static Optional<StepState.Blocked> refusalOfStart(Node node) throws InterruptedException {
        boolean noted = node.files().exists(kept(node))
                && node.files()
                        .stat(node.database())
                        .filter(file -> file.size() >= 4096)
                        .isEmpty();
        return noted
                ? Optional.of(new StepState.Blocked(
                        "%s was stopped because its data differs from that of the majority".formatted(node.name()),
                        Hint.diagnose("run 'recover' to see how to rebuild the member")))
                : Optional.empty();
    }

    /** Where the database is afterwards. */
    public static Path kept(Node node) {
        return node.database().resolveSibling(DataDirectories.DIFFERING_DATABASE);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(StopMember.TITLE, node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return refusalOfStart(node).isPresent() ? StepState.done() : StepState.needed("its data differs");
    }

    @Override
    public void apply() throws InterruptedException {
        StopMember.regardlessOfQuorum(node).stopAfter(new StopGuard(majority, this::count).check());
        byte[] note = """
            The data of this member differs from that of the majority, so Quorate has stopped it and renamed its database to %s.
            This file keeps etcd from starting. To rebuild the member, run: quorate recover member %s
            """.formatted(kept(node).getFileName(), node.name()).getBytes(StandardCharsets.UTF_8);
        node.host()
                .changeFiles(List.of(
                        new FileChange.Rename(node.database(), kept(node)),
                        new FileChange.Write(new NewFile(node.database(), note, node.access(FileAccess.PUBLIC)))));
    }

    /** Only the members that agree count, and they can be counted without a login. */
    private Optional<ClusterState> count() throws InterruptedException {
        try (EtcdClient client = majority.connect()) {
            List<Boolean> led =
                    ParallelWork.onHosts(majority.settings().endpoints(), at -> AwaitHealthy.isLed(client, at));
            if (led.stream().filter(Boolean::booleanValue).count() < needed) {
                throw OperatorException.of(ExitCode.ERROR, "the other members would have no quorum without it");
            }
            return Optional.empty();
        }
    }
}
