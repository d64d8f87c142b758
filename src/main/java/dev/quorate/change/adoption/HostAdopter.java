package dev.quorate.change.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.node.HostSettings;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
    private static final int AT_ONCE = 16;

    private record Installed(FoundMember member, EtcdVersion version, Optional<DataDirectory> data) {}

    /** The hosts at {@code addresses}, named after them because their members are not known yet. */
    public static List<NodeSpec> unnamed(List<String> addresses) {
        return addresses.stream().distinct().map(HostSettings::unnamed).toList();
    }

    /**
     * @param addresses of hosts, for SSH; one that answers is enough, and the user and port of the first are used for the other members
     * @throws OperatorException if etcd is found on none of them
     */
    public Adoption adopt(String name, List<String> addresses) throws InterruptedException {
        Map<String, OperatorException> failures = Collections.synchronizedMap(new TreeMap<>());
        List<NodeSpec> given = unnamed(addresses);
        SshSpec login = given.getFirst().ssh();
        List<Installed> found = new ArrayList<>(inspect(given, failures));
        if (found.isEmpty()) {
            throw failures.values().iterator().next();
        }
        found.addAll(inspect(
                missing(found).stream()
                        .map(NodeSpec::address)
                        .filter(address ->
                                given.stream().noneMatch(host -> host.address().equals(address)))
                        .map(address -> HostSettings.unnamed(address).withSsh(login))
                        .toList(),
                failures));
        Map<String, FoundMember> members = new TreeMap<>();
        found.forEach(each -> members.putIfAbsent(each.member().member().name(), each.member()));
        EtcdVersion oldest = found.stream()
                .map(Installed::version)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        Adoption adoption = Adoption.of(name, List.copyOf(members.values()), oldest, ssh.overlaidBy(login));
        List<NodeSpec> all = Stream.concat(adoption.spec().members().stream(), missing(found).stream())
                .map(member -> member.ssh().equals(login) ? member.withSsh(SshSpec.UNSET) : member)
                .sorted(Comparator.comparing(NodeSpec::name))
                .toList();
        List<String> remarks = new ArrayList<>(adoption.remarks());
        failures.forEach((address, failure) -> remarks.add(address + " is taken to be like the other hosts: "
                + failure.failure().what()));
        return new Adoption(adoption.spec().withMembers(all), remarks);
    }

    private List<Installed> inspect(List<NodeSpec> nodes, Map<String, OperatorException> failures)
            throws InterruptedException {
        List<Optional<Installed>> found = new ParallelWork(AT_ONCE).all(nodes, node -> {
            try {
                return Optional.of(inspect(node));
            } catch (OperatorException e) {
                if (e.failure().exitCode() == ExitCode.INTERRUPTED) {
                    throw e;
                }
                failures.put(node.address(), e);
                return Optional.empty();
            }
        });
        return found.stream().flatMap(Optional::stream).toList();
    }

    private Installed inspect(NodeSpec node) throws InterruptedException {
        Host host = hosts.apply(node);
        EtcdVersion version = MemberInspector.version(host, unit);
        FoundMember found = new MemberInspector(host, version).at(node, unit);
        NodeSpec named = NodeSpec.of(found.setting(Setting.NAME).orElse("default"), node.address())
                .withSsh(node.ssh());
        FoundMember member =
                new FoundMember(named, found.unit(), found.found(), found.certificates(), found.host()).placed();
        return new Installed(member, version, data(host, member));
    }

    private static Optional<DataDirectory> data(Host host, FoundMember member) throws InterruptedException {
        Path directory = member.dataDirectory();
        return DataDirectories.on(host)
                .read(directory, member.path(Setting.WAL_DIR).orElse(directory.resolve("member/wal")));
    }

    /** The members of the cluster whose hosts have not been inspected. */
    private static List<NodeSpec> missing(List<Installed> found) {
        List<Member> listed = found.stream()
                .flatMap(each -> each.data().stream())
                .sorted(DataDirectory.BEST_FIRST)
                .flatMap(data -> data.database().stream())
                .map(database -> database.cluster().members().stream()
                        .filter(Member::started)
                        .toList())
                .findFirst()
                .orElse(List.of());
        Set<String> names = found.stream()
                .map(each -> each.member().member().name())
                .collect(Collectors.toCollection(HashSet::new));
        return Adopter.nodes(listed.isEmpty() ? configured(found.getFirst().member()) : listed, Map.of()).stream()
                .filter(node -> names.add(node.name()))
                .toList();
    }

    /** The members in {@code initial-cluster}, which may be out of date. */
    private static List<Member> configured(FoundMember member) {
        return member.list(Setting.INITIAL_CLUSTER).stream()
                .map(entry -> entry.split("=", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new Member(0, parts[0], List.of(parts[1]), List.of(), false))
                .toList();
    }
}
