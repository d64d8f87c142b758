package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;
import java.util.Optional;

/** {@code kube restore|restart}. */
final class KubeRepairCommands implements CommandGroup {
    private static final Argument<Optional<String>> OBJECT = Argument.optional(
            "resource/name",
            ValueTypes.TEXT.completing(CompletionKind.KUBE_OBJECT),
            "one object, such as secrets/db (default: the whole namespace)");
    private static final Flag<Optional<Long>> REVISION = Flag.optional(
            "rev",
            ValueTypes.DECIMAL.named("revision").completing(CompletionKind.REVISION),
            "the revision to restore from (default: the last revision before the deletion)");
    private static final Flag<Optional<String>> SNAPSHOT = Flag.optional(
            "snapshot",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "the snapshot or continuous backup to restore from");
    private static final Flag<Boolean> OVERWRITE =
            Flag.bool("overwrite", "also replace existing objects that have changed");

    private static final String RESTORE = """
        Lists the objects and asks for confirmation. The command creates the objects that are missing or are being deleted, including encrypted Secrets and custom resources. It never deletes one of your objects. If kube-controller-manager runs as a static pod on the hosts of the members, it is stopped while the objects are written. After 10 seconds it reads the objects again, and fails if Kubernetes has deleted any. Objects that had a lease, such as events, are skipped. If you specify a single object together with --rev, --at or --snapshot, an existing object is replaced. To undo the restore, run kv revert --last.

        Kubernetes compacts its history every 5 minutes. After that, the objects are available only from a snapshot or a continuous backup.

          kube restore --namespace shop
          kube restore secrets/db -n shop --snapshot backup.db
        """;
    private static final String RESTART = """
        Applies to API servers that run as static pods on the hosts of the members. Each API server is restarted together with its controller manager, scheduler and kubelet, and must be ready before the next one is restarted. Pods that an interrupted recovery or restore left stopped are started.

          kube restart prod --dry-run
        """;

    private final SharedServices shared;
    private final ClusterChoice choice;

    KubeRepairCommands(SharedServices shared) {
        this.shared = shared;
        this.choice = new ClusterChoice(shared.stateDirectory(), shared.sessions());
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("kube restore", "Restores a deleted Kubernetes namespace or object")
                        .group(KubeCommands.GROUP)
                        .details(RESTORE)
                        .answeredByMembers()
                        .sends("KV.Txn")
                        .effect(Effect.WRITES)
                        .arguments(OBJECT, KubeCommands.NAME)
                        .flags(
                                KubeCommands.NAMESPACE,
                                REVISION,
                                ClusterPast.AT,
                                SNAPSHOT,
                                OVERWRITE,
                                CollectorReset.RESTARTED,
                                KubeCommands.PREFIX,
                                SudoFlags.FILE,
                                SudoFlags.ENVIRONMENT)
                        .inScripts(KubeRepairCommands::wanted)
                        .runs(this::restore),
                CommandSpec.named(RestartApiServers.NAME, "Restarts the Kubernetes API servers, one at a time")
                        .group(KubeCommands.GROUP)
                        .details(RESTART)
                        .longRunning()
                        .effect(Effect.DISRUPTS)
                        .changes(choice::target)
                        .arguments(ClusterChoice.NAME)
                        .flags(ClusterChoice.FILE, SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE)
                        .runs(invocation -> shared.operations()
                                .run(invocation, choice.cluster(invocation), new RestartApiServers(new ApiServers()))));
    }

    private void restore(Invocation invocation) throws Exception {
        WantedObject wanted = wanted(invocation);
        EtcdClient client = shared.connections().client();
        var now = new KubeRegistry(client.keys(), invocation.get(KubeCommands.PREFIX), 0);
        read(invocation, new ObjectSources(client, now, shared.past(), wanted, invocation::note))
                .run(invocation, ObjectWriter.of(invocation, shared, now));
    }

    private static ObjectRestore read(Invocation invocation, ObjectSources sources) throws InterruptedException {
        boolean overwrite = invocation.get(OVERWRITE) || !sources.wanted().isNamespace();
        Optional<PointInTime> time = invocation.get(ClusterPast.AT);
        if (invocation.get(SNAPSHOT).isPresent()) {
            return sources.inSnapshot(invocation.get(SNAPSHOT).get(), time, invocation.get(REVISION), overwrite);
        }
        if (time.isPresent()) {
            return sources.atTime(time.get(), overwrite);
        }
        return invocation.get(REVISION).isPresent()
                ? sources.atRevision(invocation.get(REVISION).get(), overwrite)
                : sources.beforeDeletion(invocation.get(OVERWRITE));
    }

    private static WantedObject wanted(Values values) {
        requireOneSource(values);
        Optional<String> namespace = values.get(KubeCommands.NAMESPACE);
        if (values.get(OBJECT).isPresent()) {
            return KubeCommands.wanted(values.get(OBJECT).get(), values);
        }
        return namespace
                .filter(name -> !name.isEmpty() && !name.contains("/"))
                .map(WantedObject::namespace)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "kube restore requires a namespace or an object",
                        "run kube restore --namespace NAME, or kube restore secrets/NAME -n NAMESPACE"));
    }

    private static void requireOneSource(Values values) {
        if (values.given(REVISION) && values.given(ClusterPast.AT)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "--at and --rev cannot be used together", "specify only one of them");
        }
        if (values.get(REVISION).filter(revision -> revision < 1).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--rev must be 1 or more",
                    "to see the revisions of a key, run kv history KEY");
        }
    }
}
