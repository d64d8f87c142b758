package dev.quorate.feature.admin.cluster;

import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.change.stages.ClusterUp;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.passphrase.PassphraseFlags;
import java.util.List;
import java.util.Optional;

/** {@code cluster grow} and {@code cluster shrink}: change hosts, membership and cluster file together. */
record ResizeCommands(MemberChanges changes) implements CommandGroup {

    private static final Argument<String> NEW_MEMBER =
            Argument.required("member", ValueTypes.TEXT.named("name=address"), "name and address of the new member");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                changes.command("cluster grow", "Adds a member on a new host", Effect.DISRUPTS)
                        .details("""
                            Adds the member to the cluster file and runs 'cluster up'. The new member joins as a learner and is promoted to a voting member when it has caught up. The other members are not restarted.

                              cluster grow etcd4=10.0.0.4""")
                        .arguments(NEW_MEMBER, ClusterChoice.NAME)
                        .flags(MemberChanges.PARK, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                        .runs(this::grow),
                changes.command(
                                "cluster shrink",
                                "Removes a member from the cluster, from its host and from the cluster file",
                                Effect.DESTROYS)
                        .details("""
                            The command is refused if the remaining members would not have a quorum. A snapshot is saved first. If the host does not respond, only the membership and the cluster file are changed.

                              cluster shrink etcd5""")
                        .arguments(MemberChanges.MEMBER, ClusterChoice.NAME)
                        .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                        .runs(this::shrink));
    }

    private void grow(Invocation invocation) throws Exception {
        NodeSpec member = NodeSpec.parse(invocation.get(NEW_MEMBER));
        KnownCluster cluster = changes.choice().cluster(invocation);
        MemberOwner.require(OwnerTask.ADD, cluster.spec());
        cluster.requireSameTls();
        KnownCluster larger = cluster.spec().member(member.name()).equals(Optional.of(member))
                ? cluster
                : cluster.with(text -> text.withMember(member));
        var growth = new ClusterUp(Optional.of(member), changes.options(invocation), (_, _) -> {});
        changes.operations().get().run(invocation, larger, growth);
        changes.updateConnection(invocation, larger);
    }

    private void shrink(Invocation invocation) throws Exception {
        KnownCluster cluster = changes.choice().cluster(invocation);
        NodeSpec member = cluster.member(invocation.get(MemberChanges.MEMBER));
        MemberOwner.require(OwnerTask.REMOVE, cluster.spec());
        PlanOptions options = PlanOptions.of(changes.passphrases().get().once(invocation));
        changes.operations().get().run(invocation, cluster, new ShrinkCluster(member, options, changes.snapshots()));
        changes.updateConnection(invocation, changes.choice().cluster(invocation));
    }
}
