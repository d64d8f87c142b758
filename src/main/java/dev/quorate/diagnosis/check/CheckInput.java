package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.result.Observation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A reading that checks depend on. Where it is missing, those checks are unknown and do not count as passed. */
public enum CheckInput {
    /** The list of members. */
    MEMBERS,
    STATUS,
    READINESS,
    METRICS,
    /** The metrics that etcd serves only with {@code --metrics=extensive}. */
    REQUEST_METRICS,
    QUOTA,
    OWN_MEMBER_LIST,
    SERVED_CERTIFICATE,
    HASHES,
    LEASES,
    V2_KEYS,
    /** The keys from which applications are recognized. */
    KEYS,
    /** The versions of Patroni's nodes, where they matter. */
    PATRONI_VERSIONS,
    LOGS,
    HOST,
    CLOCK,
    FREE_SPACE,
    DATA_FILES,
    HOST_FILES,
    SETTINGS,
    /** The attempts of each host to connect to the others. */
    PEERS,
    LOAD,
    PATHS,
    /** The snapshot schedules, which matter only if no recent backup is known without them. */
    SCHEDULES;

    private static final CheckGap ELSEWHERE =
            CheckGap.skipped("etcd serves its HTTP pages on another port than its client URL");

    public List<CheckGap> gaps(ExaminedCluster cluster) {
        boolean needsPages = this == READINESS || this == METRICS || this == REQUEST_METRICS || this == QUOTA;
        boolean elsewhere = needsPages
                && !cluster.members().isEmpty()
                && cluster.members().stream().anyMatch(MemberReadings::servesOnlyGrpc)
                && cluster.members().stream()
                        .allMatch(member ->
                                member.servesOnlyGrpc() || member.metrics().isPresent());
        List<CheckGap> gaps = missing(cluster);
        return elsewhere && (this == READINESS || !gaps.isEmpty()) ? List.of(ELSEWHERE) : gaps;
    }

    private List<CheckGap> missing(ExaminedCluster cluster) {
        return switch (this) {
            case MEMBERS ->
                members(cluster, _ -> true, "").stream()
                        .filter(gap -> gap.member().isEmpty())
                        .toList();
            case STATUS -> members(cluster, _ -> true, "");
            case READINESS -> readiness(cluster);
            case METRICS -> members(cluster, member -> member.metrics().isPresent(), "metrics cannot be read");
            case REQUEST_METRICS -> requestMetrics(cluster);
            case QUOTA -> members(cluster, member -> member.quota().isPresent(), "quota cannot be read");
            case OWN_MEMBER_LIST -> members(cluster, CheckInput::hasMemberList, "member list cannot be read");
            case SERVED_CERTIFICATE -> members(cluster, CheckInput::hasCertificate, "certificate cannot be read");
            case HASHES -> hashes(cluster);
            case LEASES ->
                cluster.store().leases().isPresent()
                        ? List.of()
                        : List.of(CheckGap.unknown("", "the leases cannot be listed"));
            case V2_KEYS -> v2Keys(cluster);
            case KEYS -> keys(cluster);
            case PATRONI_VERSIONS -> PatroniVersionCheck.gaps(cluster);
            case LOGS -> logs(cluster);
            case DATA_FILES ->
                hosts(cluster, host -> host.strayFiles().failure().isEmpty(), "data directory cannot be listed");
            case HOST -> hosts(cluster, _ -> true, "");
            case CLOCK -> hosts(cluster, _ -> true, "clock cannot be read");
            case FREE_SPACE -> hosts(cluster, HostEvidence::knowsFree, "free disk space cannot be read");
            case HOST_FILES -> hostFiles(cluster);
            case SETTINGS -> settings(cluster);
            case PEERS -> peers(cluster);
            case LOAD -> requests(cluster, cluster.evidence().client().load().unchecked().stream());
            case PATHS ->
                requests(
                        cluster,
                        cluster.evidence().client().load().paths().stream().map(PathTrial::observation));
            case SCHEDULES -> BackupChecks.hasRecentBackup(cluster) ? List.of() : HOST.gaps(cluster);
        };
    }

    private static List<CheckGap> members(ExaminedCluster cluster, Predicate<MemberReadings> has, String otherwise) {
        if (!cluster.answers()) {
            return List.of(CheckGap.unknown("", "no member reported its status"));
        }
        if (cluster.state().behindProxy()) {
            return List.of(CheckGap.unknown("", "a gRPC proxy hides the members"));
        }
        return cluster.members().stream()
                .filter(member -> member.status().isEmpty() || !has.test(member))
                .map(member ->
                        CheckGap.unknown(member.name(), member.status().isEmpty() ? "not responding" : otherwise))
                .toList();
    }

    private static List<CheckGap> hosts(ExaminedCluster cluster, Predicate<HostEvidence> has, String otherwise) {
        if (cluster.hosts().files().isEmpty()) {
            return List.of(CheckGap.skipped("host checks require a cluster file, and are disabled by --no-hosts"));
        }
        return cluster.hosts().files().stream()
                .filter(reply -> reply.value().isEmpty()
                        || Optional.ofNullable(cluster.machines().get(reply.member()))
                                .filter(has)
                                .isEmpty())
                .map(reply -> reply.spared()
                        ? new CheckGap(
                                reply.member(), reply.failure().orElseThrow().what(), true)
                        : CheckGap.unknown(
                                reply.member(), reply.value().isEmpty() ? "host cannot be inspected" : otherwise))
                .toList();
    }

    private static List<CheckGap> requests(ExaminedCluster cluster, Stream<Observation> observations) {
        return cluster.evidence().client().load().equals(LoadEvidence.NONE)
                ? List.of(CheckGap.skipped("requests are tried only if there is a quorum"))
                : unchecked(observations);
    }

    private static List<CheckGap> unchecked(Stream<Observation> observations) {
        return observations
                .filter(each -> !each.known())
                .map(each -> new CheckGap(
                        each.member(),
                        each.subject().text() + ": " + each.reason(),
                        each.answer() == Observation.Answer.SKIPPED))
                .distinct()
                .toList();
    }

    private static List<CheckGap> v2Keys(ExaminedCluster cluster) {
        return cluster.store()
                .v2Keys()
                .failure()
                .map(failure -> List.of(
                        failure.refusal() == Refusal.ONLY_GRPC ? ELSEWHERE : CheckGap.unknown("", failure.what())))
                .orElseGet(() -> MEMBERS.gaps(cluster));
    }

    private static List<CheckGap> peers(ExaminedCluster cluster) {
        return HOST.gaps(cluster).isEmpty()
                ? unchecked(cluster
                        .evidence()
                        .site()
                        .peers()
                        .observations(cluster.evidence().answering())
                        .stream())
                : HOST.gaps(cluster);
    }

    private static List<CheckGap> keys(ExaminedCluster cluster) {
        if (!cluster.answers()) {
            return MEMBERS.gaps(cluster);
        }
        return cluster.store().applications().failure().isPresent()
                ? List.of(CheckGap.unknown("", "the keys cannot be read"))
                : List.of();
    }

    private static List<CheckGap> logs(ExaminedCluster cluster) {
        if (cluster.hosts().refusals().isEmpty()) {
            return HOST.gaps(cluster);
        }
        return cluster.hosts().refusals().stream()
                .filter(reply -> reply.value().isEmpty())
                .map(reply -> CheckGap.unknown(
                        reply.member(),
                        !cluster.hosts().answers().containsKey(reply.member())
                                ? "host cannot be inspected"
                                : "log cannot be read"))
                .toList();
    }

    private static List<CheckGap> hostFiles(ExaminedCluster cluster) {
        Stream<CheckGap> uncompared = cluster.hosts().differences().entrySet().stream()
                .flatMap(each -> each.getValue().stream()
                        .filter(fact -> fact.is(HostFact.Kind.DRIFT_UNKNOWN))
                        .map(fact -> CheckGap.unknown(each.getKey(), fact.what())));
        return Stream.concat(HOST.gaps(cluster).stream(), uncompared).toList();
    }

    private static List<CheckGap> settings(ExaminedCluster cluster) {
        return Stream.concat(
                        HOST.gaps(cluster).stream(),
                        cluster.evidence().settings().members().stream()
                                .filter(member -> !member.problem().isEmpty())
                                .map(member -> CheckGap.unknown(member.member(), member.problem())))
                .toList();
    }

    private static List<CheckGap> readiness(ExaminedCluster cluster) {
        List<CheckGap> gaps = members(
                cluster, member -> member.readiness().state() != Readiness.State.UNKNOWN, "/readyz cannot be read");
        boolean offered = cluster.members().stream()
                .noneMatch(member -> member.readiness().equals(Readiness.NOT_OFFERED));
        return gaps.isEmpty() && !offered
                ? List.of(CheckGap.skipped("etcd does not offer /readyz, as in old releases or with enable-v2"))
                : gaps;
    }

    private static List<CheckGap> requestMetrics(ExaminedCluster cluster) {
        List<CheckGap> gaps = METRICS.gaps(cluster);
        return gaps.isEmpty() && !cluster.members().stream().allMatch(MetricChecks::isMeasured)
                ? List.of(CheckGap.skipped("etcd is not running with --metrics=extensive"))
                : gaps;
    }

    private static List<CheckGap> hashes(ExaminedCluster cluster) {
        if (!cluster.answers()) {
            return MEMBERS.gaps(cluster);
        }
        List<CheckGap> gaps = cluster.evidence().client().serving().hashes().uncompared().stream()
                .map(member -> CheckGap.unknown(member.name(), member.why()))
                .toList();
        return gaps.isEmpty() && cluster.members().size() == 1
                ? List.of(CheckGap.skipped("the cluster has only one member"))
                : gaps;
    }

    /** A learner refuses to list the members. */
    private static boolean hasMemberList(MemberReadings member) {
        return member.memberList().isPresent() || !member.state().votes();
    }

    private static boolean hasCertificate(MemberReadings member) {
        return member.certificate().isPresent()
                || member.state().endpoint().filter(Endpoint::secure).isEmpty();
    }
}
