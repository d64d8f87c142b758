package dev.quorate.cluster.identity;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.ResponseHeader;

/**
 * A member of the old cluster whose host took no part in a recovery. If it comes back, it still has the old data.
 *
 * @param address of its host
 * @param endpoint host and port at which it served clients
 * @param clusterId of the old cluster; 0 if that is not known
 * @param memberId 0 if it is not known
 */
public record ExcludedMember(String name, String address, String endpoint, long clusterId, long memberId) {
    /** A member whose IDs are not known. */
    public static ExcludedMember of(String name, String address, Endpoint endpoint) {
        return new ExcludedMember(name, address, endpoint.authority(), 0, 0);
    }

    /**
     * Whether it is the one that has sent {@code header} from the endpoint {@code authority}, as far as is known.
     *
     * @param recovered the ID of the cluster that has replaced its own
     */
    boolean matches(String authority, ResponseHeader header, long recovered) {
        if (memberId != 0) {
            return header.clusterId() == clusterId && header.memberId() == memberId;
        }
        return authority.equals(endpoint)
                && header.clusterId() != recovered
                && (clusterId == 0 || header.clusterId() == clusterId);
    }

    /** Whether both are the same member on the same host. */
    public boolean isSameAs(ExcludedMember other) {
        return name.equals(other.name) && address.equals(other.address);
    }
}
