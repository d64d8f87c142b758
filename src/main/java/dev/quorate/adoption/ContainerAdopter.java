package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.container.HostContainers;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.SshSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Adopts a cluster whose members are containers.
 *
 * @param wanted the name of one container or of its unit, if the hosts have several clusters
 */
record ContainerAdopter(Function<NodeSpec, Host> hosts, Optional<String> wanted, SshSpec ssh) {

    /** Empty if the hosts that answer run no etcd in a container, or if one without a container is meant. */
    Optional<Adoption> adopt(String name, List<NodeSpec> given, Map<String, OperatorException> failures)
            throws InterruptedException {
        List<FoundContainer> all = new ArrayList<>(search(given, failures));
        List<FoundContainer> candidates = all.stream()
                .filter(found -> wanted.map(found::isCalled).orElse(!found.besideNativeEtcd()))
                .toList();
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        FoundContainer first = candidates.getFirst();
        List<Member> listed = listed(first, all);
        Map<String, String> peers = peers(first, listed);
        requireOneCluster(first, candidates, peers);
        SshSpec login = given.getFirst().ssh();
        Map<String, FoundContainer> members = among(first, all, peers);
        List<NodeSpec> further = peers.entrySet().stream()
                .filter(peer -> !members.containsKey(peer.getKey()))
                .map(peer -> first.hostOfPeer(peer.getValue()))
                .distinct()
                .filter(address ->
                        given.stream().noneMatch(node -> node.address().equals(address)))
                .map(address -> NodeSpec.of(address, address).withSsh(login))
                .toList();
        all.addAll(search(further, failures));
        List<Member> omitted = listed.stream()
                .filter(member ->
                        member.sharesName(listed) && !peers.containsValue(String.join(",", member.peerUrls())))
                .toList();
        return Optional.of(adoption(name, first, among(first, all, peers), peers, login)
                .comparedWith(new ListedMembers(listed, List.of(), omitted)));
    }

    private List<FoundContainer> search(List<NodeSpec> nodes, Map<String, OperatorException> failures)
            throws InterruptedException {
        List<List<FoundContainer>> found = ParallelWork.onHosts(nodes, node -> {
            try {
                return searchAsAnyUser(node);
            } catch (OperatorException e) {
                failures.put(node.address(), e);
                return List.<FoundContainer>of();
            }
        });
        return found.stream().flatMap(List::stream).toList();
    }

    /** A user in the group docker can inspect containers without being root. */
    private List<FoundContainer> searchAsAnyUser(NodeSpec node) throws InterruptedException {
        try {
            return search(node);
        } catch (OperatorException e) {
            List<FoundContainer> found = e.failure().refusal() == Refusal.NOT_ROOT
                    ? search(node.withSsh(node.ssh().withoutSudo()))
                    : List.of();
            if (found.isEmpty()) {
                throw e;
            }
            return found;
        }
    }

    private List<FoundContainer> search(NodeSpec node) throws InterruptedException {
        Host host = hosts.apply(node);
        new InstallationSurvey(host).ofFirstContact(wanted.orElse(ServiceSpec.DEFAULT.name()));
        HostContainers containers = HostContainers.on(host);
        return containers.members().stream()
                .map(member -> new FoundContainer(node, member, containers.hasNativeEtcd()))
                .toList();
    }

    /** The member list in the most complete data of the cluster. */
    private static List<Member> listed(FoundContainer first, List<FoundContainer> all) throws InterruptedException {
        Map<String, String> configured = first.configuredPeers();
        List<StoredIdentity> data = new ArrayList<>();
        for (FoundContainer member : among(first, all, configured).values()) {
            if (!member.withoutRoot()) {
                member.data().ifPresent(data::add);
            }
        }
        return Roster.lists(data.stream()).findFirst().orElse(List.of());
    }

    /** The peer URLs by member name: from the member list, or else from {@code initial-cluster}. */
    private static Map<String, String> peers(FoundContainer first, List<Member> listed) {
        Map<String, String> peers = new TreeMap<>(first.configuredPeers());
        listed.stream()
                .filter(Member::started)
                .forEach(member -> peers.put(member.name(), String.join(",", member.peerUrls())));
        return peers;
    }

    private static Map<String, FoundContainer> among(
            FoundContainer first, List<FoundContainer> all, Map<String, String> peers) {
        Map<String, FoundContainer> members = new TreeMap<>(Map.of(first.name(), first));
        all.stream()
                .filter(other -> first.mayHavePeer(other, peers))
                .forEach(other -> members.putIfAbsent(other.name(), other));
        return members;
    }

    private void requireOneCluster(FoundContainer first, List<FoundContainer> candidates, Map<String, String> peers) {
        Map<String, FoundContainer> members = among(first, candidates, peers);
        for (FoundContainer other : candidates) {
            if (!members.containsValue(other)) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the containers %s and %s are not members of the same cluster"
                                .formatted(first.described(), other.described()),
                        "specify one host, and a container of the cluster that you want to adopt: --unit "
                                + first.id().name());
            }
        }
    }

    private Adoption adoption(
            String name,
            FoundContainer first,
            Map<String, FoundContainer> found,
            Map<String, String> peers,
            SshSpec login)
            throws InterruptedException {
        EtcdVersion version = first.version();
        List<NodeSpec> members = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        for (Map.Entry<String, String> peer : peers.entrySet()) {
            FoundContainer container = found.get(peer.getKey());
            NodeSpec member =
                    container == null ? first.guess(peer.getKey(), peer.getValue(), version) : container.spec(version);
            members.add(member.ssh().equals(login) ? member.withSsh(SshSpec.UNSET) : member);
            if (container == null) {
                remarks.add(("%s: no container was found on %s. Its settings are assumed to match those of %s; when the"
                                + " host is available, adopt the cluster again with --force")
                        .formatted(member.name(), member.address(), first.name()));
            } else if (container.withoutRoot()) {
                remarks.add("%s can be inspected, but a repair needs root or sudo on %s"
                        .formatted(member.name(), member.address()));
            } else {
                container
                        .container()
                        .limitation()
                        .ifPresent(limit ->
                                remarks.add("%s can be inspected and backed up, but not repaired or restarted: %s"
                                        .formatted(member.name(), limit.reason())));
            }
        }
        ClusterSpec spec = ClusterSpec.of(name, members)
                .withToken(first.container()
                        .settings()
                        .get(Setting.INITIAL_CLUSTER_TOKEN)
                        .orElse(Adoption.DEFAULT_TOKEN))
                .withEtcd(EtcdSpec.DEFAULT.withVersion(version).withSource(new EtcdSpec.Source.Present()))
                .withConfiguration(first.configuration())
                .withService(ServiceSpec.CONTAINERS)
                .withSsh(ssh.overlaidBy(login));
        return new Adoption(spec, remarks, true);
    }
}
