package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Which members of a cluster move to which hosts.
 *
 * @param addresses the addresses of the new hosts, by the names of the members
 */
record MemberMigration(Map<String, String> addresses) {

    MemberMigration {
        addresses = Collections.unmodifiableMap(new LinkedHashMap<>(addresses));
    }

    /**
     * @param members each a member with the address of its new host
     * @throws OperatorException if a member is named twice
     */
    static MemberMigration of(List<NodeSpec> members) {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (NodeSpec member : members) {
            if (addresses.put(member.name(), member.address()) != null) {
                throw OperatorException.of(ExitCode.BAD_ARGUMENTS, member.name() + " is specified twice");
            }
        }
        return new MemberMigration(addresses);
    }

    /**
     * The members that have not arrived on their new hosts yet.
     *
     * @throws OperatorException if the cluster has no such member, or if a new address is already that of another one
     */
    List<String> open(KnownCluster cluster) {
        KnownCluster migrated = cluster;
        List<String> open = new ArrayList<>();
        JoinedMembers joined = JoinedMembers.of(cluster.clusterDirectory());
        for (Map.Entry<String, String> member : addresses.entrySet()) {
            String name = member.getKey();
            boolean named = cluster.member(name).address().equals(member.getValue());
            if (!named) {
                migrated = to(migrated, name);
            }
            if (!named || !joined.has(name)) {
                open.add(name);
            }
        }
        return open;
    }

    /** The cluster with {@code member} on its new host. */
    KnownCluster to(KnownCluster cluster, String member) {
        String address = addresses.getOrDefault(member, "");
        return cluster.member(member).address().equals(address)
                ? cluster
                : cluster.with(text -> text.withAddress(member, address));
    }

    /** The cluster with all members on their new hosts. */
    KnownCluster complete(KnownCluster cluster) {
        KnownCluster migrated = cluster;
        for (String member : addresses.keySet()) {
            migrated = to(migrated, member);
        }
        return migrated;
    }
}
