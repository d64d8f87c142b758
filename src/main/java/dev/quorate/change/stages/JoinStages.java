package dev.quorate.change.stages;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.step.member.AddMember;
import dev.quorate.change.step.member.PromoteMember;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.change.step.member.WriteNodeConfig;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.JoiningMember;
import dev.quorate.cluster.node.MemberIdentity;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.nodeconfig.RenderedFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stages by which one member joins a running cluster. Its configuration must list exactly the members that the
 * cluster itself reports, so it is written after the member has been added.
 *
 * @param cluster reached through its existing members
 * @param parked whether an earlier stage moves the data of a former member aside
 */
public record JoinStages(NodeLayout layout, RunningCluster cluster, OperationContext context, boolean parked) {

    /** Makes a step for the new member once the cluster knows it. */
    @FunctionalInterface
    private interface Making {
        Step of(NodeLayout known);
    }

    public List<Stage> stages() {
        JoiningMember newcomer = new JoiningMember(layout.node());
        List<MemberIdentity> earlier = context.joining().stream()
                .takeWhile(other -> !other.member().equals(layout.member()))
                .<MemberIdentity>map(other -> new JoiningMember(other.node()))
                .toList();
        AddMember add = new AddMember(newcomer, cluster, parked, earlier);
        return Stage.sequence(
                List.of(Stage.of(add)),
                configure(),
                List.of(
                        Stage.of(StartMember.withNewData(layout.node())),
                        Stage.of(new PromoteMember(
                                newcomer, cluster.with(context.tools().polling(OperationTools.TO_CATCH_UP))))));
    }

    /**
     * The edits that will let the joining members of an adopted cluster join, to be inspected in advance. They can fail, unlike
     * writing a whole file.
     */
    public static List<Stage> edits(OperationContext context) {
        return context.joining().stream()
                .filter(layout -> layout.adopted() && layout.runtime().installsOnHosts())
                .flatMap(layout -> Stream.of(
                        layout.runtime().writeConfiguration(layout, context.timestamp(), EditScope.ESSENTIALS),
                        layout.runtime().writeService(layout, EditScope.ESSENTIALS)))
                .map(Stage::of)
                .toList();
    }

    /** A member whose settings cannot be changed gets its first data in another way. */
    private List<Stage> configure() {
        Optional<Step> once = layout.runtime().joinOnce(layout.node());
        if (once.isPresent()) {
            return List.of(Stage.of(deferred(
                    once.get().title(),
                    List.of(),
                    known -> known.runtime().joinOnce(known.node()).orElseThrow())));
        }
        return List.of(
                Stage.of(deferred(
                        WriteNodeConfig.TITLE,
                        layout.configurationFile().map(RenderedFile::path).stream()
                                .toList(),
                        known -> known.runtime().writeConfiguration(known, context.timestamp(), EditScope.ESSENTIALS))),
                Stage.of(deferred(
                        layout.runtime()
                                .writeService(layout, EditScope.ESSENTIALS)
                                .title(),
                        List.of(layout.spec().service().file()),
                        known -> known.runtime().writeService(known, EditScope.ESSENTIALS))));
    }

    private Step deferred(String title, List<Path> files, Making making) {
        List<String> foreseen = files.stream().map(Path::toString).toList();
        return new Deferred(title, layout.host().name(), AddMember.TITLE, foreseen, () -> known().map(making::of));
    }

    /**
     * The new member with the membership that the cluster reports; empty until the member has been added. Once the
     * member has data, etcd ignores the {@code initial-cluster} in its configuration.
     */
    private Optional<NodeLayout> known() throws InterruptedException {
        try (EtcdClient client = cluster.connect();
                var data = layout.host()
                        .ask(() -> layout.host().files().stat(layout.node().data()))) {
            JoiningMember newcomer = new JoiningMember(layout.node());
            MemberList list = client.membership().list(false);
            if (newcomer.among(list.members()).isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(layout.joining(
                    newcomer.initialCluster(list.members()), data.get().isPresent()));
        }
    }
}
