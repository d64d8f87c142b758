package dev.quorate.feature.admin.member;

import dev.quorate.change.replacement.ReplaceMember;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDraft;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.passphrase.PassphraseFlags;
import java.util.List;
import java.util.Optional;

/** {@code member replace}. */
record ReplaceCommands(MemberChanges changes, EndpointReplacement withoutHosts) implements CommandGroup {

    private static final Flag<Optional<String>> HOST =
            Flag.optional("host", ValueTypes.TEXT.named("address"), "address of the new host (default: the same host)");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                changes.command("member replace", "Replaces a member whose disk or host is lost", Effect.DESTROYS)
                        .details("""
                            Saves a snapshot, removes the member from the cluster, and moves its remaining data aside. The member then rejoins as a learner, copies the data from the other members, and is promoted to a voting member. With --host, the member joins on another host and the cluster file is updated. This works even if the old host is permanently lost. If the host has lost its snapshot timer or its backup agent, they are installed again. If the command is interrupted, run it again.
                            For a cluster without a cluster file, the command changes only the membership. It then prints how to start the member, waits for you to do that, and promotes the member.

                              member replace etcd2
                              member replace etcd2 --host 10.0.0.9""")
                        .arguments(MemberChanges.MEMBER, ClusterChoice.NAME)
                        .flags(HOST, MemberChanges.PARK, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                        .changes(values -> withoutHosts.isMeant(values)
                                ? new ChangeTarget.InUse()
                                : changes.choice().target(values))
                        .runs(this::replace));
    }

    private void replace(Invocation invocation) throws Exception {
        if (withoutHosts.isMeant(invocation)) {
            withoutHosts.run(invocation, invocation.get(MemberChanges.MEMBER), invocation.get(HOST));
        } else {
            replaceOnHosts(invocation);
        }
    }

    private void replaceOnHosts(Invocation invocation) throws Exception {
        KnownCluster cluster = changes.toRebuild(invocation, invocation.get(MemberChanges.MEMBER));
        NodeSpec old = cluster.member(invocation.get(MemberChanges.MEMBER));
        KnownCluster changed = onNewHost(cluster, old, invocation.get(HOST));
        ReplaceMember replacement = new ReplaceMember(
                "member replace", old, changed.member(old.name()), changes.options(invocation), changes.snapshots());
        changes.operations().get().run(invocation, changed, replacement);
        if (invocation.given(HOST)
                || !changed.equals(cluster)
                || changed.clusterDirectory().isAdopted()) {
            changes.updateConnection(invocation, changed);
        }
        changes.backups().get().run(invocation, changed, old.name());
    }

    /** The draft may say more about the new host, such as how SSH reaches it. */
    private static KnownCluster onNewHost(KnownCluster cluster, NodeSpec member, Optional<String> host) {
        ClusterDraft draft = cluster.draft();
        KnownCluster drafted = host.isPresent()
                ? draft.take(draft.newHostsOf(List.of(member.name())))
                : draft.takeNewHostOf(member.name());
        String address = drafted.member(member.name()).address();
        if (host.isEmpty() && drafted.equals(cluster)) {
            return cluster;
        }
        MemberOwner.require(OwnerTask.MOVE, cluster.spec());
        return host.filter(given -> !given.equals(address))
                .map(given -> cluster.with(text -> text.withAddress(member.name(), given)))
                .orElse(drafted);
    }
}
