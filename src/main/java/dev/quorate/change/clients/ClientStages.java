package dev.quorate.change.clients;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.ClientNotice;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.session.clients.ApplicationSurvey;

/** Stops a running plan for the sake of its clients. */
public final class ClientStages {

    private static final String QUESTION = "clients that still have the old settings will lose the cluster";

    private ClientStages() {}

    /**
     * Stops before the first change of {@code stage}, which takes the old way in away. The operator sees the new settings and who is
     * connected at that time.
     */
    public static Stage beforeRemoval(OperationContext cluster, ClientChange change, Stage stage) {
        return stage.asking(new Stage.Question(QUESTION, false, operator -> brief(cluster, change, operator)));
    }

    /** Like {@link #beforeRemoval}, for a stage in which only the last member takes the old way in away. */
    public static Stage beforeLastRemoval(OperationContext cluster, ClientChange change, Stage stage) {
        return stage.asking(new Stage.Question(QUESTION, true, operator -> brief(cluster, change, operator)));
    }

    private static void brief(OperationContext cluster, ClientChange change, PlanQuestions operator)
            throws InterruptedException {
        ClientNotice notice = new ClientNotice(change, applications(cluster));
        notice.lines().forEach(operator::tell);
        ClientSurvey.of(
                        OperationContext.nodes(cluster.current()),
                        cluster.tools().clock().instant())
                .lines()
                .forEach(operator::tell);
        if (operator.isUnattended()) {
            notice.continueUnattended(operator::tell, cluster.tools().pause());
        }
    }

    /** Needs only etcd's API. */
    public static ApplicationSurvey applications(OperationContext cluster) {
        try (EtcdClient client = cluster.etcd().connect()) {
            return ApplicationSurvey.of(client);
        } catch (OperatorException e) {
            return ApplicationSurvey.unknown(e.failure().what());
        }
    }
}
