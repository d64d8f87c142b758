package dev.quorate.feature.rescue.recover;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditFile;
import dev.quorate.session.audit.AuditFlags;
import dev.quorate.session.audit.AuditQuery;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** {@code recover timeline}. */
public record TimelineCommands(
        StateDirectory stateDirectory, Sessions sessions, SharedTimeline others, CommandParser parser, Clock clock)
        implements CommandGroup {

    private static final Argument<Optional<String>> ONE_CLUSTER =
            Argument.optional("name", AuditFlags.CLUSTER, "the cluster (default: the current cluster)");
    private static final Flag<Duration> PERIOD =
            Flag.value("since", ValueTypes.DURATION, Duration.ofDays(1), "how far back to go, such as 2h or 7d");

    /** Keeps the memory of a timeline bounded. */
    private static final int MAX_TIMELINE_LENGTH = 20_000;

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("recover timeline", "Writes the timeline of an incident as Markdown")
                .group("Recovery")
                .details("""
                        Reads the audit log, and lists the findings of recover and each command that changed the cluster, with steps, times and results. It adds the changes from other machines that the hosts have on record. No connection to etcd is required.
                          recover timeline
                          recover timeline prod --since 3h > incident.md""")
                .arguments(ONE_CLUSTER)
                .flags(PERIOD, AuditFlags.ALL, AuditFlags.FILE)
                .runs(this::timeline));
    }

    private void timeline(Invocation invocation) throws InterruptedException {
        String cluster = invocation.get(ONE_CLUSTER).orElseGet(this::clusterInUse);
        Instant since = clock.instant().minus(invocation.get(PERIOD));
        AuditQuery.Detail detail = AuditFlags.detail(invocation, AuditQuery.Detail.STEPS);
        AuditQuery query = new AuditQuery(Optional.of(cluster), since, detail, MAX_TIMELINE_LENGTH);
        List<AuditEntry> entries = entries(invocation, query, cluster, since);
        if (entries.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "nothing was recorded for %s in the last %s"
                            .formatted(cluster, DurationText.text(invocation.get(PERIOD))),
                    "go further back with --since, or list the entries of all clusters with: audit show");
        }
        invocation.print(new TimelineView(cluster, entries));
    }

    private List<AuditEntry> entries(Invocation invocation, AuditQuery query, String cluster, Instant since)
            throws InterruptedException {
        List<AuditEntry> own = query.on(file(invocation), parser, invocation::note);
        return invocation.given(AuditFlags.FILE) ? own : others.addTo(own, cluster, since, invocation::note);
    }

    private String clusterInUse() {
        return new ClusterChoice(stateDirectory, sessions)
                .fileInUse()
                .map(ClusterFiles::nameOf)
                .orElseGet(() -> sessions.current().shownName());
    }

    private AuditFile file(Invocation invocation) {
        return new AuditFile(invocation.get(AuditFlags.FILE).orElseGet(stateDirectory::audit));
    }
}
