package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.environment.OperatingSystem;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.EtcdVersionFlag;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.feature.practice.sandbox.DisturbMember.Disturbance;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.finding.Checks;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.ClusterContexts;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The commands {@code sandbox …} for the sandbox. All commands for clusters work on it too. */
public record SandboxCommands(
        Supplier<Sandbox> sandbox, Supplier<OperationRunner> operations, Supplier<ClusterContexts> contexts)
        implements CommandGroup {

    private static final Argument<String> MEMBER = Argument.required(
            "member", ValueTypes.TEXT.named("name").completing(CompletionKind.MEMBER), "name of the member");
    private static final Flag<Optional<Integer>> MEMBERS =
            Flag.optional("members", ValueTypes.INT32, "number of members of a new sandbox (default 3)");
    private static final Flag<Optional<EtcdVersion>> ETCD_VERSION =
            EtcdVersionFlag.of("the etcd version of a new sandbox (default: the newest on this machine)");
    private static final Flag<Boolean> PURGE =
            Flag.bool("purge", "also delete the data, certificates and settings; snapshots are kept");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("up", "Creates or repairs the sandbox, a cluster for practice on this machine", Effect.WRITES)
                        .example("sandbox up --members 3")
                        .flags(MEMBERS, ETCD_VERSION)
                        .runs(this::up),
                command("down", "Stops the sandbox", Effect.DESTROYS)
                        .example("sandbox down --purge")
                        .flags(PURGE)
                        .flags(PlanHash.APPROVE)
                        .runs(this::down),
                command("status", "Shows the processes of the sandbox members", Effect.READS)
                        .example("sandbox status")
                        .runs(this::status),
                member("start", "Starts a member", Effect.WRITES, StartMember::new),
                member(
                        "stop",
                        "Stops a member cleanly (SIGTERM)",
                        Effect.DISRUPTS,
                        (node, _) -> StopMember.regardlessOfQuorum(node)),
                disturbance("kill", "Kills a member (SIGKILL) to simulate a crash", Disturbance.KILL),
                disturbance("pause", "Pauses a member (SIGSTOP) so that it does not respond", Disturbance.PAUSE),
                disturbance("resume", "Resumes a paused member", Disturbance.RESUME));
    }

    private static CommandSpec.Builder command(String word, String summary, Effect effect) {
        return CommandSpec.named("sandbox " + word, summary)
                .group("Practice")
                .longRunning()
                .effect(effect)
                .changes(values -> new ChangeTarget.Named(Sandbox.NAME));
    }

    private CommandSpec disturbance(String word, String summary, Disturbance disturbance) {
        return member(word, summary, Effect.DISRUPTS, (node, _) -> new DisturbMember(node, disturbance));
    }

    private CommandSpec member(
            String word, String summary, Effect effect, BiFunction<Node, RunningCluster, Step> change) {
        return command(word, summary, effect)
                .example("sandbox " + word + " etcd2")
                .arguments(MEMBER)
                .runs(invocation -> {
                    KnownCluster cluster = sandbox.get().required();
                    NodeSpec member = cluster.member(invocation.get(MEMBER));
                    if (!invocation.dryRun() && sandbox.get().isIncomplete(cluster.spec())) {
                        run(invocation, cluster, new CompleteSandbox("sandbox " + word));
                    }
                    run(invocation, cluster, new MemberChange("sandbox " + word, List.of(member), change));
                    invocation.note(sandbox.get().votes(cluster.spec()));
                });
    }

    private void up(Invocation invocation) throws Exception {
        OperatingSystem.requireLinux("the sandbox");
        SandboxRequest request = new SandboxRequest(invocation.get(MEMBERS), invocation.get(ETCD_VERSION));
        Checks.of(new MemberCountCheck()).pass(request, invocation::note);
        sandbox.get().provideEtcd(request, !invocation.dryRun(), invocation::note);
        KnownCluster cluster = sandbox.get().wanted(request);
        ContextGuard.of(contexts.get()).beforeBuilding(invocation, cluster);
        run(invocation, cluster, new SandboxUp(this::arrive));
    }

    private void arrive(Invocation invocation, KnownCluster cluster) throws InterruptedException {
        contexts.get().use(Sandbox.NAME, operations.get().access().connection(cluster), invocation::note);
        status(invocation);
        invocation.note(
                "The sandbox is ready. To store and read a key, run 'put greeting hello' and then 'get greeting'.");
        invocation.note("To practise a recovery, run 'drill list' and choose a drill.");
    }

    private void down(Invocation invocation) throws Exception {
        KnownCluster cluster = sandbox.get().required();
        if (!invocation.get(PURGE)) {
            var stop = new MemberChange(
                    "sandbox down", cluster.spec().members(), (node, _) -> StopMember.regardlessOfQuorum(node));
            run(invocation, cluster, stop);
            return;
        }
        Runnable forget = () -> contexts.get().forget(Sandbox.NAME, invocation::note);
        run(invocation, cluster, new PurgeSandbox(cluster.clusterDirectory().directory(), forget));
    }

    private void run(Invocation invocation, KnownCluster cluster, ClusterOperation operation) throws Exception {
        boolean saved = !invocation.dryRun();
        if (saved) {
            sandbox.get().keep(cluster).ifPresent(invocation::note);
        }
        operations.get().run(invocation, saved && cluster.isNew() ? cluster.reread() : cluster, operation);
    }

    private void status(Invocation invocation) throws InterruptedException {
        invocation.print(new SandboxStatusView(
                sandbox.get().status(sandbox.get().required().spec())));
        if (invocation.format() == OutputFormat.AUTO) {
            invocation.note("DATA includes the WAL files that etcd preallocates. For the database size, run 'status'.");
        }
    }
}
