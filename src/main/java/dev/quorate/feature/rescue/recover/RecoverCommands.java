package dev.quorate.feature.rescue.recover;

import dev.quorate.adoption.StatefulSetChoice;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.base.time.PointInTime;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.diagnosis.collect.AssessedCluster;
import dev.quorate.diagnosis.collect.Assessments;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.passphrase.SudoFlags;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code recover} and {@code recover collect}. */
record RecoverCommands(
        AssessedClusters clusters,
        Function<Values, Assessments> assessments,
        CommandSpec.Handler repairs,
        Function<Invocation, RepairTarget> targets,
        EvidenceArchive archive,
        Clock clock)
        implements CommandGroup {

    private static final Flag<Optional<Path>> TO = Flag.optional(
            "to",
            ValueType.of("file", Path::of).completing(CompletionKind.FILE),
            "the archive to write (default: in the current directory, named after the cluster and the time)");

    static final Flag<Optional<String>> SNAPSHOT = Flag.optional(
            "snapshot",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "if only the endpoints are known: print the commands that restore each member from this snapshot");

    static final Flag<Boolean> REPAIR =
            Flag.bool("repair", "also carry out the repair, step by step, and ask before each step");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("recover", "Diagnoses a broken cluster, and shows how to repair it")
                        .details("""
                    Queries all members, and checks processes, disks, clocks, certificates, configuration and data on all hosts. Then reports what is wrong, which command repairs it, what data that repair loses, and what the alternatives are. Without --repair, this command only diagnoses. On a StatefulSet, it may create a temporary pod to read the volume of a member that is not serving, and says so first.

                    It works without a quorum, and when members or hosts are lost. Without a cluster file it queries the endpoints or, with --hosts, uses only SSH. With --namespace, it finds a StatefulSet with kubectl, and reads the volumes from temporary pods. If only the endpoints are known, it prints the repair as numbered steps for you to follow. The exit status is 0 if the cluster is healthy.

                    With --repair, it adopts the cluster if the repair needs that, shows the plan of the first step, and asks. It then runs the step and checks again, until the cluster is healthy or the next step is manual. With --yes, it runs only steps that lose nothing and have no precondition.

                      recover
                      recover prod
                      recover --hosts 10.0.0.1,10.0.0.2 --ssh-user root
                      recover --hosts 10.0.0.1 --repair
                      recover --namespace milvus""")
                        .flags(SNAPSHOT, REPAIR)
                        .effect(Effect.DESTROYS, values -> values.get(REPAIR) ? Effect.DESTROYS : Effect.READS)
                        .onProtected(OnProtected.RUNS) // each command that it runs is checked
                        .changes(values -> values.get(REPAIR) ? clusters.target(values) : new ChangeTarget.InUse())
                        .runs(this::recover),
                command("recover collect", "Saves logs, configurations and status of a cluster in one file")
                        .details("""
                    Run this command before you repair anything, so that you can find the cause later. The archive (tar.gz) contains the diagnosis of recover and, for each host, the end of etcd's log, its configuration, its unit and a listing of the data directory. Of these, only what is known to be harmless is kept: names, addresses, paths, numbers, known options and the words of known messages. The rest is replaced with ***, so copy the original log too if you need it for yourself. The file evidence.json has everything that the diagnosis is based on, for a bug report; its format can change. Only you can read the file.

                      recover collect
                      recover collect prod --to /srv/cases/prod.tar.gz""")
                        .flags(TO)
                        .runs(this::collect));
    }

    private CommandSpec.Builder command(String words, String summary) {
        return CommandSpec.named(words, summary)
                .explainedBy(invocation ->
                        clusters.with(invocation, assessments.apply(invocation).collector()::of))
                .group("Recovery")
                .arguments(ClusterChoice.NAME)
                .flags(ClusterChoice.FILE, UnknownCluster.HOSTS, UnknownCluster.SSH_USER, UnknownCluster.UNIT)
                .flags(
                        StatefulSetChoice.NAMESPACE,
                        StatefulSetChoice.CONTEXT,
                        StatefulSetChoice.KUBECONFIG,
                        StatefulSetChoice.NAME,
                        StatefulSetChoice.HELPER_IMAGE)
                .flags(SudoFlags.FILE, SudoFlags.ENVIRONMENT);
    }

    private void recover(Invocation invocation) throws Exception {
        if (!invocation.get(REPAIR)) {
            assess(invocation);
        } else if (invocation.given(SNAPSHOT)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--snapshot prints manual steps, so it cannot be combined with --repair",
                    "omit --repair; to let Quorate restore an adopted cluster, run 'recover restore FILE'");
        } else {
            try (var _ = ReadScope.open()) {
                repairs.run(invocation);
            }
        }
    }

    private void assess(Invocation invocation) throws Exception {
        Assessment assessment = invocation.given(UnknownCluster.HOSTS)
                ? targets.apply(invocation).diagnose()
                : clusters.with(
                        invocation, cluster -> assessments.apply(invocation).of(cluster, invocation.get(SNAPSHOT)));
        boolean possible = !assessment.diagnosis().healthy()
                && !invocation.given(SNAPSHOT)
                && new NextStep(assessment.diagnosis().options()).exists();
        invocation.print(new AssessmentView(assessment, possible));
        if (!assessment.diagnosis().healthy()) {
            Hint hint = possible ? Hint.fix("to carry out the repair step by step, add --repair") : Hint.NONE;
            throw RepairLoop.notHealthy(invocation, assessment, hint);
        }
    }

    private void collect(Invocation invocation) throws Exception {
        Path file = clusters.with(invocation, cluster -> {
            Path target = invocation.get(TO).orElseGet(() -> named(cluster)).toAbsolutePath();
            EvidenceArchive.requireNew(target);
            archive.save(cluster, assessments.apply(invocation).of(cluster), target);
            return target;
        });
        invocation.print(new CollectedView(file));
    }

    private Path named(AssessedCluster cluster) {
        String name = cluster.name().replaceAll("[^A-Za-z0-9._-]", "-");
        return Path.of(name + "-" + PointInTime.inFileName(clock.instant()) + ".tar.gz");
    }
}
