package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ContainerSpec;
import dev.quorate.model.spec.file.ClusterFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the member behind an endpoint, in the saved cluster and in what commands work with but have not saved yet. */
final class HostedMembers {

    private final ClusterDirectory directory;
    private final Map<String, HostedMember> byAddress = new LinkedHashMap<>();
    private long fileTime;
    private long addedAt;

    HostedMembers(ClusterDirectory directory) {
        this.directory = directory;
    }

    /** Earlier members stay known, because one that moves still serves at its old address. */
    synchronized void add(ClusterSpec cluster) {
        members(cluster).forEach(member -> byAddress.put(member.address(), member));
        addedAt = modified();
    }

    synchronized Optional<HostedMember> at(Endpoint endpoint) {
        if (!HostedMember.isTcp(endpoint) || endpoint.host().endsWith(ContainerSpec.TUNNEL_DOMAIN)) {
            return Optional.empty();
        }
        readFile();
        String host = endpoint.host();
        return Optional.ofNullable(byAddress.get(host))
                .or(() -> only(member -> member.isCalled(host)))
                .or(() -> only(member -> member.advertises(host)));
    }

    /** A name that several members share, such as that of a load balancer, belongs to none of them. */
    private Optional<HostedMember> only(Predicate<HostedMember> matches) {
        List<HostedMember> found = byAddress.values().stream().filter(matches).toList();
        long members =
                found.stream().map(member -> member.spec().name()).distinct().count();
        return members == 1 ? Optional.of(found.getLast()) : Optional.empty();
    }

    private void readFile() {
        long now = modified();
        if (now == fileTime) {
            return;
        }
        fileTime = now;
        try {
            ClusterSpec saved = KnownCluster.withoutDraft(ClusterFile.read(directory.file()), directory)
                    .spec();
            members(saved)
                    .forEach(member ->
                            byAddress.merge(member.address(), member, (known, read) -> now == addedAt ? known : read));
        } catch (OperatorException e) {
            Tolerated.failure("read the hosts in " + directory.file(), e);
        }
    }

    /** Zero if there is no file. */
    private long modified() {
        return directory.file().toFile().lastModified();
    }

    private static Stream<HostedMember> members(ClusterSpec cluster) {
        return MemberRuntime.of(cluster).site().hasSshHosts()
                ? cluster.members().stream().map(member -> new HostedMember(cluster, member))
                : Stream.empty();
    }
}
