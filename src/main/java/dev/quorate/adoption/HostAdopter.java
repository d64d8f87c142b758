package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.node.HostAddresses;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.SshSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adopts a cluster from its hosts alone, so it also works if no member answers and some hosts are gone. The member list is that
 * in the most complete data directory.
 *
 * @param hosts returns the host of a member
 * @param unit the unit that starts etcd on every host; searched for if empty
 */
public record HostAdopter(Function<NodeSpec, Host> hosts, Optional<String> unit, SshSpec ssh) {

    record Installed(
            NodeSpec reached,
            FoundMember member,
            EtcdVersion version,
            Optional<StoredIdentity> data,
            HostAddresses addresses) {

        String name() {
            return member.member().name();
        }

        Installed named(String name) {
            return new Installed(reached, member.as(member.member().withName(name)), version, data, addresses);
        }

        /** The member list in its own data. */
        List<Member> listed() {
            return Roster.lists(data.stream()).findFirst().orElse(List.of());
        }

        /** The ID is not enough, because a copy of the member's data has it too. */
        boolean is(Member entry) {
            return hasIdOf(entry) && (isAt(entry) || listed().size() == 1);
        }

        boolean hasIdOf(Member entry) {
            return data.filter(found -> found.memberId() == entry.id()).isPresent();
        }

        boolean hasNoKeys() {
            return data.stream().allMatch(found -> found.database().isPresent() && found.revision() <= 1);
        }

        /** Members announce their client URLs as soon as there is a leader. */
        boolean hasServed() {
            return !hasNoKeys()
                    || listed().stream().anyMatch(entry -> !entry.clientUrls().isEmpty());
        }

        boolean hasAlwaysBeenAlone() {
            return data.flatMap(StoredIdentity::database)
                    .map(MemberDatabase::cluster)
                    .filter(cluster -> cluster.members().size() == 1 && cluster.removed() == 0)
                    .isPresent();
        }

        boolean sharesClusterWith(Installed other) {
            return data.isPresent()
                    && data.map(StoredIdentity::clusterId).equals(other.data.map(StoredIdentity::clusterId));
        }

        /** Whether its cluster has a member on the host of {@code other}, which has the data of another cluster. */
        boolean claims(Installed other) {
            return listed().size() > 1
                    && !sharesClusterWith(other)
                    && listed().stream().anyMatch(other::isAt);
        }

        /** Settings can have been copied from another host, so an address in them counts only if etcd can listen there. */
        boolean isAt(Member entry) {
            boolean listens =
                    member.urls(Setting.LISTEN_PEER_URLS).stream().noneMatch(url -> addresses.cannotBind(url.host()));
            return entry.peerHosts().stream()
                    .anyMatch(host -> host.equals(reached.address())
                            || addresses.has(host)
                            || (listens && member.member().isAt(host)));
        }

        boolean usesOwnAddress() {
            return Stream.of(Setting.LISTEN_PEER_URLS, Setting.INITIAL_ADVERTISE_PEER_URLS)
                    .flatMap(setting -> member.urls(setting).stream())
                    .anyMatch(url -> addresses.has(url.host()));
        }
    }

    /** The hosts at {@code addresses}, named after them because their members are not known yet. */
    public static List<NodeSpec> unnamed(List<String> addresses) {
        return addresses.stream().distinct().map(HostSettings::unnamed).toList();
    }

    /**
     * @param addresses of hosts, for SSH; one that answers is enough, and the user and port of the first are used for the other members
     * @throws OperatorException if etcd is found on none of them
     */
    public Adoption adopt(String name, List<String> addresses) throws InterruptedException {
        return adopt(name, addresses, Optional.empty());
    }

    /**
     * Like {@link #adopt}, for a diagnosis: it also succeeds if no host has an etcd binary that runs, with a guess at the version.
     *
     * @param inventory receives that of the first host that answers, even if this fails
     */
    public Adoption examine(String name, List<String> addresses, Consumer<HostInventory> inventory)
            throws InterruptedException {
        return adopt(name, addresses, Optional.of(inventory));
    }

    private Adoption adopt(String name, List<String> addresses, Optional<Consumer<HostInventory>> examiner)
            throws InterruptedException {
        Map<String, OperatorException> failures = new ConcurrentSkipListMap<>();
        List<NodeSpec> given = unnamed(addresses);
        try (var _ = ReadScope.open()) {
            Optional<Adoption> other = new ContainerAdopter(hosts, unit, ssh).adopt(name, given, failures);
            Optional<NodeSpec> first = given.stream()
                    .filter(node -> !failures.containsKey(node.address()))
                    .findFirst();
            if (examiner.isPresent() && first.isPresent()) {
                examiner.get().accept(HostInventory.ifReadable(hosts.apply(first.get())));
            }
            if (other.isEmpty() && unit.stream().allMatch(RancherAdopter::isUnit)) {
                other = new RancherAdopter(hosts, unit.isPresent(), ssh).adopt(name, given, failures);
            }
            return other.isPresent() ? other.get() : installed(name, given, failures, examiner.isPresent());
        } catch (OperatorException e) {
            throw new FailedStarts(given.stream().map(hosts).toList(), unit).explain(e);
        }
    }

    /** @param failures has the hosts that could not be searched for containers; those that did not answer are not tried again */
    private Adoption installed(
            String name, List<NodeSpec> given, Map<String, OperatorException> failures, boolean mayGuess)
            throws InterruptedException {
        failures.values().removeIf(failure -> failure.failure().exitCode() == ExitCode.ERROR);
        SshSpec login = given.getFirst().ssh();
        List<Installed> found = new ArrayList<>(onGivenHosts(given, failures));
        Set<String> tried = given.stream().map(NodeSpec::address).collect(Collectors.toCollection(HashSet::new));
        LoopbackRule rule = new LoopbackRule(List.copyOf(tried));
        Function<Stream<String>, List<NodeSpec>> untried = more -> more.filter(rule::allows)
                .filter(tried::add)
                .map(address -> NodeSpec.of(address, address).withSsh(login))
                .toList();
        if (found.isEmpty()) {
            found.addAll(besideUnusable(given, untried, failures, mayGuess));
        }
        found.addAll(formerPeers(found, untried));
        Map<String, OperatorException> unchecked = new ConcurrentSkipListMap<>();
        addFurther(found, untried, failures, unchecked);
        List<Installed> machines = DistinctMachines.of(found, hosts);
        List<NodeSpec> bare = new Roster(machines)
                .awaited().stream()
                        .filter(node -> Optional.ofNullable(unchecked.get(node.address()))
                                .filter(why -> why.failure().refusal() == Refusal.NO_ETCD)
                                .isPresent())
                        .toList();
        bare.forEach(node -> failures.put(node.address(), Objects.requireNonNull(unchecked.remove(node.address()))));
        Set<String> needed = new HashSet<>();
        Stream.of(given, bare, missing(machines), resolved(missing(machines), machines))
                .flatMap(List::stream)
                .forEach(node -> needed.add(node.address()));
        failures.keySet().retainAll(needed);
        if (new Roster(machines).isJoinerWithOtherData()) {
            failures.putAll(unchecked);
        }
        return withUnchecked(adoption(name, machines, bare, login, failures), machines, unchecked);
    }

    /** Visits the hosts of the members, and then those that are only hinted at, for as long as {@code found} grows. */
    private void addFurther(
            List<Installed> found,
            Function<Stream<String>, List<NodeSpec>> untried,
            Map<String, OperatorException> failures,
            Map<String, OperatorException> unchecked)
            throws InterruptedException {
        List<Installed> hinted = new ArrayList<>();
        for (int known = 0; known < found.size(); ) {
            known = found.size();
            var roster = new Roster(List.copyOf(found));
            found.addAll(ofMembers(roster, untried, failures));
            if (known == found.size()) {
                hinted.addAll(inspect(untried.apply(roster.hints()), mainUnit(found), unchecked));
                found.addAll(hinted.stream().filter(roster::belongs).toList());
                hinted.removeAll(found); // the others may belong to a roster that has grown
            }
        }
    }

    /** One round of visits to the hosts of the members, by their names or else by the addresses of these. */
    private List<Installed> ofMembers(
            Roster roster, Function<Stream<String>, List<NodeSpec>> untried, Map<String, OperatorException> failures)
            throws InterruptedException {
        Optional<String> preferred = mainUnit(roster.found());
        List<Installed> more =
                inspect(untried.apply(roster.unvisited().stream().map(NodeSpec::address)), preferred, failures);
        if (!more.isEmpty()) {
            return more;
        }
        Stream<String> addresses =
                resolved(roster.unvisited(), roster.found()).stream().map(NodeSpec::sshHost);
        return inspect(untried.apply(addresses), preferred, failures);
    }

    private List<Installed> onGivenHosts(List<NodeSpec> given, Map<String, OperatorException> failures)
            throws InterruptedException {
        List<NodeSpec> answering = new ArrayList<>(given);
        answering.removeIf(node -> failures.containsKey(node.address()));
        List<Installed> found = inspect(answering, Optional.empty(), failures);
        if (found.stream().map(each -> each.member().unit().name()).distinct().count() > 1) {
            found = inspect(given, mainUnit(found), failures);
        }

        // Without a name, such a host may not be among the members, whose logs a diagnosis reads.
        for (NodeSpec node : found.isEmpty() ? List.<NodeSpec>of() : answering) {
            OperatorException failure = failures.get(node.address());
            if (failure != null
                    && missing(found).stream()
                            .noneMatch(member -> member.address().equals(node.address()))) {
                failures.put(node.address(), new FailedStarts(List.of(hosts.apply(node)), unit).explain(failure));
            }
        }
        return found;
    }

    private static OperatorException displaced(Member member, Installed by) {
        return OperatorException.of(
                ExitCode.ERROR,
                "its settings are those of a member \"%s\"%s, but the cluster has %s there"
                        .formatted(by.name(), by.data().isEmpty() ? " without data" : "", member.name()),
                "restore its settings from a backup, or copy those of another member and adapt the name, URLs and certificate paths");
    }

    private static OperatorException withoutHost() {
        return OperatorException.of(
                ExitCode.ERROR,
                "initial-cluster has no peer URL of its own for it, so it is omitted; add its host to --hosts");
    }

    private static Adoption withUnchecked(
            Adoption adoption, List<Installed> found, Map<String, OperatorException> unchecked) {
        List<String> unstarted = new Roster(found)
                .list().listed().stream()
                        .filter(member -> !member.started())
                        .flatMap(member -> member.peerHosts().stream())
                        .toList();
        Adoption result = adoption;
        for (Map.Entry<String, OperatorException> host : unchecked.entrySet()) {
            if (unstarted.contains(host.getKey())) {
                result = result.and(
                        "%s, the host of a member that is listed as never started, could not be inspected: %s"
                                .formatted(
                                        host.getKey(), host.getValue().failure().what()));
            }
        }
        return result;
    }

    private List<NodeSpec> resolved(List<NodeSpec> members, List<Installed> found) throws InterruptedException {
        return ParallelWork.onHosts(
                members, new NameLookup(hosts.apply(found.getFirst().reached()))::resolved);
    }

    /** The unit to prefer on other hosts, where that of another cluster may be the only one that runs. */
    private static Optional<String> mainUnit(List<Installed> found) {
        return found.stream()
                .map(Installed::member)
                .filter(member -> !member.isPod())
                .map(member -> member.unit().name())
                .min(Comparator.comparing(name -> !name.equals(ServiceSpec.DEFAULT.name())));
    }

    /** If none of the {@code given} hosts can be understood, their data still leads to the other members. */
    private List<Installed> besideUnusable(
            List<NodeSpec> given,
            Function<Stream<String>, List<NodeSpec>> untried,
            Map<String, OperatorException> failures,
            boolean mayGuess)
            throws InterruptedException {
        OperatorException first = failures.values().iterator().next();
        List<Installed> guessed = new ArrayList<>();
        List<StoredIdentity> data = new ArrayList<>();
        for (NodeSpec node : given) {
            if (Objects.requireNonNull(failures.get(node.address())).failure().exitCode() == ExitCode.INVALID_INPUT) {
                Optional<Installed> found = withoutProgram(node);
                found.ifPresent(guessed::add);
                (found.isPresent() ? found.get().data() : usualData(node)).ifPresent(data::add);
            }
        }
        Stream<String> addresses = Adopter.nodes(
                        listed(data.stream()).findFirst().orElse(List.of()), Map.of())
                .stream()
                .map(NodeSpec::address);
        List<Installed> peers = inspect(untried.apply(addresses), mainUnit(guessed), failures);
        if (peers.isEmpty() && (guessed.isEmpty() || !mayGuess)) {
            throw first;
        }
        return peers.isEmpty() ? guessed : peers;
    }

    /** The member with the cluster version of its data; empty if more is wrong than that its binary does not run. */
    private Optional<Installed> withoutProgram(NodeSpec node) throws InterruptedException {
        try {
            Installed found = inspect(node, unit, EtcdSpec.DEFAULT.version());
            Optional<EtcdVersion> stored = found.data()
                    .flatMap(StoredIdentity::database)
                    .flatMap(database -> database.cluster().clusterVersion())
                    .filter(version -> version.minor() > 0 && !found.member().isPod());
            return stored.isPresent() ? Optional.of(inspect(node, unit, stored.get())) : Optional.empty();
        } catch (OperatorException _) {
            return Optional.empty(); // the failure of the first inspection is reported
        }
    }

    /** A unit with its own name may belong to another cluster than the usual directories do. The second is Debian's. */
    private Optional<StoredIdentity> usualData(NodeSpec node) throws InterruptedException {
        if (unit.filter(name -> !PodInspector.isKubelet(name)).isPresent()) {
            return Optional.empty();
        }
        Path usual = ConfigurationSpec.DEFAULT.dataDirectory();
        try {
            Optional<StoredIdentity> data =
                    DataDirectories.on(hosts.apply(node)).identity(usual);
            return data.isPresent()
                    ? data
                    : DataDirectories.on(hosts.apply(node)).identity(usual.resolve("default"));
        } catch (OperatorException _) {
            return Optional.empty(); // as above
        }
    }

    /** The members that a pod knows nothing of, because it has lost its data, but that still have it in their own. */
    private List<Installed> formerPeers(List<Installed> found, Function<Stream<String>, List<NodeSpec>> untried)
            throws InterruptedException {
        FoundMember only = found.getFirst().member();
        if (found.size() > 1 || !only.isPod() || !missing(found).isEmpty()) {
            return List.of();
        }
        PodInspector pod = new PodInspector(hosts.apply(found.getFirst().reached()));
        List<Installed> peers =
                inspect(untried.apply(pod.callers(only).stream()), Optional.empty(), new ConcurrentSkipListMap<>())
                        .stream()
                        .filter(other -> listed(other.data().stream())
                                .flatMap(List::stream)
                                .anyMatch(member ->
                                        member.name().equals(only.member().name())))
                        .toList();
        if (peers.isEmpty()) {
            pod.requireNoLeaderElsewhere();
        }
        return peers;
    }

    /** @param bare members that were added, and whose hosts have no etcd */
    private Adoption adoption(
            String name,
            List<Installed> found,
            List<NodeSpec> bare,
            SshSpec login,
            Map<String, OperatorException> failures)
            throws InterruptedException {
        var membership = new Roster(found);
        found.forEach(each -> membership
                .displaced(each)
                .ifPresent(member -> failures.put(each.reached().address(), displaced(member, each))));
        membership
                .withoutHost()
                .forEach(member -> failures.put(member.isEmpty() ? "a member without a name" : member, withoutHost()));
        List<Roster.Row> rows = membership.rows().stream()
                .sorted(Comparator.comparing(row -> row.etcd().name()))
                .toList();
        List<Host> inspected =
                rows.stream().map(row -> hosts.apply(row.etcd().reached())).toList();
        List<FoundMember> members = ParallelWork.onHosts(rows, row -> {
            FoundMember right = new Corrections(rows, hosts).of(row);
            return right.as(NameLookup.reachable(right.member(), inspected));
        });
        EtcdVersion oldest = rows.stream()
                .map(row -> row.etcd().version())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        Adoption adoption =
                new RoundTrip(members, inspected).check(Adoption.of(name, members, oldest, ssh.overlaidBy(login)));
        List<NodeSpec> unread = Stream.concat(resolved(membership.missing(), found).stream(), bare.stream())
                .map(member -> offThisMachine(member, found, failures))
                .toList();
        // A name that did not resolve here is no failure if the host was then inspected at its address.
        members.forEach(member -> member.member().names().forEach(failures::remove));
        Map<String, Failure> uninspected = new TreeMap<>();
        failures.forEach((address, failure) -> uninspected.put(address, failure.failure()));
        return sorted(adoption.withUnread(unread, uninspected), login).comparedWith(membership.list());
    }

    /** @param login that of the whole cluster, which no member needs to repeat */
    static Adoption sorted(Adoption adoption, SshSpec login) {
        List<NodeSpec> all = adoption.spec().members().stream()
                .map(member -> member.ssh().equals(login) ? member.withSsh(SshSpec.UNSET) : member)
                .sorted(Comparator.comparing(NodeSpec::name))
                .toList();
        return new Adoption(
                adoption.spec().withMembers(all),
                adoption.remarks(),
                adoption.complete(),
                adoption.uninspected(),
                adoption.read());
    }

    /** A loopback address in the list of a remote cluster would make every later command log in to the operator's machine. */
    private static NodeSpec offThisMachine(
            NodeSpec member, List<Installed> found, Map<String, OperatorException> failures) {
        if (new LoopbackRule(
                        found.stream().map(each -> each.reached().address()).toList())
                .allows(member.sshHost())) {
            return member;
        }
        failures.put(
                member.name(),
                OperatorException.of(
                        ExitCode.ERROR, "its peer URL has only " + member.address() + "; add its host to --hosts"));
        return member.withHost(Optional.of("peer-url-is-localhost.invalid"));
    }

    private List<Installed> inspect(
            List<NodeSpec> nodes, Optional<String> preferred, Map<String, OperatorException> failures)
            throws InterruptedException {
        List<Optional<Installed>> found = ParallelWork.onHosts(nodes, node -> {
            try {
                return Optional.of(inspect(node, preferred));
            } catch (OperatorException e) {
                failures.put(node.address(), e);
                return Optional.empty();
            }
        });
        return found.stream().flatMap(Optional::stream).toList();
    }

    Installed inspect(NodeSpec node, Optional<String> preferred) throws InterruptedException {
        Host host = hosts.apply(node);
        new InstallationSurvey(host).ofStart(unit.or(() -> preferred).orElse(ServiceSpec.DEFAULT.name()));
        Optional<String> chosen =
                unit.isEmpty() && preferred.isPresent() && MemberInspector.isEnabled(host, preferred.get())
                        ? preferred
                        : unit;
        return inspect(node, chosen, MemberInspector.version(host, chosen));
    }

    private Installed inspect(NodeSpec node, Optional<String> chosen, EtcdVersion version) throws InterruptedException {
        Host host = hosts.apply(node);
        FoundMember found = new MemberInspector(host, version).at(node, chosen);
        NodeSpec named = NodeSpec.of(found.setting(Setting.NAME).orElse("default"), node.address())
                .withSsh(node.ssh());
        FoundMember member = found.as(named).placed();
        var installed = new Installed(node, member, version, data(host, member), HostAddresses.of(host));
        // A member that has really run under an unusable name gets another one from the member list.
        if (installed.listed().stream()
                .noneMatch(entry -> installed.is(entry) && entry.name().equals(installed.name()))) {
            found.as(named).requireValidName();
        }
        if (installed.data().isEmpty()) {
            member.requireIdentity(host.name());
        }
        return installed;
    }

    private static Optional<StoredIdentity> data(Host host, FoundMember member) throws InterruptedException {
        return DataDirectories.on(host).identity(member.dataDirectory(), member.logDirectory());
    }

    private static List<NodeSpec> missing(List<Installed> found) {
        return new Roster(found).missing();
    }

    /** The members that have started, for each of {@code data} that has a member list. */
    private static Stream<List<Member>> listed(Stream<StoredIdentity> data) {
        return Roster.lists(data).map(members -> new ListedMembers(members, List.of()).usable());
    }
}
