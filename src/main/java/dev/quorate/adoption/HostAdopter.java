package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.format.datadir.DataDirectories;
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

    record Installed(NodeSpec reached, FoundMember member, EtcdVersion version, Optional<StoredIdentity> data) {

        String name() {
            return member.member().name();
        }

        Installed named(String name) {
            return new Installed(reached, member.as(member.member().withName(name)), version, data);
        }

        /** The member list in its own data. */
        List<Member> listed() {
            return FoundMembership.lists(data.stream()).findFirst().orElse(List.of());
        }

        /** The ID is not enough, because a copy of the member's data has it too. */
        boolean is(Member entry) {
            return hasIdOf(entry)
                    && (entry.peerHosts().stream().anyMatch(member.member()::isAt) || listed().size() == 1);
        }

        boolean hasIdOf(Member entry) {
            return data.filter(found -> found.memberId() == entry.id()).isPresent();
        }

        boolean hasNoKeys() {
            return data.stream().allMatch(found -> found.database().isPresent() && found.revision() <= 1);
        }

        boolean isAt(Member entry) {
            return entry.peerHosts().contains(reached.address());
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
        return adopt(name, addresses, false);
    }

    /** Like {@link #adopt}, for a diagnosis: it also succeeds if no host has an etcd binary that runs, with a guess at the version. */
    public Adoption examine(String name, List<String> addresses) throws InterruptedException {
        return adopt(name, addresses, true);
    }

    private Adoption adopt(String name, List<String> addresses, boolean mayGuess) throws InterruptedException {
        Map<String, OperatorException> failures = new ConcurrentSkipListMap<>();
        List<NodeSpec> given = unnamed(addresses);
        try (var _ = ReadScope.open()) {
            Optional<Adoption> containers = new ContainerAdopter(hosts, unit, ssh).adopt(name, given, failures);
            return containers.isPresent() ? containers.get() : installed(name, given, failures, mayGuess);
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
        List<NodeSpec> next;
        do {
            next = untried.apply(missing(found).stream().map(NodeSpec::address));
            found.addAll(inspect(next, mainUnit(found), failures));
            if (next.isEmpty()) {
                next = untried.apply(resolved(missing(found), found).stream().map(NodeSpec::sshHost));
                found.addAll(inspect(next, mainUnit(found), failures));
            }
        } while (!next.isEmpty());
        Map<String, OperatorException> unchecked = new ConcurrentSkipListMap<>();
        found.addAll(unstarted(found, untried, unchecked));
        found.addAll(confirmed(found, untried));
        List<NodeSpec> moved = new ArrayList<>(missing(found));
        found.addAll(atConfiguredAddresses(found, untried));
        moved.removeAll(missing(found));
        moved.forEach(member -> failures.remove(member.address()));
        return withUnchecked(adoption(name, found, login, failures), unchecked);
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
        if (!found.isEmpty()) {
            DistinctNames.require(new FoundMembership(found).members(), hosts);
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

    private static Adoption withUnchecked(Adoption adoption, Map<String, OperatorException> unchecked) {
        Adoption result = adoption;
        for (Map.Entry<String, OperatorException> host : unchecked.entrySet()) {
            result = result.and("%s, the host of a member that is listed as never started, could not be inspected: %s"
                    .formatted(host.getKey(), host.getValue().failure().what()));
        }
        return result;
    }

    /** The members that were added, but have no name in the list yet. One without this cluster's data must have no keys, and a known member as its peer. */
    private List<Installed> unstarted(
            List<Installed> found,
            Function<Stream<String>, List<NodeSpec>> untried,
            Map<String, OperatorException> failures)
            throws InterruptedException {
        List<Member> members = new FoundMembership(found).list().listed();
        Stream<String> addresses =
                members.stream().filter(member -> !member.started()).flatMap(member -> member.peerHosts().stream());
        List<String> peers = members.stream()
                .filter(Member::started)
                .flatMap(member -> member.peerUrls().stream())
                .toList();
        return inspect(untried.apply(addresses), mainUnit(found), failures).stream()
                .filter(each -> isOfCluster(each, found)
                        || (each.hasNoKeys()
                                && new FoundMembership(List.of(each))
                                        .configured().stream().anyMatch(peer -> peers.containsAll(peer.peerUrls()))))
                .toList();
    }

    /** The members that share a name, and whose data shows that they belong to the cluster. The others are reported as omitted. */
    private List<Installed> confirmed(List<Installed> found, Function<Stream<String>, List<NodeSpec>> untried)
            throws InterruptedException {
        List<Member> entries = new FoundMembership(found).list().unconfirmed();
        Stream<String> addresses = entries.stream().flatMap(member -> member.peerHosts().stream());
        return inspect(untried.apply(addresses), mainUnit(found), new ConcurrentSkipListMap<>()).stream()
                .filter(each -> isOfCluster(each, found) && entries.stream().anyMatch(each::is))
                .toList();
    }

    /** Whether {@code other} has data of a cluster that one of the members {@code found} belongs to. */
    private static boolean isOfCluster(Installed other, List<Installed> found) {
        return found.stream()
                .flatMap(each -> each.data().stream())
                .anyMatch(known -> other.data()
                        .filter(data -> data.clusterId() == known.clusterId())
                        .isPresent());
    }

    /** The missing members that have moved to the addresses in {@code initial-cluster}. That may be out of date, so their data must fit. */
    private List<Installed> atConfiguredAddresses(
            List<Installed> found, Function<Stream<String>, List<NodeSpec>> untried) throws InterruptedException {
        Set<String> missing = missing(found).stream().map(NodeSpec::name).collect(Collectors.toSet());
        Stream<String> addresses = Adopter.nodes(new FoundMembership(found).configured(), Map.of()).stream()
                .filter(node -> missing.contains(node.name()))
                .map(NodeSpec::address);
        // A member that is not found there stays among the missing ones, which are reported.
        return inspect(untried.apply(addresses), mainUnit(found), new ConcurrentSkipListMap<>()).stream()
                .filter(each -> missing.contains(each.member().member().name()) && isOfCluster(each, found))
                .toList();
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

    private Adoption adoption(
            String name, List<Installed> found, SshSpec login, Map<String, OperatorException> failures)
            throws InterruptedException {
        var membership = new FoundMembership(found);
        found.forEach(each -> membership
                .displaced(each)
                .ifPresent(member -> failures.put(each.reached().address(), displaced(member, each))));
        Map<String, Installed> byName = new TreeMap<>();
        for (Installed each : membership.members()) {
            each.member().requireValidName();
            byName.putIfAbsent(each.name(), each);
        }
        List<Host> inspected =
                byName.values().stream().map(Installed::reached).map(hosts).toList();
        List<FoundMember> members = ParallelWork.onHosts(
                List.copyOf(byName.values()),
                each -> each.member().as(NameLookup.reachable(each.member().member(), inspected)));
        EtcdVersion oldest = byName.values().stream()
                .map(Installed::version)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        Adoption adoption =
                new RoundTrip(members, inspected).check(Adoption.of(name, members, oldest, ssh.overlaidBy(login)));
        List<NodeSpec> unread = resolved(membership.missing(), found).stream()
                .map(member -> offThisMachine(member, found, failures))
                .toList();
        // A name that did not resolve here is no failure if the host was then inspected at its address.
        members.forEach(member -> member.member().names().forEach(failures::remove));
        Map<String, Failure> uninspected = new TreeMap<>();
        failures.forEach((address, failure) -> uninspected.put(address, failure.failure()));
        return sorted(adoption.withUnread(unread, uninspected), login).comparedWith(membership.list());
    }

    /** @param login that of the whole cluster, which no member needs to repeat */
    private static Adoption sorted(Adoption adoption, SshSpec login) {
        List<NodeSpec> all = adoption.spec().members().stream()
                .map(member -> member.ssh().equals(login) ? member.withSsh(SshSpec.UNSET) : member)
                .sorted(Comparator.comparing(NodeSpec::name))
                .toList();
        return new Adoption(
                adoption.spec().withMembers(all), adoption.remarks(), adoption.complete(), adoption.uninspected());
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
        var installed = new Installed(node, member, version, data(host, member));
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
        return new FoundMembership(found).missing();
    }

    /** The members that have started, for each of {@code data} that has a member list. */
    private static Stream<List<Member>> listed(Stream<StoredIdentity> data) {
        return FoundMembership.lists(data).map(members -> new ListedMembers(members, List.of()).usable());
    }
}
