package dev.quorate.feature.admin.cluster;

import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.change.up.ClusterUp;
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
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.passphrase.PassphraseFlags;
import java.util.List;
import java.util.Optional;

/** {@code cluster grow} and {@code cluster shrink}: change hosts, membership and cluster file together. */
record ResizeCommands(MemberChanges changes) implements CommandGroup {

    private static final Argument<List<String>> NEW_MEMBERS = Argument.oneOrMore(
            "members",
            ValueTypes.TEXT.named("name=address"),
            "the new members with their addresses, followed by the cluster (default: the current cluster)");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                changes.command("cluster grow", "Adds one or more members on new hosts", Effect.DISRUPTS)
                        .changes(values -> changes.choice()
                                .target(
                                        values.get(ClusterChoice.FILE),
                                        arguments(values).cluster()))
                        .details("""
                            Adds the members to the cluster file and runs 'cluster up'. They join one at a time, each as a learner that is promoted to a voting member when it has caught up. The other members are not restarted. If a new host cannot be used, nothing is changed.

                            Separate several members with spaces. To give a member a DNS name, write etcd4=10.0.0.4,etcd4.example.com. Add @HOST at the end if SSH must connect to a different host than the address.

                              cluster grow etcd4=10.0.0.4""")
                        .arguments(NEW_MEMBERS)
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

    /** A single argument is a member, whatever its form. */
    private static MemberArguments arguments(Values values) {
        List<String> words = values.get(NEW_MEMBERS);
        return words.size() == 1 ? new MemberArguments(words, Optional.empty()) : MemberArguments.of(words);
    }

    private void grow(Invocation invocation) throws Exception {
        NewMembers members = NewMembers.parse(arguments(invocation).members());
        KnownCluster cluster =
                changes.choice().draft(invocation, arguments(invocation).cluster());
        MemberOwner.require(OwnerTask.ADD, cluster.spec());
        cluster.requireSameTls();
        KnownCluster larger = members.addTo(cluster);
        members.warnings(cluster.spec()).forEach(invocation::note);
        ClusterUp growth = ClusterUp.growing(members.in(larger), changes.options(invocation));
        changes.operations().get().run(invocation, larger, growth);
        changes.updateConnection(invocation, larger);
    }

    private void shrink(Invocation invocation) throws Exception {
        KnownCluster cluster =
                changes.choice().cluster(invocation).draft().takeIfNew(invocation.get(MemberChanges.MEMBER));
        NodeSpec member = cluster.member(invocation.get(MemberChanges.MEMBER));
        MemberOwner.require(OwnerTask.REMOVE, cluster.spec());
        PlanOptions options = PlanOptions.of(changes.passphrases().get().once(invocation));
        changes.operations().get().run(invocation, cluster, new ShrinkCluster(member, options, changes.snapshots()));
        changes.updateConnection(invocation, changes.choice().cluster(invocation));
    }
}
