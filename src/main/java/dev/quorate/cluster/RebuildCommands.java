package dev.quorate.cluster;

import dev.quorate.command.Argument;
import dev.quorate.command.CommandGroup;
import dev.quorate.command.CommandSpec;
import dev.quorate.command.CompletionKind;
import dev.quorate.command.Effect;
import dev.quorate.command.Invocation;
import dev.quorate.command.ValueTypes;
import dev.quorate.operation.ClusterChoice;
import dev.quorate.operation.KnownCluster;
import dev.quorate.operation.PlanHash;
import dev.quorate.passphrase.PassphraseFlags;
import dev.quorate.passphrase.SudoFlags;
import dev.quorate.spec.NodeSpec;
import java.util.List;

/** {@code recover member}. */
public record RebuildCommands(MemberChanges changes) implements CommandGroup {
    private static final String NAME = "recover member";
    private static final Argument<String> MEMBER = Argument.required(
            "member",
            ValueTypes.TEXT.named("member").completing(CompletionKind.HOST),
            "the member whose data is wrong");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named(NAME, "Rebuilds a corrupt member from the majority")
                .group("Recovery")
                .longRunning()
                .details("""
    For a member whose data is damaged, differs, or belongs to another cluster. Checks that the others have a \
    quorum and the same data, stops the member, disarms the alarm CORRUPT, and then does what member replace does. \
    The old data is moved aside.
    If the command is interrupted, run it again.
      recover member etcd2\
    """)
                .effect(Effect.DESTROYS)
                .changes(changes.choice()::target)
                .arguments(MEMBER, ClusterChoice.NAME)
                .flags(
                        ClusterChoice.FILE,
                        PassphraseFlags.FILE,
                        PassphraseFlags.ENVIRONMENT,
                        SudoFlags.FILE,
                        SudoFlags.ENVIRONMENT,
                        PlanHash.APPROVE)
                .runs(this::rebuild));
    }

    private void rebuild(Invocation line) throws Exception {
        KnownCluster cluster = changes.choice().cluster(line);
        NodeSpec member = cluster.member(line.get(MEMBER));
        var replacement = new ReplaceMember(NAME, member, member, changes.options(line), changes.snapshots());
        changes.operations().get().run(line, cluster, new RebuildMember(replacement));
    }
}
