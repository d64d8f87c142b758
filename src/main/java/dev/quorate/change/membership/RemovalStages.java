package dev.quorate.change.membership;

import dev.quorate.change.identity.CheckHostIdentity;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.program.EtcdSource;
import dev.quorate.change.step.host.InstalledBuild;
import dev.quorate.change.step.host.RemoveFiles;
import dev.quorate.change.step.host.RemoveFirewallRules;
import dev.quorate.change.step.host.RemoveGroup;
import dev.quorate.change.step.host.RemoveMemberFiles;
import dev.quorate.change.step.member.MoveDataAside;
import dev.quorate.change.step.member.PurgeData;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.HostInstallation;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeDirectory;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.ProfileSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The stages that remove members from their hosts, so that the hosts can be provisioned again. They do not change the
 * membership of the cluster: see {@link dev.quorate.change.step.member.RemoveMember}. An adopted member keeps its files.
 *
 * @param purge whether to delete data instead of moving it aside
 */
public record RemovalStages(OperationContext cluster, List<NodeLayout> leaving, boolean purge) {

    public RemovalStages {
        leaving = List.copyOf(leaving);
        if (!leaving.isEmpty()) {
            MemberOwner.require(OwnerTask.REMOVE, cluster.spec());
        }
    }

    /** Points those of the stopped {@code members} that run a separate cluster at their original data directories. */
    public static Stage revertDataDirectories(List<NodeLayout> members) {
        return Stage.whereAny(members, member -> member.runtime().settings().revertDataDirectory(member));
    }

    /** For the end of a whole cluster, or for hosts whose members have left it long ago. */
    public List<Stage> stages() {
        return stages(StopMember::regardlessOfQuorum, UnaryOperator.identity());
    }

    /** @param onData wraps the steps that change the disk of the data */
    List<Stage> stages(Function<Node, StopMember> stop, UnaryOperator<Step> onData) {
        ClusterSpec spec = cluster.spec();
        HostInstallation installation = MemberRuntime.of(spec).installation();
        return Stage.sequence(
                List.of(
                        Stage.parallel(leaving, layout -> stop.apply(layout.node())),
                        Stage.parallel(leaving, this::removeData).map(onData)),
                installation.removeService().stream()
                        .map(removal -> Stage.parallel(leaving, removal))
                        .toList(),
                List.of(
                        Stage.parallel(leaving, this::removeFiles),
                        Stage.parallel(
                                        leaving,
                                        layout -> new RemoveFirewallRules(layout.firewall(), layout.firewallRules()))
                                .onlyIf(spec.firewall().kind() != FirewallSpec.Kind.NONE),
                        Stage.parallel(
                                        leaving,
                                        layout -> new RemoveMemberFiles(
                                                layout.node(), "binaries", programs(layout), List.of()))
                                .onlyIf(!isAdopted() && new EtcdSource(spec.etcd(), cluster.tools()).areOurs()),
                        Stage.whereAny(leaving, installation::removeAccount)
                                .map(onData)
                                .onlyIf(!isAdopted()),
                        spec.profile()
                                .filter(profile -> !profile.users().isEmpty())
                                .map(this::removeGroup)
                                .orElse(Stage.NONE)));
    }

    /** Refuses before any member is stopped if its host is another machine, or if its data cannot be moved or deleted. */
    public Stage checkData() {
        return CheckPreconditions.of(
                cluster.name(),
                List.of(CheckHostIdentity.of(cluster, leaving), Stage.parallel(leaving, this::removeData)));
    }

    private static List<Path> programs(NodeLayout layout) {
        return Stream.concat(
                        layout.programs().stream(),
                        Stream.of(
                                EtcdSource.uploaded(layout),
                                InstalledBuild.checksums(layout.node().program().etcd())))
                .toList();
    }

    private Step removeData(NodeLayout layout) {
        return purge ? new PurgeData(layout.node()) : new MoveDataAside(layout.node(), cluster.timestamp());
    }

    private boolean isAdopted() {
        return cluster.clusterDirectory().isAdopted()
                && MemberRuntime.of(cluster.spec()).installation().installsOnHosts();
    }

    private Step removeFiles(NodeLayout layout) {
        List<Path> records = List.of(ChangeRecords.directory(layout.node()), RecordCopies.directory(layout.node()));
        if (isAdopted()) {
            return new RemoveFiles(layout.host(), "files", records, List.of());
        }
        List<Path> files = new ArrayList<>();
        layout.configurationFile().ifPresent(file -> files.add(file.path()));
        layout.profileFile().ifPresent(file -> files.add(file.path()));
        files.addAll(records);
        Path pki = cluster.clusterDirectory().pki();
        layout.certificates(pki, pki.resolve("ca.crt")).forEach(file -> files.add(file.target()));
        layout.revocationLists().values().stream()
                .filter(list -> list.startsWith(layout.spec().certificates().directory()))
                .forEach(files::add);
        List<Path> directories = layout.directories().reversed().stream()
                .filter(directory -> !directory.shared())
                .map(NodeDirectory::path)
                .toList();
        return new RemoveMemberFiles(layout.node(), "files", files, directories);
    }

    private Stage removeGroup(ProfileSpec profile) {
        return Stage.parallel(leaving, layout -> new RemoveGroup(layout.host(), profile.group(), profile.users()));
    }
}
