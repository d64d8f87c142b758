package dev.quorate.change.runner;

import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.ClusterContexts;
import dev.quorate.session.passphrase.Passphrases;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.function.Supplier;

/** What the commands that replace, move, add and remove members have in common. */
public record MemberChanges(
        ClusterChoice choice,
        Supplier<OperationRunner> operations,
        Supplier<Passphrases> passphrases,
        Supplier<ClusterContexts> contexts,
        SnapshotTaker snapshots,
        Supplier<BackupReinstaller> backups) {

    public static final Argument<String> MEMBER = Argument.required(
            "member",
            ValueTypes.TEXT.named("member").completing(CompletionKind.HOST),
            "name of the member in the cluster file");
    public static final Flag<Boolean> PARK =
            Flag.bool("park", "moves aside existing data of a different etcd in a member's data directory");

    /** Declares what all these commands have. */
    public CommandSpec.Builder command(String words, String summary, Effect effect) {
        return CommandSpec.named(words, summary)
                .group("Cluster")
                .longRunning()
                .effect(effect)
                .changes(choice::target)
                .flags(ClusterChoice.FILE, SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE);
    }

    /** The cluster of a command that rebuilds {@code member} with the settings that it has had. */
    public KnownCluster toRebuild(Invocation invocation, String member) {
        return choice.cluster(invocation).withOptionsOf(member).draft().takeIfNew(member);
    }

    public PlanOptions options(Invocation invocation) {
        return PlanOptions.of(passphrases.get().once(invocation)).withPark(invocation.get(PARK));
    }

    /** Lets the saved connection follow members that have new addresses. */
    public void updateConnection(Invocation invocation, KnownCluster changed) {
        if (invocation.dryRun()) {
            return;
        }
        contexts.get().update(changed.name(), operations.get().access().connection(changed), invocation::note);
    }
}
