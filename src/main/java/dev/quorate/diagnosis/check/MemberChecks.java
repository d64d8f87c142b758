package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Location;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks of the member list, and of how the members take part. */
public final class MemberChecks {

    private static final String ADVERTISE = "set advertise-client-urls to an address or name that clients can reach";

    /**
     * A member that is this many entries behind refuses requests ({@code maxGapBetweenApplyAndCommitIndex} in etcd's
     * server).
     */
    private static final long TOO_FAR_BEHIND = 5000;

    private MemberChecks() {}

    /** Finds a quorum that the next failure ends (alert {@code etcdInsufficientMembers}). */
    public static void quorumMargin(ExaminedCluster cluster, Findings findings) {
        Quorum votes = cluster.state().votes();
        String counted = votes.healthy() + " of " + votes.voters() + " voting members are healthy, and quorum is "
                + votes.needed();
        if (votes.present() && !cluster.state().partlyHidden() && votes.unhealthy() > 0 && votes.tolerance() == 0) {
            findings.warning("the cluster cannot tolerate another failure: " + counted, "recover");
        }
    }

    /** Finds endpoints that belong to another cluster. */
    public static void clusterId(ExaminedCluster cluster, Findings findings) {
        cluster.state().split().ifPresent(split -> findings.blocker(split, "recover"));
    }

    /**
     * Finds members that disagree on who the members are. Members upgraded from an old 3.5 release may bring back members that were
     * removed long ago (etcd-io/etcd issue 20967).
     */
    public static void memberList(ExaminedCluster cluster, Findings findings) {
        if (cluster.state().behindProxy()) {
            findings.note("a gRPC proxy hides the members", "to check the members, connect to their own endpoints");
            return;
        }
        Set<String> standard = names(cluster.state().listed());
        for (MemberReadings member : cluster.members()) {
            member.memberList()
                    .map(list -> names(list.members()))
                    .filter(own -> !own.equals(standard))
                    .ifPresent(own -> findings.blocker(
                            member.name(),
                            "this member has a different member list than the others: " + String.join(", ", own),
                            listRemedy(member.name(), own, cluster.state().listed())));
        }
        cluster.state().listed().forEach(entry -> comparePeerUrls(entry, cluster.members(), findings));
    }

    /** Each member connects to the URLs in its own list. An update goes through raft, so it corrects all lists. */
    static void comparePeerUrls(Member entry, List<MemberReadings> members, Findings findings) {
        Map<String, List<String>> holders = new TreeMap<>();
        for (MemberReadings member : members) {
            member.memberList().stream()
                    .flatMap(list -> list.members().stream())
                    .filter(each -> each.id() == entry.id())
                    .forEach(each -> holders.computeIfAbsent(
                                    String.join(",", new TreeSet<>(each.peerUrls())), _ -> new ArrayList<>())
                            .add(member.name()));
        }
        if (holders.size() > 1) {
            findings.blocker(
                    entry.name(),
                    holders.entrySet().stream()
                            .map(each -> each.getKey() + " on " + String.join(", ", each.getValue()))
                            .collect(Collectors.joining("; ", "its peer URL differs between the member lists: ", "")),
                    "run 'member update %s --peer-urls URL' with the right URL".formatted(entry.hexId()));
        }
    }

    /** etcd before 3.5.20 does not store every name (issue 19557), so a replacement could copy the same list again. */
    static String listRemedy(String member, Set<String> own, List<Member> listed) {
        boolean lacksName = listed.stream()
                .anyMatch(other -> other.started() && own.stream().anyMatch(name -> name.startsWith(other.hexId())));
        return "do not add or remove members until all lists agree; "
                + (lacksName
                        ? "restart the members one at a time (cluster restart), so that they announce their names again; "
                        : "")
                + "if the difference remains, run member replace " + member;
    }

    private static Set<String> names(List<Member> members) {
        return members.stream()
                .sorted(Comparator.comparing(Member::name).thenComparingLong(Member::id))
                .map(member ->
                        (member.started() ? member.name() : member.hexId()) + (member.learner() ? " (learner)" : ""))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Finds members that were added but have not joined. Their process may be running. */
    public static void unstartedMember(ExaminedCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            if (member.role() == Role.UNSTARTED) {
                findings.warning(
                        member.name(),
                        "the member was added at "
                                + String.join(",", member.member().peerUrls()) + ", but has not joined yet",
                        "recover");
            }
        }
    }

    /** Finds members that advertise 0.0.0.0 or localhost to clients. */
    public static void wildcardUrl(ExaminedCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            member.member().wildcardClientUrl().ifPresent(text -> findings.warning(member.name(), text, ADVERTISE));
            member.onlyLocalClientUrls().ifPresent(text -> findings.note(member.name(), text, ADVERTISE));
        }
    }

    /** Finds learners that were not promoted. */
    public static void learner(ExaminedCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            if (member.role() == Role.LEARNER
                    && member.member().learner()
                    && cluster.state().quorum()) {
                findings.warning(
                        member.name(),
                        "this member is a learner, so it does not vote",
                        "run member promote " + member.name());
            }
        }
    }

    /** Finds an even number of voting members. */
    public static void evenVoters(ExaminedCluster cluster, Findings findings) {
        int voters = cluster.state().votes().voters();
        if (cluster.state().quorum() && !cluster.state().behindProxy() && voters > 1 && voters % 2 == 0) {
            findings.note(
                    voters + " voting members tolerate no more failures than "
                            + (voters == 2 ? "one member does" : (voters - 1) + " members do"),
                    "add a member with cluster grow, or remove one with cluster shrink");
        }
    }

    /** Finds members whose own health checks fail. */
    public static void readiness(MemberReadings member, Findings findings) {
        member.readiness()
                .problem()
                .ifPresent(why ->
                        findings.warning(member.name(), "not ready: " + why, "run host logs --hosts " + member.name()));
    }

    /** Finds members that are far behind the leader. */
    public static void raftLag(ExaminedCluster cluster, Findings findings) {
        long newest = cluster.state().raftIndex().orElse(0);
        for (MemberReadings member : cluster.members()) {
            long applied = member.status().map(EndpointStatus::raftAppliedIndex).orElse(newest);
            if (newest - applied > TOO_FAR_BEHIND) {
                findings.warning(
                        member.name(),
                        "the member is " + (newest - applied) + " entries behind the leader",
                        "check the member's disk and network");
            }
        }
    }

    /** Finds changes that have begun and not ended. */
    public static void unfinishedOperation(ExaminedCluster cluster, Findings findings) {
        for (UnfinishedOperation operation : cluster.evidence().records().unfinishedChanges()) {
            findings.add(new Finding(operation.severity(), Location.NONE, operation.statement(), operation.remedy()));
        }
    }
}
