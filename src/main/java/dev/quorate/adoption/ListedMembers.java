package dev.quorate.adoption;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * etcd's member list, as a cluster file can have it. etcd knows members by their IDs, and accepts names that are shared or empty and
 * URLs that lead nowhere. Each member gets a name of its own here, or is reported as left out.
 *
 * @param known other sources of names for the peer URLs, the best first
 * @param unconfirmed the entries that share a name, and whose own hosts are not known
 */
public record ListedMembers(List<Member> listed, List<Member> known, List<Member> unconfirmed) {

    public ListedMembers(List<Member> listed, List<Member> known) {
        this(listed, known, List.of());
    }

    /** The members that have joined and whose hosts are known, under their names for the cluster file. */
    public List<Member> usable() {
        Map<Long, String> names = new HashMap<>();
        List<Member> joined = listed.stream()
                .filter(member ->
                        member.joined() && Adopter.hostOf(member).isPresent() && !unconfirmed.contains(member))
                .toList();
        List<Member> byClaim = joined.stream()
                .sorted(Comparator.comparing(
                                (Member member) -> knownNames(member).noneMatch(member.name()::equals))
                        .thenComparing(member -> String.join(",", member.peerUrls())))
                .toList();
        for (Member member : byClaim) {
            String name = member.name().strip();
            if (NodeSpec.isValidName(name) && !(member.sharesName(listed) && names.containsValue(name))) {
                names.put(member.id(), name);
            }
        }
        for (Member member : byClaim) {
            names.putIfAbsent(
                    member.id(),
                    knownNames(member)
                            .filter(name -> NodeSpec.isValidName(name) && !names.containsValue(name))
                            .findFirst()
                            .orElse("member-" + member.hexId()));
        }
        return joined.stream()
                .map(member -> member.withName(Objects.requireNonNull(names.get(member.id()))))
                .toList();
    }

    private Stream<String> knownNames(Member member) {
        return known.stream()
                .filter(other -> !Collections.disjoint(other.peerUrls(), member.peerUrls()))
                .map(Member::name);
    }

    /** One sentence for each member that {@code spec} lacks, or has under another name. */
    List<String> remarks(ClusterSpec spec) {
        Map<Long, String> names = new HashMap<>();
        usable().forEach(member -> names.put(member.id(), member.name()));
        List<String> remarks = new ArrayList<>();
        for (Member member : listed) {
            String name = names.get(member.id());
            String which = "member %s (%s)".formatted(member.hexId(), String.join(",", member.peerUrls()));
            if (name == null
                    && spec.members().stream()
                            .noneMatch(each -> member.peerUrls().contains(new MemberUrls(spec).advertisePeers(each)))) {
                remarks.add("%s is not in the cluster file, because %s".formatted(which, whyOmitted(member)));
            } else if (name != null
                    && !name.equals(member.name().strip())
                    && spec.member(name).isPresent()) {
                remarks.add("%s is called %s in the cluster file, because its name \"%s\" %s"
                        .formatted(
                                which,
                                name,
                                member.name(),
                                member.sharesName(listed) ? "is also that of another member" : "cannot be used there"));
            }
        }
        return remarks;
    }

    private String whyOmitted(Member member) {
        if (unconfirmed.contains(member)) {
            return "it has the name of another member, and its host has not shown that it belongs to the cluster. If 'member list' shows it, remove or rename it";
        }
        String reason = member.joined() ? "none of its URLs has a host" : "it is listed as never started";
        return member.peerUrlFault().map("its peer URL is invalid: "::concat).orElse(reason)
                + (member.learner() ? ". It is a learner" : ". It still counts towards the quorum");
    }
}
