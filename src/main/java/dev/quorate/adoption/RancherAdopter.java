package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.hosts.RancherServer;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.SshSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adopts the etcd of k3s or RKE2. A server that a restore has left behind stays a member until it has joined again.
 *
 * @param named whether the operator has named their unit; otherwise an etcd that runs in a unit of its own is meant
 */
record RancherAdopter(Function<NodeSpec, Host> hosts, boolean named, SshSpec ssh) {

    private static final int LOG_LINES = 2000;
    private static final Pattern PEER_HOST = Pattern.compile("https://\\[?([\\p{XDigit}.:]+?)]?:2380");

    /** What both systems write into {@code db/etcd/config}, for a server that has lost that file. */
    private static final String USUAL_SETTINGS = """
            data-dir: '{dir}/db/etcd'
            advertise-client-urls: https://{host}:2379
            initial-advertise-peer-urls: https://{host}:2380
            listen-client-urls: https://127.0.0.1:2379,https://{host}:2379
            listen-peer-urls: https://127.0.0.1:2380,https://{host}:2380
            listen-metrics-urls: http://127.0.0.1:2381
            client-transport-security:
              cert-file: '{dir}/tls/etcd/server-client.crt'
              key-file: '{dir}/tls/etcd/server-client.key'
              trusted-ca-file: '{dir}/tls/etcd/server-ca.crt'
              client-cert-auth: true
            peer-transport-security:
              cert-file: '{dir}/tls/etcd/peer-server-client.crt'
              key-file: '{dir}/tls/etcd/peer-server-client.key'
              trusted-ca-file: '{dir}/tls/etcd/peer-ca.crt'
              client-cert-auth: true
            """;

    /**
     * @param config the text of etcd's configuration file; empty if there is none
     * @param remembered for a server without data, or alone after a rescue, the hosts of the peer URLs in its settings, its log and its newest copy
     */
    private record Found(NodeSpec reached, RancherServer server, String config, List<String> remembered) {

        /** The hosts that may be servers of its cluster. */
        Stream<String> peers() {
            return Stream.concat(
                    Stream.concat(server.listed().stream(), server.beforeReset().stream())
                            .flatMap(member -> member.peerHosts().stream()),
                    remembered.stream());
        }
    }

    /** Empty if none of the hosts that answer is a server of either system. */
    Optional<Adoption> adopt(String name, List<NodeSpec> given, Map<String, OperatorException> failures)
            throws InterruptedException {
        List<Found> found = new ArrayList<>(search(
                given.stream()
                        .filter(node -> !failures.containsKey(node.address()))
                        .toList(),
                failures));
        if (found.isEmpty() || (!named && hasOwnUnit(found.getFirst()))) {
            return Optional.empty();
        }
        SshSpec login = given.getFirst().ssh();
        Set<String> tried = given.stream().map(NodeSpec::address).collect(Collectors.toCollection(HashSet::new));
        var rule = new LoopbackRule(List.copyOf(tried));
        for (int known = 0; known < found.size(); ) {
            known = found.size();
            found.addAll(search(
                    found.stream()
                            .flatMap(Found::peers)
                            .filter(rule::allows)
                            .filter(address -> found.stream()
                                    .noneMatch(each -> each.server().addresses().has(address)))
                            .filter(tried::add)
                            .map(address -> NodeSpec.of(address, address).withSsh(login))
                            .toList(),
                    failures));
        }
        Found first = found.getFirst();
        if (found.size() == 1
                && failures.isEmpty()
                && first.server().listed().isEmpty()
                && first.server().copies().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the server on %s has no data and no snapshot, and nothing there names another server"
                            .formatted(first.reached().address()),
                    Hint.fix(
                                    "specify another server with --hosts, and do not start this one, because it would create a new cluster; if it was the only one, copy a snapshot into its snapshot directory")
                            .thenRepeat());
        }
        return Optional.of(adoption(name, found, login, failures));
    }

    private List<Found> search(List<NodeSpec> nodes, Map<String, OperatorException> failures)
            throws InterruptedException {
        return ParallelWork.onHosts(nodes, node -> {
                    try {
                        Host host = hosts.apply(node);
                        Optional<RancherServer> server = RancherServer.on(host);
                        return server.isEmpty()
                                ? Optional.<Found>empty()
                                : Optional.of(found(node, host, server.get()));
                    } catch (OperatorException e) {
                        failures.put(node.address(), e);
                        return Optional.<Found>empty();
                    }
                })
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Found found(NodeSpec node, Host host, RancherServer server) throws InterruptedException {
        String config = host.files().presentText(configFile(server)).orElse("");
        List<String> remembered = new ArrayList<>();
        if (server.listed().isEmpty() || (server.listed().size() == 1 && server.wasRescued())) {
            ServiceSpec service = server.settings().service();
            List<String> log =
                    MemberRuntime.of(service).lifeCycle().services(host).logTail(service.unit(), LOG_LINES);
            PEER_HOST.matcher(config + String.join("\n", log)).results().forEach(url -> remembered.add(url.group(1)));
            server.listedInCopy(host).forEach(member -> remembered.addAll(member.peerHosts()));
            server.settings().joinsAt().ifPresent(remembered::add);
        }
        return new Found(node, server, config, remembered);
    }

    static boolean isUnit(String unit) {
        return List.of(ServiceSpec.K3S.name(), ServiceSpec.RKE2.name()).contains(MemberInspector.bare(unit));
    }

    private boolean hasOwnUnit(Found found) throws InterruptedException {
        return EtcdProcess.on(hosts.apply(found.reached())).stream().anyMatch(process -> !isUnit(process.unit()));
    }

    private static Path configFile(RancherServer server) {
        return server.settings().dataDirectory().resolve("config");
    }

    /** The server whose member list counts: one that was restored, else that with the newest data of the cluster with the most servers. */
    private static Found newest(List<Found> found) {
        return found.stream()
                .min(Comparator.comparing((Found one) ->
                                found.stream().noneMatch(other -> one.server().hasLeftBehind(other.server())))
                        .thenComparing(one -> one.server().data().isEmpty())
                        .thenComparingLong(one -> -found.stream()
                                .filter(other -> one.server().listed().stream().anyMatch(other.server()::isAt))
                                .count())
                        .thenComparingLong(one -> -one.server()
                                .data()
                                .map(StoredIdentity::revision)
                                .orElse(0L)))
                .orElseThrow();
    }

    private Adoption adoption(String name, List<Found> found, SshSpec login, Map<String, OperatorException> failures)
            throws InterruptedException {
        RancherServer newest = newest(found).server();
        List<Member> listed = newest.listed();
        EtcdVersion version = newest.data()
                .flatMap(StoredIdentity::database)
                .flatMap(database -> database.cluster().clusterVersion())
                .flatMap(EtcdBinaries::releaseOf)
                .orElse(EtcdSpec.DEFAULT.version());
        Map<String, FoundMember> members = new TreeMap<>();
        for (Found each : found) {
            Optional<Member> entry = listed.stream().filter(each.server()::isAt).findFirst();
            if (entry.isPresent() || each.server().listed().isEmpty() || newest.hasLeftBehind(each.server())) {
                FoundMember member = member(each, entry, version);
                members.putIfAbsent(member.member().name(), member);
            }
        }
        List<NodeSpec> unread = unread(listed, found, failures.keySet());
        Map<String, Failure> reasons = new TreeMap<>();
        unread.forEach(node -> reasons.put(
                node.address(),
                Optional.ofNullable(failures.get(node.address()))
                        .map(OperatorException::failure)
                        .orElseGet(() -> Failure.of(
                                ExitCode.INVALID_INPUT,
                                "it is not a server of "
                                        + newest.settings().service().system()))));
        ClusterSpec derived = Adoption.of(name, List.copyOf(members.values()), version, ssh.overlaidBy(login))
                .spec();
        ClusterSpec spec = asServers(derived, newest, version);
        return HostAdopter.sorted(new Adoption(spec, List.of(), true).withUnread(unread, reasons), login);
    }

    /** Without a member list, the hosts that were remembered are all that is known of the others. */
    private static List<NodeSpec> unread(List<Member> listed, List<Found> found, Set<String> failed) {
        if (listed.isEmpty()) {
            return failed.stream()
                    .map(address -> NodeSpec.of(address.replace(':', '-'), address))
                    .toList();
        }
        return Adopter.nodes(
                listed.stream()
                        .filter(Member::started)
                        .filter(member ->
                                found.stream().noneMatch(each -> each.server().isAt(member)))
                        .toList(),
                Map.of());
    }

    private static ClusterSpec asServers(ClusterSpec derived, RancherServer newest, EtcdVersion version) {
        return derived.withService(newest.settings().service())
                .withEtcd(EtcdSpec.DEFAULT.withVersion(version).withSource(new EtcdSpec.Source.Present()))
                .withConfiguration(derived.configuration()
                        .withFiles(configFile(newest), derived.configuration().dataDirectory()))
                .withMembers(derived.members().stream()
                        .map(member -> member.withOverrides(MemberOverrides.NONE.withOptions(
                                member.overrides().options(), member.overrides().unset())))
                        .toList());
    }

    /** @param entry of its host in the member list, whose name it keeps until it has joined again */
    private FoundMember member(Found found, Optional<Member> entry, EtcdVersion version) throws InterruptedException {
        RancherServer server = found.server();
        String address = entry.flatMap(member -> member.peerHosts().stream().findFirst())
                .orElse(found.reached().address());
        String name = Stream.of(entry.map(Member::name).orElse(""), server.name(), address.replace(':', '-'))
                .filter(NodeSpec::isValidName)
                .findFirst()
                .orElse("server");
        String config = found.config().isEmpty()
                ? USUAL_SETTINGS
                        .replace("{host}", address.contains(":") ? "[" + address + "]" : address)
                        .replace(
                                "{dir}",
                                server.settings().directory().toString().replace("'", "''"))
                : found.config();
        FoundSettings settings = read(config, version);
        ServiceSpec service = server.settings().service();
        var unit = new FoundUnit(service.name(), service.file(), "");
        return new FoundMember(
                        NodeSpec.of(name, found.reached().address())
                                .withSsh(found.reached().ssh()),
                        unit,
                        settings,
                        new MemberInspector(hosts.apply(found.reached()), version).certificates(unit, settings),
                        FoundHost.NONE)
                .placed();
    }

    private static FoundSettings read(String config, EtcdVersion version) {
        return new ConfigurationReader(_ -> Optional.of(config), Optional.of(version))
                .ofProcess(List.of("--config-file", "/config"), Map.of());
    }
}
