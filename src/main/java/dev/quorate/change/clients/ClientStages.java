package dev.quorate.change.clients;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.ClientNotice;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.clients.ApplicationSurvey;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        ClientSurvey.of(serving(cluster), cluster.tools().clock().instant())
                .lines()
                .forEach(operator::tell);
        if (operator.isUnattended()) {
            notice.continueUnattended(operator::tell, cluster.tools().pause());
        }
    }

    /** The current members. One that changes its URLs may be listening at the former or at the new ones. */
    static List<Node> serving(OperationContext cluster) {
        return cluster.current().stream()
                .map(layout -> layout.move().map(ClientStages::withBothUrls).orElse(layout.node()))
                .toList();
    }

    private static Node withBothUrls(MemberMove move) {
        String urls = Stream.of(move.former(), move.node())
                .flatMap(node -> node.settings().list(Setting.LISTEN_CLIENT_URLS).stream())
                .collect(Collectors.joining(","));
        return move.node().with(move.node().settings().with(Setting.LISTEN_CLIENT_URLS, urls));
    }

    /** Needs only etcd's API. */
    public static ApplicationSurvey applications(OperationContext cluster) {
        try (EtcdClient client = cluster.etcd().connect()) {
            boolean v2 = cluster.all().stream()
                    .flatMap(member -> member.node().settings().get(Setting.ENABLE_V2).stream())
                    .anyMatch(Boolean::parseBoolean);
            return ApplicationSurvey.of(client).withV2(client, v2 ? client.endpoints() : List.of());
        } catch (OperatorException e) {
            return ApplicationSurvey.unknown(e.failure().what());
        }
    }
}
