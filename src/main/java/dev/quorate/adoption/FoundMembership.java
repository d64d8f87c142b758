package dev.quorate.adoption;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adoption.HostAdopter.Installed;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Matches the etcds that were {@code found} on hosts with the member list in their data. */
record FoundMembership(List<Installed> found) {

    /** The member lists in {@code data}, that of the most complete first. */
    static Stream<List<Member>> lists(Stream<StoredIdentity> data) {
        return data.sorted(StoredIdentity.NEWEST_FIRST)
                .flatMap(each -> each.database().stream())
                .map(database -> database.cluster().members());
    }

    /** The list in the most complete data. A member that is alone may have begun again without its data. */
    ListedMembers list() {
        boolean pods = found.getFirst().member().isPod();
        List<Member> listed = lists(
                        found.stream().filter(each -> !hasBegunAlone(each)).flatMap(each -> each.data().stream()))
                .filter(members ->
                        !pods || members.stream().filter(Member::started).count() > 1 || found.size() == 1)
                .findFirst()
                .orElse(List.of());
        Stream<Member> own = found.stream()
                .flatMap(each -> listed.stream()
                        .filter(each::is)
                        .filter(entry -> !entry.name()
                                .equals(each.member().setting(Setting.NAME).orElse("")))
                        .map(entry -> entry.withName(each.name())));
        return new ListedMembers(
                listed,
                Stream.concat(own, initialCluster()).toList(),
                listed.stream().filter(entry -> mayBeLeftOver(entry, listed)).toList());
    }

    /** A restore with an older etcd leaves the former members in the database, next to new ones of the same names. */
    private boolean mayBeLeftOver(Member entry, List<Member> listed) {
        if (!entry.sharesName(listed) || isFound(entry)) {
            return false;
        }
        Member likeliest = listed.stream()
                .filter(other -> other.name().equals(entry.name()))
                .max(Comparator.comparing(this::isFound).thenComparing(this::isInitial))
                .orElseThrow();
        return !entry.equals(likeliest) && !(isInitial(entry) && isInitial(likeliest));
    }

    private boolean isFound(Member entry) {
        return found.stream().anyMatch(each -> each.is(entry));
    }

    private boolean isInitial(Member entry) {
        return initialCluster().anyMatch(other -> entry.peerUrls().containsAll(other.peerUrls()));
    }

    private boolean hasBegunAlone(Installed one) {
        return one.listed().size() == 1
                && found.stream()
                        .anyMatch(other -> other.listed().size() > 1
                                && other.data().orElseThrow().clusterId()
                                        != one.data().orElseThrow().clusterId()
                                && other.listed().stream().anyMatch(one::isAt));
    }

    /** Those that are members, each with its name for the cluster file. That is the one in its settings, unless it is unusable or belongs to another member. */
    List<Installed> members() {
        List<Member> usable = list().usable();
        return found.stream()
                .filter(each -> displaced(each).isEmpty())
                .map(each -> usable.stream()
                        .filter(each::is)
                        .filter(entry -> !hasOwnName(each, entry, usable))
                        .findFirst()
                        .map(entry -> each.named(entry.name()))
                        .orElse(each))
                .toList();
    }

    private boolean hasOwnName(Installed one, Member entry, List<Member> usable) {
        return entry.name().equals(one.name())
                || (NodeSpec.isValidName(one.name())
                        && one.listed().stream().noneMatch(own -> own.id() == entry.id() && !own.started())
                        && usable.stream().noneMatch(other -> other.name().equals(one.name()))
                        && found.stream()
                                .noneMatch(other ->
                                        !other.is(entry) && other.name().equals(one.name())));
    }

    /** The members of the cluster whose hosts have not been inspected. A database may still have a former name. */
    List<NodeSpec> missing() {
        List<Member> listed = list().usable();
        if (listed.size() == 1 && found.stream().anyMatch(each -> each.hasIdOf(listed.getFirst()))) {
            return List.of();
        }
        Set<String> names = members().stream().map(Installed::name).collect(Collectors.toCollection(HashSet::new));
        List<Member> unseen = listed.isEmpty()
                ? configured()
                : listed.stream().filter(entry -> !isFound(entry)).toList();
        return Adopter.nodes(unseen, Map.of()).stream()
                .filter(node -> names.add(node.name()))
                .toList();
    }

    /** The member whose host runs {@code one} instead, as after its settings were lost or overwritten with those of another member. */
    Optional<Member> displaced(Installed one) {
        List<Member> listed = list().usable();
        boolean isMember = listed.stream()
                .anyMatch(entry -> one.is(entry)
                        || (one.isAt(entry) && entry.name().equals(one.name()))
                        || (one.hasIdOf(entry) && (entry.name().equals(one.name()) || listed.size() == 1)));
        if (isMember || found.stream().noneMatch(other -> listed.stream().anyMatch(other::is))) {
            return Optional.empty();
        }
        return listed.stream()
                .filter(one::isAt)
                .filter(entry -> found.stream()
                        .noneMatch(other -> other.is(entry) || other.name().equals(entry.name())))
                .findFirst();
    }

    /** The members in {@code initial-cluster}, which may be out of date. */
    List<Member> configured() {
        return initialCluster()
                .filter(entry -> found.stream()
                        .noneMatch(each -> each.member()
                                .isMisnamedAs(entry.name(), entry.peerUrls().getFirst())))
                .toList();
    }

    /** A pod has only the members that joined before it. */
    private Stream<Member> initialCluster() {
        return found.stream()
                .map(Installed::member)
                .limit(found.getFirst().member().isPod() ? found.size() : 1)
                .flatMap(member -> member.list(Setting.INITIAL_CLUSTER).stream())
                .map(entry -> entry.strip().split("=", 2))
                .filter(parts -> parts.length == 2
                        && parts[1].matches("[^=]+:[^=]+")
                        && FoundUrl.parse(parts[1]).isPresent())
                .map(parts -> new Member(0, parts[0], List.of(parts[1]), List.of(), false));
    }
}
