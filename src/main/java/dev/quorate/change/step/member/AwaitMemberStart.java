package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.data.DatabaseWait;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.time.Duration;
import java.util.List;

/** Waits until the operator has started a member that was added to the cluster. The member list has its name from then on. */
public final class AwaitMemberStart implements Step {

    public static final String TITLE = "wait for you to start etcd";

    private final MemberIdentity newcomer;
    private final RunningCluster cluster;
    private volatile List<Member> members = List.of();

    /** @param cluster with the time that the operator gets */
    public AwaitMemberStart(MemberIdentity newcomer, RunningCluster cluster) {
        this.newcomer = newcomer;
        this.cluster = cluster;
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, newcomer.name());
    }

    @Override
    public StepState inspect() {
        try (EtcdClient client = cluster.connect()) {
            return hasStarted(client)
                    ? StepState.done("already started")
                    : StepState.needed("Quorate will show the settings to use");
        }
    }

    private boolean hasStarted(EtcdClient client) {
        members = client.membership().list(false).members();
        return newcomer.among(members).filter(Member::started).isPresent();
    }

    /** The settings that the member needs, according to the member list of the last inspection. */
    public List<String> variables() {
        return newcomer.joinVariables(members);
    }

    @Override
    public boolean changes() {
        return false;
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            DatabaseWait wait = DatabaseWait.toReceive(client, cluster.polling());
            if (!wait.until(() -> hasStarted(client))) {
                throw notStarted(wait.limit());
            }
            cluster.awaitKnown(
                    client,
                    known -> newcomer.among(known).filter(Member::started).isPresent());
        }
    }

    private OperatorException notStarted(Duration waited) {
        if (newcomer.among(members).isEmpty()) {
            return OperatorException.of(ExitCode.ERROR, "someone else has removed the member from the cluster again");
        }
        return OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "the member did not start within " + DurationText.rough(waited),
                "start etcd with the settings shown above, and check its log if it exits");
    }
}
