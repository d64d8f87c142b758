package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.recovery.RebuildMember;
import dev.quorate.change.replacement.ReplaceMember;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.change.step.member.OwnWrites;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;

/** {@code recover member}. */
public record RebuildCommands(MemberChanges changes) implements CommandGroup {
    private static final String NAME = "recover member";
    private static final Argument<String> MEMBER = Argument.required(
            "member", ValueTypes.TEXT.named("member").completing(CompletionKind.HOST), "the member to rebuild");
    private static final Flag<Boolean> DISCARD = Flag.bool(
            OwnWrites.FLAG,
            "rebuilds the member even if it has a higher revision than the majority, or its data cannot be read");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named(NAME, "Rebuilds a corrupt member from the majority")
                .group("Recovery")
                .longRunning()
                .details("""
    Use this command for a member whose data is damaged, differs from the others, or belongs to another cluster. It checks that the other members have a quorum and the same data, stops the member, disarms the CORRUPT alarm, and then works like member replace. It refuses a member that is ahead of the majority, unless you add --discard-writes. The old data is moved aside, not deleted.
    If the command is interrupted, run it again.
      recover member etcd2""")
                .effect(Effect.DESTROYS)
                .changes(changes.choice()::target)
                .arguments(MEMBER, ClusterChoice.NAME)
                .flags(
                        DISCARD,
                        ClusterChoice.FILE,
                        PassphraseFlags.FILE,
                        PassphraseFlags.ENVIRONMENT,
                        SudoFlags.FILE,
                        SudoFlags.ENVIRONMENT,
                        PlanHash.APPROVE)
                .runs(this::rebuild));
    }

    private void rebuild(Invocation invocation) throws Exception {
        KnownCluster cluster = changes.toRebuild(invocation, invocation.get(MEMBER));
        NodeSpec member = cluster.member(invocation.get(MEMBER));
        var replacement = new ReplaceMember(NAME, member, member, changes.options(invocation), changes.snapshots());
        OwnWrites ownWrites = invocation.get(DISCARD) ? OwnWrites.DISCARD : OwnWrites.KEEP;
        changes.operations()
                .get()
                .run(invocation, cluster, new RebuildMember(replacement, new ApiServers(), ownWrites));
        changes.backups().get().run(invocation, cluster, member.name());
    }
}
