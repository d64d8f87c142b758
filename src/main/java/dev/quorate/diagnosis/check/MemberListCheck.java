package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds members that disagree on who the members are. */
final class MemberListCheck implements DoctorCheck {

    /**
     * Members upgraded from an old 3.5 release may bring back members that were removed long ago (etcd-io/etcd issue 20967).
     */
    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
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
                            remedy(member.name(), own, cluster.state().listed())));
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
    static String remedy(String member, Set<String> own, List<Member> listed) {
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
}
