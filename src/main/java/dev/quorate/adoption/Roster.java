package dev.quorate.adoption;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.x509.HostRules;
import dev.quorate.adoption.HostAdopter.Installed;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One row for each host on which etcd was found, joined with the member list of the history that counts. The key is the host and the
 * peer URL. The name is only a column, because etcd allows duplicates.
 */
record Roster(List<Installed> found) {

    /** @param entry empty if the member list does not have this host */
    record Row(Installed etcd, Optional<Member> entry) {}

    /** The member lists in {@code data}, that of the most complete first. */
    static Stream<List<Member>> lists(Stream<StoredIdentity> data) {
        return data.sorted(StoredIdentity.NEWEST_FIRST)
                .flatMap(each -> each.database().stream())
                .map(database -> database.cluster().members());
    }

    /** The list in the most complete data of the history. A pod that is alone may have begun again without its data. */
    ListedMembers list() {
        boolean pods = found.getFirst().member().isPod();
        List<Member> listed = lists(history().stream())
                .filter(members ->
                        !pods || members.stream().filter(Member::started).count() > 1 || found.size() == 1)
                .findFirst()
                .map(members -> members.stream()
                        .map(entry -> withOwnName(entry, members))
                        .toList())
                .orElse(List.of());
        Stream<Member> own = found.stream()
                .flatMap(each -> listed.stream()
                        .filter(each::is)
                        .filter(entry -> !entry.name()
                                .equals(each.member().setting(Setting.NAME).orElse("")))
                        .map(entry -> entry.withName(each.name())));
        return new ListedMembers(listed, Stream.concat(own, initialCluster()).toList());
    }

    /** A copy of a member's data announces its own name. It must not stand in for that member, whose host may have later writes. */
    private Member withOwnName(Member entry, List<Member> listed) {
        boolean elsewhere = found.stream().noneMatch(etcd -> etcd.isAt(entry))
                && found.stream()
                        .anyMatch(etcd -> etcd.hasIdOf(entry) && etcd.name().equals(entry.name()));
        return initialCluster()
                .filter(known -> elsewhere && known.peerUrls().equals(entry.peerUrls()))
                .map(Member::name)
                .filter(name -> listed.stream().map(Member::name).noneMatch(name::equals))
                .findFirst()
                .map(entry::withName)
                .orElse(entry);
    }

    /** The data of the cluster that has had writes, and that most hosts have. The positions of two clusters cannot be compared. */
    private List<StoredIdentity> history() {
        List<StoredIdentity> all = found.stream()
                .filter(each -> !hasBegunAlone(each) && !each.listed().isEmpty())
                .flatMap(each -> each.data().stream())
                .toList();
        Function<StoredIdentity, List<StoredIdentity>> cluster = one -> all.stream()
                .filter(other -> other.clusterId() == one.clusterId() || other.clusterId() == 0)
                .toList();
        return all.stream()
                .max(Comparator.<StoredIdentity, Boolean>comparing(data -> data.revision() > 1)
                        .thenComparingInt(data -> cluster.apply(data).size())
                        .thenComparingLong(StoredIdentity::revision)
                        .thenComparingLong(this::hostsFound))
                .map(cluster)
                .orElse(List.of());
    }

    /** Members that begin with different lists have a cluster each. An address at which no etcd was found is the likelier mistake. */
    private long hostsFound(StoredIdentity data) {
        return lists(Stream.of(data))
                .flatMap(List::stream)
                .filter(entry -> found.stream().anyMatch(etcd -> etcd.isAt(entry)))
                .count();
    }

    /** Whether it is the only member of its cluster, while another cluster that has served lists its host. */
    private boolean hasBegunAlone(Installed one) {
        return one.listed().size() == 1 && found.stream().anyMatch(other -> other.hasServed() && other.claims(one));
    }

    private boolean isFound(Member entry) {
        return found.stream().anyMatch(each -> each.is(entry));
    }

    /** The members, each under a name that no other has. A host on which something has displaced its member has no row. */
    List<Row> rows() {
        Map<Installed, Member> entries = entries(true);
        Set<String> taken = new HashSet<>();
        list().usable().stream()
                .filter(entry -> !entries.containsValue(entry))
                .forEach(entry -> taken.add(entry.name()));
        List<Row> rows = found.stream()
                .filter(each -> displaced(each).isEmpty())
                .map(each -> new Row(each, Optional.ofNullable(entries.get(each))))
                .sorted(Comparator.comparingInt(this::claim))
                .toList();
        List<Row> named = new ArrayList<>();
        for (Row row : rows) {
            String name = names(row)
                    .filter(each -> NodeSpec.isValidName(each) && taken.add(each))
                    .findFirst()
                    .orElseThrow();
            named.add(new Row(row.etcd().named(name), row.entry()));
        }
        return named;
    }

    /** The lowest gets its name first. */
    private int claim(Row row) {
        String name = row.etcd().name();
        if (row.entry().filter(Member::joined).isPresent()) {
            return row.entry().get().name().equals(name) ? 0 : 1;
        }
        return configuredNames(row.etcd()).anyMatch(name::equals) ? 2 : 3;
    }

    /** The best comes first. A member announces the name in its settings, but only once it has started with its data. */
    private Stream<String> names(Row row) {
        Installed etcd = row.etcd();
        List<String> others = list().usable().stream()
                .filter(entry -> !row.entry().equals(Optional.of(entry)))
                .map(Member::name)
                .toList();
        boolean announced = row.entry()
                .filter(entry -> etcd.hasIdOf(entry) && !others.contains(etcd.name()))
                .filter(entry -> etcd.listed().stream().noneMatch(own -> own.id() == entry.id() && !own.started()))
                .isPresent();
        return Stream.of(
                        Stream.of(etcd.name()).filter(_ -> announced),
                        row.entry().stream().map(Member::name),
                        configuredNames(etcd).filter(etcd.name()::equals),
                        configuredNames(etcd).filter(_ -> etcd.data().isEmpty()),
                        Stream.of(etcd.name()),
                        IntStream.rangeClosed(2, found.size() + others.size() + 1)
                                .mapToObj(number -> etcd.name() + "-" + number))
                .flatMap(names -> names);
    }

    private Stream<String> configuredNames(Installed etcd) {
        return initialCluster().filter(etcd::isAt).map(Member::name);
    }

    /**
     * The entry of each host, by the best evidence first.
     *
     * @param byName whether a name alone is enough for an entry whose own host has not been found
     */
    private Map<Installed, Member> entries(boolean byName) {
        List<Member> open = new ArrayList<>(list().usable());
        list().listed().stream().filter(entry -> !entry.joined()).forEach(open::add);
        List<BiPredicate<Installed, Member>> rules = List.of(
                Installed::is,
                (etcd, entry) -> etcd.hasIdOf(entry) && etcd.name().equals(entry.name()),
                (etcd, entry) -> etcd.isAt(entry) && etcd.name().equals(entry.name()),
                (etcd, entry) ->
                        etcd.isAt(entry) && open.stream().filter(etcd::isAt).count() == 1,
                (etcd, entry) -> byName && etcd.name().equals(entry.name()));
        Map<Installed, Member> entries = new HashMap<>();
        for (BiPredicate<Installed, Member> rule : rules) {
            for (Installed etcd : found) {
                open.stream()
                        .filter(entry -> !entries.containsKey(etcd) && rule.test(etcd, entry))
                        .findFirst()
                        .ifPresent(entry -> {
                            entries.put(etcd, entry);
                            open.remove(entry);
                        });
            }
        }
        return entries;
    }

    /** The members whose hosts have not been inspected, or have something else in their place. */
    List<NodeSpec> missing() {
        return missing(true);
    }

    /**
     * The entries that the cluster waits for: those that were added, and have never joined. If it has never had a second member, it has
     * retired no host, so the list of a member that has never had a leader counts too.
     */
    private Stream<Member> expected() {
        boolean alone = found.stream().filter(Installed::hasServed).allMatch(Installed::hasAlwaysBeenAlone)
                && found.stream().anyMatch(Installed::hasServed);
        return Stream.concat(
                list().listed().stream().filter(entry -> !entry.joined()),
                found.stream()
                        .filter(each -> alone && !each.hasServed())
                        .limit(1)
                        .flatMap(each -> each.listed().stream()));
    }

    /** The {@link #expected} members that have no row. Static pods are created by their owner. */
    List<NodeSpec> awaited() {
        Set<String> taken = takenNames();
        List<Member> added = expected()
                .filter(entry -> entry.peerUrlFault().isEmpty()
                        && found.stream()
                                .noneMatch(etcd ->
                                        etcd.isAt(entry) || etcd.member().isPod()))
                .map(entry -> entry.withName(namesFor(entry)
                        .filter(name -> NodeSpec.isValidName(name) && taken.add(name))
                        .findFirst()
                        .orElseThrow()))
                .toList();
        return Adopter.nodes(added, Map.of());
    }

    private Stream<String> namesFor(Member added) {
        Stream<String> ofHost = added.peerHosts().stream()
                .map(host -> HostRules.isAddress(host)
                        ? "member-" + host.replaceFirst(".*[.:]", "")
                        : host.replaceFirst("\\..*", ""));
        return Stream.of(
                        configured().stream()
                                .filter(known -> known.peerUrls().equals(added.peerUrls()))
                                .map(Member::name),
                        ofHost,
                        Stream.of("member-" + added.hexId()))
                .flatMap(names -> names);
    }

    /** The members that a new cluster would lack, because every {@code initial-cluster} gives them the peer URL of another. */
    List<String> withoutHost() {
        if (!list().listed().isEmpty()) {
            return List.of();
        }
        Set<String> known = takenNames();
        boolean fewer = found.stream()
                .map(each -> new Roster(List.of(each)).initialCluster().map(Member::name))
                .allMatch(names -> names.distinct().count() > known.size());
        return fewer
                ? initialCluster()
                        .map(Member::name)
                        .filter(name -> !known.contains(name))
                        .distinct()
                        .toList()
                : List.of();
    }

    /** Those of the rows and of the missing members, as a new set. */
    private Set<String> takenNames() {
        return Stream.concat(
                        rows().stream().map(row -> row.etcd().name()),
                        missing().stream().map(NodeSpec::name))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Also those of which another host has only the name. */
    List<NodeSpec> unvisited() {
        return missing(false);
    }

    private List<NodeSpec> missing(boolean byName) {
        List<Member> listed = list().usable();
        if (listed.isEmpty()) {
            Set<String> names = new HashSet<>();
            return Adopter.nodes(unseenConfigured(byName), Map.of()).stream()
                    .filter(node -> names.add(byName ? node.name() : node.address()))
                    .toList();
        }
        Map<Installed, Member> entries = entries(byName);
        entries.keySet().removeIf(etcd -> displaced(etcd).isPresent());
        return Adopter.nodes(
                listed.stream().filter(entry -> !entries.containsValue(entry)).toList(), Map.of());
    }

    private List<Member> unseenConfigured(boolean byName) {
        List<String> names = rows().stream().map(row -> row.etcd().name()).toList();
        return configured().stream()
                .filter(entry -> found.stream().noneMatch(etcd -> etcd.isAt(entry)))
                .filter(entry -> !byName || !names.contains(entry.name()))
                .toList();
    }

    /** The member on whose host {@code one} runs, although nothing in its settings or its data is that member's. */
    Optional<Member> displaced(Installed one) {
        List<Member> listed = list().usable();
        if (one.usesOwnAddress()
                || listed.stream().anyMatch(one::hasIdOf)
                || listed.stream().noneMatch(this::isFound)) {
            return Optional.empty();
        }
        return listed.stream()
                .filter(entry ->
                        one.isAt(entry) && !isFound(entry) && !entry.name().equals(one.name()))
                .findFirst();
    }

    /**
     * The hosts at which further members may be. The list does not vouch for them, so each counts only if it {@link #belongs}. Both URLs of
     * an entry count until its member is found there under its name, because a copy of its data announces another name and client URL. An
     * {@code initial-cluster} is usually out of date, so it is used only where the list leaves a doubt.
     */
    Stream<String> hints() {
        Set<String> missing = missing().stream().map(NodeSpec::name).collect(Collectors.toSet());
        boolean doubtful = found.stream().noneMatch(Installed::hasServed)
                || found.stream().allMatch(Installed::hasAlwaysBeenAlone);
        List<Member> open = list().listed().stream()
                .filter(entry -> found.stream()
                        .noneMatch(etcd -> etcd.isAt(entry) && etcd.name().equals(entry.name())))
                .toList();
        return Stream.of(
                        open.stream(),
                        open.stream().map(entry -> new Member(0, "", entry.clientUrls(), List.of(), false)),
                        configured().stream().filter(entry -> doubtful || missing.contains(entry.name())))
                .flatMap(entries -> entries)
                .filter(entry -> found.stream().noneMatch(etcd -> etcd.isAt(entry)))
                .flatMap(entry -> entry.peerHosts().stream());
    }

    /** Whether {@code other} has the data or the host of a member, is meant to be one by the settings, or runs the cluster that one of these hosts has left or is to join. */
    boolean belongs(Installed other) {
        List<Member> listed = list().listed();
        boolean member = listed.stream().anyMatch(other::hasIdOf)
                && found.stream().anyMatch(known -> known.sharesClusterWith(other));
        boolean expected = expected().anyMatch(other::isAt);
        boolean awaited = found.stream().noneMatch(Installed::hasServed)
                ? other.hasNoKeys()
                : expected || listed.stream().anyMatch(entry -> !entry.started() && other.isAt(entry));
        boolean namesFoundHost = new Roster(List.of(other))
                .initialCluster()
                .anyMatch(peer -> found.stream().anyMatch(known -> known.isAt(peer)));
        boolean left =
                other.member().unit().process().isPresent() && found.stream().allMatch(other::claims);
        boolean meant = Stream.concat(found.stream(), Stream.of(other)).anyMatch(Installed::hasAlwaysBeenAlone)
                && other.member().unit().process().isPresent()
                && (namesFoundHost || isJoinerWithOtherData());
        boolean sought = unvisited().stream()
                .anyMatch(node -> node.address().equals(other.reached().address()));
        return member
                || sought
                || (awaited && namesFoundHost)
                || (expected && other.data().isEmpty())
                || left
                || meant;
    }

    /**
     * Whether only one etcd was found, which is set to join a cluster that its data has never been in. An {@code initial-cluster} in which
     * all entries are those of other hosts was copied, and says nothing about this one.
     */
    boolean isJoinerWithOtherData() {
        Installed one = found.getFirst();
        return found.size() == 1
                && one.hasAlwaysBeenAlone()
                && one.member().setting(Setting.INITIAL_CLUSTER_STATE).equals(Optional.of(State.EXISTING.word()))
                && initialCluster().filter(entry -> !one.isAt(entry)).count()
                        < one.member().list(Setting.INITIAL_CLUSTER).size();
    }

    /** The members in {@code initial-cluster}. */
    private List<Member> configured() {
        return initialCluster()
                .filter(entry -> NodeSpec.isValidName(entry.name()))
                .filter(entry -> found.stream()
                        .noneMatch(each -> each.member()
                                        .list(Setting.INITIAL_ADVERTISE_PEER_URLS)
                                        .equals(entry.peerUrls())
                                && !each.addresses()
                                        .cannotBind(entry.peerHosts().getFirst())))
                .toList();
    }

    private Stream<Member> initialCluster() {
        return found.stream()
                .flatMap(each -> each.member().list(Setting.INITIAL_CLUSTER).stream())
                .map(entry -> entry.strip().split("=", 2))
                .filter(parts -> parts.length == 2
                        && parts[1].matches("[^=]+:[^=]+")
                        && FoundUrl.parse(parts[1]).isPresent())
                .map(parts -> new Member(0, parts[0], List.of(parts[1]), List.of(), false))
                .filter(entry -> !entry.peerHosts().isEmpty())
                .distinct();
    }
}
