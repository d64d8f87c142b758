package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.membership.OverwrittenName;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A difference between a cluster file and its running cluster that new configurations and restarts cannot resolve.
 *
 * @param remedy what the operator can do instead
 */
record MemberConflict(String what, String remedy) {

    /** The first version whose clusters can be downgraded to the previous minor version. */
    private static final EtcdVersion FIRST_TO_GO_BACK = new EtcdVersion(3, 6, 0);

    private static final String TO_KEEP =
            ". To keep a peer URL that was changed on the member's host, run 'cluster up --update-file' instead";

    static List<MemberConflict> between(Collection<JoiningMember> expected, ClusterState state, Set<String> moving) {
        List<Member> members = state.listed();
        Optional<EtcdVersion> oldest = oldest(state);
        boolean found = expected.stream().anyMatch(member -> servedAsWanted(member, members));
        boolean placed = expected.stream()
                .anyMatch(
                        member -> member.among(members).filter(member::isWhere).isPresent());
        List<MemberConflict> conflicts = new ArrayList<>();
        for (JoiningMember member : expected) {
            Optional<Member> known = member.among(members);
            Optional<MemberConflict> unclear = unclearName(member, members);
            if (unclear.isPresent()) {
                conflicts.add(unclear.get());
            } else if (known.isEmpty()) {
                renamed(member, members).or(() -> removed(member)).ifPresent(conflicts::add);
            } else if (!moving.contains(member.name())) {
                moved(member, known.get(), placed).ifPresent(conflicts::add);
                if (!found) {
                    servedElsewhere(member, known.get()).ifPresent(conflicts::add);
                }
            }
            oldest.flatMap(version -> stride(version, member)).ifPresent(conflicts::add);
        }
        return conflicts;
    }

    /** Steps find a member by its name, so they could remove another one, or count another one's vote. */
    static Optional<MemberConflict> unclearName(JoiningMember member, List<Member> members) {
        return members.stream()
                .flatMap(entry -> overwritten(member, entry, members).stream())
                .findFirst()
                .or(() -> unusableName(member, members));
    }

    /**
     * An {@link OverwrittenName} concerns {@code member} if the name is its own, or if the ID is its own and the name is listed twice.
     */
    private static Optional<MemberConflict> overwritten(JoiningMember member, Member entry, List<Member> members) {
        boolean twice = members.stream().anyMatch(other -> entry.isAnnouncedLike(other) && isAsIntended(member, other));
        boolean concerned = twice
                ? member.is(entry) || member.isWhere(entry)
                : member.name().equals(entry.name()) && !member.isWhere(entry) && !entry.sharesName(members);
        return member.intendedName(entry)
                .filter(original -> concerned
                        && members.stream().noneMatch(other -> other.name().equals(original)))
                .map(original -> new OverwrittenName(original, entry.name()))
                .map(name -> new MemberConflict(name.text(), name.remedy()));
    }

    private static boolean isAsIntended(JoiningMember member, Member entry) {
        return member.intendedName(entry).filter(entry.name()::equals).isPresent();
    }

    private static Optional<MemberConflict> unusableName(JoiningMember member, List<Member> members) {
        return members.stream()
                .filter(entry -> entry.joined() && (entry.sharesName(members) || !NodeSpec.isValidName(entry.name())))
                .filter(entry -> member.is(entry) || member.isWhere(entry))
                .findFirst()
                .map(
                        entry -> new MemberConflict(
                                "the member list has the name \"%s\" for %s, so Quorate cannot find the member by its name"
                                        .formatted(
                                                entry.name(),
                                                members.stream()
                                                        .filter(other -> other.joined()
                                                                && other.name().equals(entry.name()))
                                                        .map(other -> "%s (%s)"
                                                                .formatted(
                                                                        other.hexId(),
                                                                        String.join(",", other.peerUrls())))
                                                        .collect(Collectors.joining(" and "))),
                                "give each member its own name, as in the cluster file, and restart it while all other members serve; if such a member cannot start, remove it with 'member remove ID'"));
    }

    /** A member that has the address of one with another name. It would be added although the other one still runs there. */
    static Optional<MemberConflict> renamed(JoiningMember member, List<Member> members) {
        return member.otherAtItsAddress(members)
                .map(other -> new MemberConflict(
                        "%s has the address of %s, a member that is not in the cluster file"
                                .formatted(member.name(), other.name()),
                        ("change the name back to %s and run 'cluster up'; to rename the member after that, change"
                                        + " only its name and run 'cluster up'")
                                .formatted(other.name())));
    }

    /** A new name at the address of a member that was removed by hand. There is nothing to rename. */
    private static Optional<MemberConflict> removed(JoiningMember member) {
        return Optional.of(member.node().formerName())
                .filter(former -> !former.equals(member.name()))
                .map(former -> new MemberConflict(
                        "%s has the address of %s, which was removed from the cluster".formatted(member.name(), former),
                        "make it join the cluster without the old data: member replace " + member.name()));
    }

    StepState.Blocked blocked() {
        return new StepState.Blocked(what, remedy);
    }

    /**
     * A member with other peer URLs than the cluster knows. The other members would still look for it at the old ones, and
     * two members that moved would no longer find each other.
     *
     * @param placed whether some member has the peer URLs of the file: then a member that differs only in its port was
     *     changed by hand
     */
    private static Optional<MemberConflict> moved(JoiningMember member, Member known, boolean placed) {
        if (!known.started() || member.isWhere(known)) {
            return Optional.empty();
        }
        String wanted = String.join(",", member.peerUrls());
        String what = "the cluster has %s registered at %s, but the cluster file specifies %s"
                .formatted(member.name(), String.join(",", known.peerUrls()), wanted);
        if (placed && sameHosts(known.peerUrls(), member.peerUrls())) {
            return Optional.of(new MemberConflict(
                    what,
                    "run 'member update %s --peer-urls=%s', then 'cluster up'".formatted(member.name(), wanted)
                            + TO_KEEP));
        }
        return Optional.of(new MemberConflict(
                what,
                ("undo the change in the cluster file; to move the member to another host, run 'cluster"
                                        + " migrate %s=ADDRESS'")
                                .formatted(member.name())
                        + TO_KEEP));
    }

    private static boolean sameHosts(List<String> urls, List<String> others) {
        return hosts(urls).equals(hosts(others));
    }

    private static Set<String> hosts(List<String> urls) {
        return urls.stream()
                .map(Endpoint::new)
                .filter(url -> url.fault().isEmpty())
                .map(Endpoint::host)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Whether a member serves clients on the port of the file, which is the same for all members. If one does, the ports of
     * the others were changed by hand, and they are found by the URLs they advertise until they are restarted.
     */
    private static boolean servedAsWanted(JoiningMember member, List<Member> members) {
        return member.among(members)
                .filter(known -> ports(known.clientUrls()).equals(wantedPorts(member)))
                .isPresent();
    }

    private static Set<Integer> wantedPorts(JoiningMember member) {
        return ports(member.node().settings().list(Setting.ADVERTISE_CLIENT_URLS));
    }

    /** A client port that differs from the file. Restarted members would not be found, and a restart waits until they are. */
    private static Optional<MemberConflict> servedElsewhere(JoiningMember member, Member known) {
        Set<Integer> served = ports(known.clientUrls());
        Set<Integer> wanted = wantedPorts(member);
        if (served.isEmpty() || wanted.isEmpty() || served.equals(wanted)) {
            return Optional.empty();
        }
        return Optional.of(new MemberConflict(
                "%s serves clients on port %s, but the cluster file specifies %s"
                        .formatted(member.name(), text(served), text(wanted)),
                "change the port back and run 'cluster up', then change it again while the hosts of all"
                        + " members are reachable"));
    }

    private static Set<Integer> ports(List<String> urls) {
        return urls.stream()
                .filter(url -> url.matches("https?://.*:\\d{1,5}"))
                .map(Endpoint::new)
                .filter(url -> url.fault().isEmpty())
                .map(Endpoint::port)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String text(Set<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(" and "));
    }

    /**
     * The oldest version among the voters, which determines the cluster version; empty unless every voter reports its
     * version.
     */
    private static Optional<EtcdVersion> oldest(ClusterState state) {
        List<MemberState> voters =
                state.members().stream().filter(MemberState::votes).toList();
        List<EtcdVersion> versions = voters.stream()
                .flatMap(voter -> voter.status().map(EndpointStatus::version).flatMap(EtcdVersion::parse).stream())
                .toList();
        return versions.size() == voters.size() ? versions.stream().min(EtcdVersion::compareTo) : Optional.empty();
    }

    /**
     * A version too far from the cluster's. etcd refuses to join a cluster that is a minor version newer, or to use data that
     * is two minor versions older (etcd's upgrade guides).
     */
    private static Optional<MemberConflict> stride(EtcdVersion oldest, JoiningMember member) {
        EtcdVersion wanted = member.node().version();
        int steps = wanted.major() == oldest.major() ? wanted.minor() - oldest.minor() : 0;
        String what = "the members run etcd %s, but the cluster file specifies %s".formatted(oldest, wanted);
        if (steps > 1) {
            return Optional.of(new MemberConflict(
                    what, "restore the old version in the cluster file, then run cluster upgrade " + wanted));
        }
        boolean back = steps < 0 && !(steps == -1 && oldest.atLeast(FIRST_TO_GO_BACK));
        return back
                ? Optional.of(new MemberConflict(
                        what,
                        ("set the newer version in the cluster file, because etcd %d.%d cannot run in a cluster of"
                                        + " version %d.%d")
                                .formatted(wanted.major(), wanted.minor(), oldest.major(), oldest.minor())))
                : Optional.empty();
    }
}
