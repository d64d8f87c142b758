package dev.quorate.cluster;

import dev.quorate.command.Argument;
import dev.quorate.command.CommandSpec;
import dev.quorate.command.CompletionKind;
import dev.quorate.command.Effect;
import dev.quorate.command.Flag;
import dev.quorate.command.Invocation;
import dev.quorate.command.ValueTypes;
import dev.quorate.operation.ClusterChoice;
import dev.quorate.operation.KnownCluster;
import dev.quorate.operation.OperationRunner;
import dev.quorate.operation.PlanHash;
import dev.quorate.operation.PlanOptions;
import dev.quorate.operation.SnapshotTaker;
import dev.quorate.passphrase.Passphrases;
import dev.quorate.passphrase.SudoFlags;
import dev.quorate.session.ClusterContexts;
import java.util.function.Supplier;

/** What the commands that replace, move, add and remove members have in common. */
public record MemberChanges(
        ClusterChoice choice,
        Supplier<OperationRunner> operations,
        Supplier<Passphrases> passphrases,
        Supplier<ClusterContexts> contexts,
        SnapshotTaker snapshots) {

    static final Argument<String> MEMBER = Argument.required(
            "member",
            ValueTypes.TEXT.named("member").completing(CompletionKind.HOST),
            "the member, as the cluster file names it");
    static final Flag<Boolean> PARK =
            Flag.bool("park", "moves aside existing data of a different etcd in a member's data directory");

    /** Declares what all these commands have. */
    CommandSpec.Builder command(String words, String summary, Effect effect) {
        return CommandSpec.named(words, summary)
                .group("Cluster")
                .longRunning()
                .effect(effect)
                .changes(choice::target)
                .flags(ClusterChoice.FILE, SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE);
    }

    PlanOptions options(Invocation line) {
        return new PlanOptions(line.get(PARK), false, passphrases.get().once(line));
    }

    /** Lets the saved connection follow members that have new addresses. */
    void updateConnection(Invocation line, KnownCluster changed) {
        if (line.dryRun()) {
            return;
        }
        contexts.get().update(changed.spec().name(), operations.get().connection(changed));
    }
}
