package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks of the members' metrics. */
public final class MetricChecks {

    private static final LatencyLimits FSYNC = new LatencyLimits("etcd_disk_wal_fsync_duration_seconds", 0.010, 0.5, 1);

    private static final LatencyLimits COMMIT =
            new LatencyLimits("etcd_disk_backend_commit_duration_seconds", 0.025, 0.25, LatencyLimits.NEVER);

    private static final LatencyLimits ROUND_TRIP = new LatencyLimits(
            "etcd_network_peer_round_trip_time_seconds", LatencyLimits.NEVER, 0.15, LatencyLimits.NEVER);

    private static final LatencyLimits REQUEST =
            new LatencyLimits("grpc_server_handling_seconds", LatencyLimits.NEVER, LatencyLimits.NEVER, 0.15);

    /** They read the whole database. */
    private static final Set<String> ALWAYS_SLOW = Set.of("Defragment", "HashKV");

    private static final Set<String> FAILURES = Set.of(
            "Unknown",
            "FailedPrecondition",
            "ResourceExhausted",
            "Internal",
            "Unavailable",
            "DataLoss",
            "DeadlineExceeded");

    /** Minimum number of calls for a meaningful failure rate. */
    private static final double ENOUGH_CALLS = 20;

    private static final String LEADER_COUNTER = "etcd_server_leader_changes_seen_total";
    private static final double LEADER_CHANGES = 4;

    private static final Duration LEADER_CHANGES_WITHIN = Duration.ofMinutes(15);

    private static final String AUTH_REVISION = "etcd_debugging_auth_revision";

    private static final double OPEN_FILES = 0.8;

    private MetricChecks() {}

    /** Reports members for which the checks that need metrics could not run. */
    public static void missingMetrics(MemberReadings member, Findings findings) {
        if (member.status().isPresent() && member.metrics().isEmpty()) {
            findings.note(
                    member.name(),
                    "the metrics cannot be read, so latencies and error rates were not checked",
                    member.servesOnlyGrpc()
                            ? "its client port serves only gRPC; adopt the cluster, and set listen-metrics-urls to an address that this machine can reach"
                            : "increase --command-timeout, and check that /metrics is available at the member's client URL");
        }
    }

    /** Finds disks that are slow to sync the write-ahead log (both alerts {@code etcdHighFsyncDurations}). */
    public static void fsync(MemberReadings member, Findings findings) {
        FSYNC.exceeded(member, _ -> true)
                .ifPresent(
                        slow -> findings.add(
                                slow.finding(
                                        "slow disk: WAL fsync takes up to " + slow.time()
                                                + " (it should stay below 10 ms)",
                                        "give etcd a dedicated SSD, and check what else writes to the disk; first rule out a lack of CPU on the host, which looks the same")));
    }

    /** Finds disks that are slow to commit the database (alert {@code etcdHighCommitDurations}). */
    public static void commit(MemberReadings member, Findings findings) {
        COMMIT.exceeded(member, _ -> true)
                .ifPresent(
                        slow -> findings.add(
                                slow.finding(
                                        "slow disk: a database commit takes up to " + slow.time()
                                                + " (it should stay below 25 ms)",
                                        "give etcd a dedicated SSD, and check what else writes to the disk; first rule out a lack of CPU on the host, which looks the same")));
    }

    /** Finds slow connections between members (alert {@code etcdMemberCommunicationSlow}). */
    public static void peerLatency(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            for (MemberState peer : cluster.state().members()) {
                ROUND_TRIP
                        .exceeded(
                                member,
                                sample ->
                                        sample.label("To").equals(peer.member().hexId()))
                        .ifPresent(
                                slow -> findings.add(
                                        slow.finding(
                                                "slow network: a round trip to " + peer.name() + " takes up to "
                                                        + slow.time(),
                                                "check the network between the hosts; if they are far apart, increase heartbeat-interval")));
            }
        }
    }

    /** Finds slow calls, if members run with {@code --metrics=extensive} (alert {@code etcdGRPCRequestsSlow}). */
    public static void slowRequests(MemberReadings member, Findings findings) {
        for (String method : methods(member)) {
            REQUEST.exceeded(
                            member,
                            sample -> sample.label("grpc_type").equals("unary")
                                    && sample.label("grpc_method").equals(method))
                    .ifPresent(slow -> findings.add(slow.finding(
                            method + " requests take up to " + slow.time(),
                            "request less data at a time, and check the member's disk and CPU")));
        }
    }

    static boolean isMeasured(MemberReadings member) {
        return !methods(member).isEmpty();
    }

    private static List<String> methods(MemberReadings member) {
        return member.metrics().stream()
                .flatMap(period -> period.after().labels(REQUEST.histogram() + "_bucket", "grpc_method").stream())
                .filter(method -> !ALWAYS_SLOW.contains(method))
                .toList();
    }

    /** Finds writes that fail in raft (alert {@code etcdHighNumberOfFailedProposals}). */
    public static void failedProposals(MemberReadings member, Findings findings) {
        double perSecond = member.metrics()
                .map(period -> period.risePerSecond("etcd_server_proposals_failed_total", sample -> true))
                .orElse(0.0);
        if (perSecond > 5) {
            findings.warning(
                    member.name(),
                    Math.round(perSecond) + " write proposals per second are failing",
                    "the member has probably lost its leader or quorum for a while; run status");
        }
    }

    /** Finds calls that fail (both alerts {@code etcdHighNumberOfFailedGRPCRequests}). */
    public static void failedRequests(MemberReadings member, Findings findings) {
        member.metrics().ifPresent(period -> failedMethods(member.name(), period, findings));
    }

    private static void failedMethods(String member, MetricsPeriod period, Findings findings) {
        for (String method : period.after().labels("grpc_server_handled_total", "grpc_method")) {
            double all = handled(period, method, Set.of());
            double share = all < ENOUGH_CALLS ? 0 : handled(period, method, FAILURES) / all;
            String message = Math.round(share * 100) + "% of the " + method + " requests are failing";
            String remedy = "to find the cause, run host logs --hosts " + member;
            if (share > 0.05) {
                findings.blocker(member, message, remedy);
            } else if (share > 0.01) {
                findings.warning(member, message, remedy);
            }
        }
    }

    /** @param codes gRPC status codes of the calls to count; empty for all */
    private static double handled(MetricsPeriod period, String method, Set<String> codes) {
        return period.rise(
                "grpc_server_handled_total",
                sample -> sample.label("grpc_method").equals(method)
                        && (codes.isEmpty() || codes.contains(sample.label("grpc_code"))));
    }

    /**
     * Finds members that cannot send to a running member (alert {@code etcdMembersDown}). Ignores members that do not respond, since
     * another check reports them.
     */
    public static void peerSend(ExaminedCluster cluster, Findings findings) {
        Set<String> answering = cluster.state().members().stream()
                .filter(MemberState::healthy)
                .map(member -> member.member().hexId())
                .collect(Collectors.toSet());
        for (MemberReadings member : cluster.members()) {
            double perSecond = member.metrics()
                    .map(period -> period.risePerSecond(
                            "etcd_network_peer_sent_failures_total", sample -> answering.contains(sample.label("To"))))
                    .orElse(0.0);
            if (perSecond > 0.01) {
                findings.warning(
                        member.name(),
                        "the member cannot send messages to another member",
                        "check the peer port and the peer certificates: host logs --hosts " + member.name());
            }
        }
    }

    /** Finds frequent elections (alert {@code etcdHighNumberOfLeaderChanges}). */
    public static void leaderChanges(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            double changes = member.metrics()
                    .map(period ->
                            countedChanges(period, member.uptime(cluster.time()).orElse(Duration.ZERO)))
                    .orElse(0.0);
            if (changes >= LEADER_CHANGES) {
                findings.warning(
                        member.name(),
                        String.format(
                                Locale.ROOT,
                                "the leader changed about %.0f times in %d minutes",
                                changes,
                                LEADER_CHANGES_WITHIN.toMinutes()),
                        "check the other findings for a slow disk or network, and the hosts for a lack of CPU time; if there is none, increase election-timeout");
            }
        }
    }

    /** The number of leader changes in 15 minutes: the average since the member started, or those just seen. */
    private static double countedChanges(MetricsPeriod period, Duration uptime) {
        double changes = period.after().value(LEADER_COUNTER).orElse(0.0);
        long quarter = LEADER_CHANGES_WITHIN.toSeconds();
        return Math.max(
                changes * quarter / Math.max(uptime.toSeconds(), quarter), period.rise(LEADER_COUNTER, _ -> true));
    }

    /** Finds members whose users and roles may differ. The hash of the data covers only the keys. */
    public static void authRevision(ExaminedCluster cluster, Findings findings) {
        Map<String, MetricsPeriod> members = new TreeMap<>();
        cluster.members().stream()
                .filter(member -> member.state().healthy())
                .forEach(member -> member.metrics().ifPresent(period -> members.put(member.name(), period)));
        authDifference(members)
                .ifPresent(text -> findings.warning(
                        "the revision of users and roles differs between the members (" + text
                                + "), so one may refuse writes that the others apply",
                        "save a snapshot, then run member replace for the member that differs"));
    }

    /** Empty while users or roles are being changed. */
    static Optional<String> authDifference(Map<String, MetricsPeriod> members) {
        Map<String, Long> revisions = new TreeMap<>();
        members.forEach((name, period) ->
                period.after().value(AUTH_REVISION).ifPresent(value -> revisions.put(name, value.longValue())));
        boolean steady = members.values().stream()
                .allMatch(period -> period.before()
                        .value(AUTH_REVISION)
                        .equals(period.after().value(AUTH_REVISION)));
        return steady && Set.copyOf(revisions.values()).size() > 1
                ? Optional.of(revisions.entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue())
                        .collect(Collectors.joining(", ")))
                : Optional.empty();
    }

    /** Finds members that are close to their limit of open files. */
    public static void openFiles(MemberReadings member, Findings findings) {
        member.metrics().ifPresent(period -> {
            double open = period.after().value("process_open_fds").orElse(0.0);
            double max = period.after().value("process_max_fds").orElse(Double.MAX_VALUE);
            if (open > OPEN_FILES * max) {
                findings.warning(
                        member.name(),
                        String.format(Locale.ROOT, "the member has %.0f open files, and its limit is %.0f", open, max),
                        "increase LimitNOFILE in the systemd unit, or find the clients that never disconnect");
            }
        });
    }

    /** Finds who or what loads the members. */
    public static void load(ExaminedCluster cluster, Findings findings) {
        LoadEvidence load = cluster.evidence().client().load();
        load.findings()
                .forEach(found -> findings.add(
                        load.isUrgent(found) ? Severity.WARNING : Severity.NOTE,
                        found.member(),
                        found.text(),
                        found.remedy()));
        if (!load.activity().isEmpty()) {
            findings.note(
                    load.activity().stream().map(Cause::text).collect(Collectors.joining("; ")),
                    "to follow the load, run top");
        }
    }
}
