package dev.quorate.feature.observe.doctor;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.collect.AssessmentSource;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.load.SyncTimes;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.finding.FailOnWarning;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Session;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.passphrase.SudoFlags;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The command {@code doctor}. */
public record DoctorCommands(SharedServices shared, AssessmentSource assessments) implements CommandGroup {

    private static final Flag<Boolean> NO_HOSTS = Flag.bool("no-hosts", "skip the checks that require SSH");

    private static final Flag<Boolean> MEASURE_DISK =
            Flag.bool("measure-disk", "measure fdatasync next to each WAL, for up to 5 s, in a temporary file");
    private static final Flag<Duration> PERIOD = Flag.value(
            "period", ValueTypes.DURATION, Duration.ofSeconds(3), "how long to observe the members' metrics");

    private static final Flag<List<String>> MUTE =
            Flag.list("mute", FindingIds.TYPE, "hide the findings with these IDs; they do not affect the exit status");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("doctor", "Checks the cluster for problems and suggests how to fix them")
                .arguments(ConsoleFlags.CLUSTER)
                .group("Health")
                .answeredByMembers()
                .writesMetrics()
                .details("""
                    Starts with the same diagnosis as recover, and repairs nothing.
                    The command checks quorum, member lists, data hashes, alarms, space, leases, certificates and known bugs of the etcd versions in use. It also applies etcd's Prometheus alert rules to the members' metrics. With a cluster file, it checks the hosts too: the connections between them, clocks, free disk space, differences from the cluster file, a leftover force-new-cluster setting, and the age of snapshots.

                    It tries a login, a read, a watch and the JSON gateway. If the cluster is slow, it reports who loads it.
                    Members measure their network latency only every 30 s. To detect a recent slowdown, specify a longer period.

                    The most serious findings are listed first. During an incident, standing warnings are listed only with --full or -w.
                    The exit status is 1 if there is a blocker, or if an important check has failed, such as the comparison of the data. It is 2 if no endpoint responds. Warnings, such as one member of three that is down, give 0 unless you add --fail-on-warning.
                    Each finding has an ID that you can pass to --mute. With -w prometheus, doctor writes metrics for the textfile collector of node_exporter, and its exit status is 0 regardless of the findings, unless you add --fail-on-warning.

                      doctor
                      doctor --period 30s
                      doctor --mute no-backup,known-bug
                      doctor -w prometheus""")
                .flags(PERIOD, NO_HOSTS, MEASURE_DISK, MUTE, FailOnWarning.FLAG, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .runs(this::examine));
    }

    private void examine(Invocation invocation) throws InterruptedException {
        requireHostsToMeasure(invocation);
        shared.connections().client(); // asks for the password, or fails if there is nothing to connect with
        Depth.Level level = invocation.get(NO_HOSTS) ? Depth.Level.MEMBERS : Depth.Level.EVERYTHING;
        Assessment diagnosed = assessments.diagnose(invocation, Depth.of(level, invocation.get(PERIOD), timeouts()));
        if (invocation.format() == OutputFormat.PROMETHEUS) {
            printMetrics(invocation, diagnosed);
            return;
        }
        noteUnfinished(invocation, diagnosed);
        requireAnswer(diagnosed);
        show(invocation, view(invocation, diagnosed), diagnosed);
    }

    private void printMetrics(Invocation invocation, Assessment diagnosed) throws InterruptedException {
        DoctorView view = view(invocation, diagnosed);
        invocation.print(view);
        if (invocation.get(FailOnWarning.FLAG)) {
            requireAnswer(diagnosed);
            conclude(invocation, view, diagnosed);
        }
    }

    /** The findings have the other operations, if there are findings at all. */
    private static void noteUnfinished(Invocation invocation, Assessment found) {
        boolean answers = new ExaminedCluster(found.evidence()).answers();
        found.evidence().records().unfinished().stream()
                .filter(operation -> !answers || operation.kind() == UnfinishedOperation.Kind.RECOVERY)
                .forEach(operation -> invocation.note(operation.note()));
    }

    private void requireAnswer(Assessment found) throws InterruptedException {
        if (new ExaminedCluster(found.evidence()).answers()) {
            return;
        }
        if (found.condition() == ClusterCondition.LOCKED_OUT) {
            ClusterProbe.require(shared.connections().client(), timeouts()); // fails with etcd's own words
        }
        String load = found.evidence().client().load().causes().stream()
                .map(cause -> "\n  " + cause.text())
                .collect(Collectors.joining());
        throw OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "no endpoint responded; " + found.condition().text() + load,
                new ConditionRows(found).steps());
    }

    private EtcdSettings.Timeouts timeouts() {
        return shared.sessions().current().etcd().timeouts();
    }

    private void show(Invocation invocation, DoctorView view, Assessment diagnosed) {
        if (invocation.showsReport()) {
            invocation.print(new DoctorScreen(clusterName(), diagnosed, view.report()).view(invocation.full()));
        } else {
            invocation.print(view);
            if (diagnosed.isEmpty()) {
                invocation.note("Note: " + Assessment.EMPTY + ".");
            }
            CheckSummary.of(view.report()).forEach(invocation::note);
        }
        conclude(invocation, view, diagnosed);
    }

    private static void conclude(Invocation invocation, DoctorView view, Assessment diagnosed) {
        view.findings().conclude(invocation);
        if (!invocation.get(MUTE).contains(ClusterCondition.UNVERIFIED.id())) {
            requireVerified(diagnosed);
        }
    }

    /** A member that does not serve has its own finding. Another warning must not hide that the others were not compared. */
    private static List<Observation> failedChecks(Assessment found) {
        List<String> serving = found.evidence().names(MemberCondition.SERVES);
        return found.diagnosis().unchecked().stream()
                .filter(Observation::preventsHealthy)
                .filter(each -> found.condition() == ClusterCondition.UNVERIFIED
                        || (each.subject() == Observation.Subject.DATA_HASHES
                                && serving.size() > 1
                                && serving.contains(each.member())))
                .toList();
    }

    private static void requireVerified(Assessment found) {
        List<Observation> failed = failedChecks(found);
        if (!failed.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    String.join("; ", Observation.notChecked(failed)),
                    "remove that obstacle, and run doctor again; to accept the gap, add --mute unverified");
        }
    }

    private void requireHostsToMeasure(Invocation invocation) {
        if (invocation.get(MEASURE_DISK)
                && (invocation.get(NO_HOSTS)
                        || shared.sessions()
                                .current()
                                .cluster()
                                .filter(shared.clusterChoice().files()::has)
                                .isEmpty())) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--measure-disk needs access to the hosts",
                    "omit --no-hosts; if the cluster has no cluster file, create one with cluster adopt");
        }
    }

    private DoctorView view(Invocation invocation, Assessment diagnosed) throws InterruptedException {
        // Last, so that its writes do not appear in the members' metrics.
        List<CheckOutcome> measured = invocation.get(MEASURE_DISK)
                ? List.of(DiskMeasurement.outcome(HostReply.fromAll(
                        shared.clusterHosts(),
                        shared.clusterChoice().current(),
                        layout -> SyncTimes.of(layout.node()))))
                : List.of();
        DoctorReport report =
                DoctorReport.of(diagnosed, measured, shared.clusterChoice().hints(), Set.copyOf(invocation.get(MUTE)));
        return new DoctorView(
                report, new DoctorMetrics(clusterName(), new ExaminedCluster(diagnosed.evidence()), report));
    }

    /** The name of the cluster in use or, if it has none, its endpoints. */
    private String clusterName() {
        Session session = shared.sessions().current();
        return session.cluster()
                .orElseGet(() -> session.etcd().endpoints().stream()
                        .map(Endpoint::authority)
                        .sorted()
                        .collect(Collectors.joining(",")));
    }
}
