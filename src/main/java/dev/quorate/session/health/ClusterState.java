package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.failure.Failure;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a cluster, as one check found it.
 *
 * @param clusterId unsigned
 * @param members sorted by name; members that have never started come last
 * @param decides whether a read that needs a quorum succeeded; empty if none was tried
 * @param foreign the session's endpoints that answer for another cluster
 * @param heard the IDs of members that do not answer here, but send messages to one that does; see {@link PeerTraffic}
 * @param writesHang whether the leader was asked for a request through its log, and did not complete it; see {@link WriteProbe}
 * @param writesSlow whether other writes completed while that request timed out
 */
public record ClusterState(
        long clusterId,
        List<MemberState> members,
        Optional<Boolean> decides,
        List<Endpoint> foreign,
        Set<Long> heard,
        boolean writesHang,
        boolean writesSlow)
        implements ProbeResult {

    /**
     * How a member's status reports an alarm. It works without a quorum, while listing the alarms does not. The ID is left out
     * if it is 0, which means that members differ, but etcd does not know which of them is wrong.
     */
    private static final Pattern ALARM = Pattern.compile("(?:^|memberID:(\\d{1,20})\\s+)alarm:(NOSPACE|CORRUPT)");

    public ClusterState {
        members = List.copyOf(members);
        foreign = List.copyOf(foreign);
    }

    public ClusterState(long clusterId, List<MemberState> members, Optional<Boolean> decides) {
        this(clusterId, members, decides, List.of());
    }

    public ClusterState(long clusterId, List<MemberState> members, Optional<Boolean> decides, List<Endpoint> foreign) {
        this(clusterId, members, decides, foreign, Set.of(), false, false);
    }

    ClusterState hearing(Set<Long> ids) {
        return new ClusterState(clusterId, members, decides, foreign, ids, writesHang, writesSlow);
    }

    /** The same cluster after a write of its leader has succeeded, which proves the quorum. */
    ClusterState writingWith(List<MemberState> checked) {
        return new ClusterState(clusterId, checked, Optional.of(true), foreign, heard, writesHang, writesSlow);
    }

    public ClusterState withMembers(UnaryOperator<MemberState> change) {
        return new ClusterState(
                clusterId, members.stream().map(change).toList(), decides, foreign, heard, writesHang, writesSlow);
    }

    /** The same cluster with the votes of the member list, to compare it with a check that has not asked raft. */
    public ClusterState asListed() {
        return withMembers(member -> member.with(RaftRole.AS_LISTED));
    }

    ClusterState withHangingWrites(boolean slow) {
        return new ClusterState(clusterId, members, decides, foreign, heard, true, slow);
    }

    /** The member list. */
    public List<Member> listed() {
        return members.stream().map(MemberState::member).toList();
    }

    /** What the members that answered have reported. */
    public Stream<EndpointStatus> statuses() {
        return members.stream().flatMap(member -> member.status().stream());
    }

    /** The endpoints of the members that answered. */
    public List<Endpoint> answering() {
        return members.stream()
                .filter(member -> member.status().isPresent())
                .flatMap(member -> member.endpoint().stream())
                .toList();
    }

    /** The version that the cluster is being downgraded to. */
    public Optional<String> downgradeTarget() {
        return statuses()
                .flatMap(status -> status.storage().downgrade().stream())
                .filter(EndpointStatus.DowngradeInfo::enabled)
                .map(EndpointStatus.DowngradeInfo::target)
                .findFirst();
    }

    /** Says so if the endpoints belong to several clusters: clients then get different data, depending on the endpoint. */
    public Optional<String> split() {
        String others = foreign.stream().map(Endpoint::authority).collect(Collectors.joining(", "));
        return foreign.isEmpty()
                ? Optional.empty()
                : Optional.of(("the endpoints belong to different clusters: the members shown here form the cluster %x,"
                                + " but %s do not belong to it")
                        .formatted(clusterId, others));
    }

    /** Whether {@link #members} are gRPC proxies, each with the status of a member behind it. */
    public boolean behindProxy() {
        return members.stream().anyMatch(member -> member.role() == Role.PROXY);
    }

    /** Whether every member that is not healthy here may serve all the same. */
    public boolean partlyHidden() {
        return members.stream().anyMatch(this::hides)
                && members.stream().allMatch(member -> member.healthy() || hides(member));
    }

    /** Whether {@code member} does not answer here, and may serve all the same. Only a leader hears from all members. */
    public boolean hides(MemberState member) {
        if (member.role() != Role.UNREACHABLE || !quorum()) {
            return false;
        }
        if (heard.isEmpty()) {
            return !votes().present();
        }
        return heard.contains(member.member().id())
                || leader().filter(MemberState::healthy).isEmpty();
    }

    /** The votes as far as they can be seen from here. */
    public Quorum votes() {
        List<MemberState> voters = members.stream().filter(MemberState::votes).toList();
        int healthy = (int) voters.stream().filter(MemberState::healthy).count();
        return new Quorum(voters.size(), healthy);
    }

    @Override
    public Optional<Failure> refusal() {
        if (members.stream().anyMatch(member -> member.status().isPresent())) {
            return Optional.empty();
        }
        return ProbeResult.refusalAmong(members.stream().flatMap(member -> member.failure().stream()));
    }

    /** Whether the cluster has a quorum: enough healthy voters are seen, or a read that needs a quorum succeeded. */
    public boolean quorum() {
        return votes().present() || decides.orElse(false);
    }

    /** Whether every member answers and knows a leader. */
    public boolean allServe() {
        return members.stream().allMatch(MemberState::healthy);
    }

    /** Whether enough voters answer for a quorum, but too few of them know a leader. */
    public boolean electing() {
        long answering = members.stream()
                .filter(member -> member.votes() && member.status().isPresent())
                .count();
        return !votes().present() && answering >= votes().needed();
    }

    /** The leader, as it reports itself or, if it does not answer, as other members report it. */
    public Optional<MemberState> leader() {
        return members.stream()
                .filter(state -> state.role() == Role.LEADER)
                .max(Comparator.comparingLong(ClusterState::term))
                .or(this::leaderByHearsay);
    }

    /** The revision of the leader; empty if it does not answer. */
    public Optional<Long> leaderRevision() {
        return leader().flatMap(MemberState::status)
                .map(status -> status.header().revision());
    }

    private static long term(MemberState state) {
        return state.status().map(EndpointStatus::raftTerm).orElse(0L);
    }

    private Optional<MemberState> leaderByHearsay() {
        return statuses()
                .flatMap(status ->
                        members.stream().filter(state -> state.member().id() == status.leader()))
                .findFirst();
    }

    /** The highest raft index of any member, which the others are compared with. */
    public OptionalLong raftIndex() {
        return statuses().mapToLong(EndpointStatus::raftIndex).max();
    }

    /** The alarms that any member reports, each once, sorted by type and member. */
    public List<Alarm> alarms() {
        return statuses()
                .flatMap(status -> status.errors().stream())
                .flatMap(error -> ALARM.matcher(error).results())
                .flatMap(ClusterState::alarm)
                .distinct()
                .sorted(Comparator.comparing(Alarm::type).thenComparing(Alarm::memberId, Long::compareUnsigned))
                .toList();
    }

    /** The alarm that was found; none if its number is too large for a member's ID. */
    private static Stream<Alarm> alarm(MatchResult found) {
        try {
            String member = Objects.requireNonNullElse(found.group(1), "0");
            return Stream.of(new Alarm(Long.parseUnsignedLong(member), Alarm.Type.valueOf(found.group(2))));
        } catch (NumberFormatException e) {
            return Stream.empty();
        }
    }

    /** Whether there is such an alarm, even one of a former member: etcd refuses writes until it is disarmed. */
    public boolean raised(Alarm.Type type) {
        return alarms().stream().anyMatch(alarm -> alarm.type() == type);
    }

    /** The names of the members that answer, by the version they run. */
    public NavigableMap<EtcdVersion, List<String>> versions() {
        NavigableMap<EtcdVersion, List<String>> versions = new TreeMap<>();
        for (MemberState member : members) {
            member.status()
                    .flatMap(status -> EtcdVersion.parse(status.version()))
                    .ifPresent(version -> versions.computeIfAbsent(version, _ -> new ArrayList<>())
                            .add(member.name()));
        }
        return versions;
    }

    /** Alarms of one member. */
    public List<Alarm> alarmsOf(MemberState state) {
        return alarms().stream()
                .filter(alarm -> alarm.memberId() == state.member().id())
                .toList();
    }

    /**
     * Whether {@code member} is listed with the name and the client URLs of another, which was started with a copy of its data. Only the
     * aliases of a diagnosis show that. The copy may have no entry of its own.
     */
    public boolean isOverwritten(MemberState member) {
        Member entry = member.member();
        boolean onlyEntry = NodeSpec.isValidName(entry.name()) && !entry.sharesName(listed());
        return !member.name().equals(entry.name())
                && (onlyEntry
                        || members.stream()
                                .anyMatch(other ->
                                        other.name().equals(entry.name()) && entry.isAnnouncedLike(other.member())));
    }

    /** Whether the member list is known to be out of date. A member that it shows as unstarted may then be running. */
    public boolean hasStaleList() {
        return members.stream().anyMatch(MemberState::isMislisted);
    }
}
