package dev.quorate.cluster;

import dev.quorate.command.Argument;
import dev.quorate.command.CommandGroup;
import dev.quorate.command.CommandSpec;
import dev.quorate.command.CompletionKind;
import dev.quorate.command.Effect;
import dev.quorate.command.Flag;
import dev.quorate.command.Invocation;
import dev.quorate.command.ValueTypes;
import dev.quorate.operation.ClusterChoice;
import dev.quorate.operation.ClusterUp;
import dev.quorate.operation.KnownCluster;
import dev.quorate.operation.PlanHash;
import dev.quorate.operation.PlanOptions;
import dev.quorate.operation.RollingChange;
import dev.quorate.passphrase.PassphraseFlags;
import dev.quorate.passphrase.SudoFlags;
import dev.quorate.spec.NodeSpec;
import java.util.List;
import java.util.Optional;

/**
 * {@code member replace}, {@code cluster grow} and {@code cluster shrink}: change hosts, membership and cluster file
 * together.
 */
final class ResizeCommands implements CommandGroup {

    private static final Argument<String> MEMBER = Argument.required(
            "member",
            ValueTypes.TEXT.named("member").completing(CompletionKind.HOST),
            "the member, as the cluster file names it");
    private static final Argument<String> NEW_MEMBER =
            Argument.required("member", ValueTypes.TEXT.named("name=address"), "name and address of the new member");
    private static final Flag<Optional<String>> HOST =
            Flag.optional("host", ValueTypes.TEXT.named("address"), "address of the new host (default: the same host)");

    private final MemberChanges changes;

    ResizeCommands(MemberChanges changes) {
        this.changes = changes;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("member replace", "Replaces a member whose disk or host is lost", Effect.DESTROYS)
                        .details("""
                            Saves a snapshot, removes the member, moves what is left of its data aside, and lets it join again as a learner that \
                            copies the data of the others and then gets its vote. With --host it joins on another host, and the \
                            cluster file follows; the old host may be gone for good. If it is interrupted, run it again.

                              member replace etcd2
                              member replace etcd2 --host 10.0.0.9\
                            """)
                        .arguments(MEMBER, ClusterChoice.NAME)
                        .flags(HOST, ClusterCommands.PARK, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                        .runs(this::replace),
                command("cluster grow", "Adds a member on a new host", Effect.DISRUPTS)
                        .details("""
                            Writes the member into the cluster file and runs 'cluster up': the new member joins as a learner and \
                            gets its vote when it has caught up. The others are not restarted.

                              cluster grow etcd4=10.0.0.4\
                            """)
                        .arguments(NEW_MEMBER, ClusterChoice.NAME)
                        .flags(ClusterCommands.PARK, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                        .runs(this::grow),
                command(
                                "cluster shrink",
                                "Removes a member, its host and its entry in the cluster file",
                                Effect.DESTROYS)
                        .details("""
                            Refused if the members that stay would have no quorum. A snapshot is saved first. If the host does not answer, only the \
                            membership and the cluster file change.

                              cluster shrink etcd5\
                            """)
                        .arguments(MEMBER, ClusterChoice.NAME)
                        .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                        .runs(this::shrink));
    }

    private CommandSpec.Builder command(String words, String summary, Effect effect) {
        return CommandSpec.named(words, summary)
                .group("Cluster")
                .longRunning()
                .effect(effect)
                .changes(changes.choice()::target)
                .flags(ClusterChoice.FILE, SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE);
    }

    private void replace(Invocation line) throws Exception {
        KnownCluster cluster = changes.choice().cluster(line);
        NodeSpec old = cluster.member(line.get(MEMBER));
        KnownCluster changed = line.get(HOST)
                .map(host -> cluster.with(text -> text.withAddress(old.name(), host)))
                .orElse(cluster);
        ReplaceMember replacement = new ReplaceMember(
                "member replace", old, changed.member(old.name()), changes.options(line), changes.snapshots());
        changes.operations().get().run(line, changed, replacement);
        if (line.given(HOST) || changed.home().isAdopted()) {
            changes.updateConnection(line, changed);
        }
    }

    private void grow(Invocation line) throws Exception {
        NodeSpec member = NodeSpec.parse(line.get(NEW_MEMBER));
        KnownCluster cluster = changes.choice().cluster(line);
        KnownCluster larger = cluster.spec().member(member.name()).equals(Optional.of(member))
                ? cluster
                : cluster.with(text -> text.withMember(member));
        RollingChange.requireNone(changes.operations().get(), cluster);
        changes.operations().get().run(line, larger, new ClusterUp(changes.options(line)));
        changes.updateConnection(line, larger);
    }

    private void shrink(Invocation line) throws Exception {
        KnownCluster cluster = changes.choice().cluster(line);
        NodeSpec member = cluster.member(line.get(MEMBER));
        PlanOptions options =
                new PlanOptions(false, false, changes.passphrases().get().once(line));
        changes.operations().get().run(line, cluster, new ShrinkCluster(member, options, changes.snapshots()));
        changes.updateConnection(line, changes.choice().cluster(line));
    }
}
