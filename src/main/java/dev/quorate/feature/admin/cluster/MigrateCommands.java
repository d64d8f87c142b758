package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.replacement.ReplaceMember;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;
import java.util.Optional;

/** {@code cluster migrate}: moves members to other hosts. */
record MigrateCommands(MemberChanges changes) implements CommandGroup {

    private static final Argument<List<String>> MEMBERS = Argument.rest(
            "members",
            ValueTypes.TEXT.named("name=address").completing(CompletionKind.HOST),
            "the members to move, each with the address of its new host, followed by the cluster"
                    + " (default: the current cluster)");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("cluster migrate", "Moves members to new hosts, one at a time")
                .group("Cluster")
                .longRunning()
                .effect(Effect.DESTROYS)
                .changes(values -> changes.choice().target(values.get(ClusterChoice.FILE), name(values)))
                .details("""
                    Moves one member at a time, in the same way as 'member replace NAME --host ADDRESS'. The member is removed from its old host, joins the cluster on the new host, and copies the data from the other members. The next member is moved when all members are healthy. The cluster file is updated. If the command is interrupted, run it again. Members that have already moved are skipped.

                      cluster migrate etcd1=10.0.1.1 etcd2=10.0.1.2 etcd3=10.0.1.3
                      cluster migrate etcd1=10.0.1.1 prod""")
                .arguments(MEMBERS)
                .flags(ClusterChoice.FILE, MemberChanges.PARK, PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT)
                .flags(SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE)
                .runs(this::migrate));
    }

    private static Optional<String> name(Values values) {
        return MemberArguments.of(values.get(MEMBERS)).cluster();
    }

    private static MemberMigration migration(Values values) {
        List<String> members = MemberArguments.of(values.get(MEMBERS)).members();
        if (members.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "no member to move was specified",
                    "specify a member and its new address, for example: cluster migrate etcd1=10.0.1.1");
        }
        return MemberMigration.of(members.stream().map(NodeSpec::parse).toList());
    }

    private void migrate(Invocation invocation) throws Exception {
        MemberMigration migration = migration(invocation);
        PlanOptions options = changes.options(invocation);
        List<String> open = migration.open(changes.choice().cluster(invocation, name(invocation)));
        if (open.isEmpty()) {
            invocation.note("these members are already on their new hosts");
        }
        for (String member : open) {
            move(invocation, migration, member, options);
        }
        if (invocation.dryRun() && open.size() > 1) {
            invocation.note(
                    "approve only the first hash; the hash of each later plan changes after the previous plan has run");
        }
    }

    private void move(Invocation invocation, MemberMigration migration, String member, PlanOptions options)
            throws Exception {
        KnownCluster before = changes.choice().cluster(invocation, name(invocation));
        MemberOwner.require(OwnerTask.MOVE, before.spec());
        KnownCluster moved = migration.to(before, member);
        NodeSpec wanted = moved.member(member);
        invocation.note("%s will move to %s".formatted(member, wanted.address()));
        var replacement =
                new ReplaceMember("cluster migrate", before.member(member), wanted, options, changes.snapshots());
        changes.operations().get().run(invocation, moved, replacement.partOf(migration.complete(before)));
        changes.updateConnection(invocation, moved);
        changes.backups().get().run(invocation, moved, member);
    }
}
