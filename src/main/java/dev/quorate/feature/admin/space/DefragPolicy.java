package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Endpoint;
import java.util.Map;

/**
 * The conditions under which a member is defragmented.
 *
 * @param rule which members are worth it
 * @param quotas database quotas in bytes by endpoint, as far as they are known
 * @param disk reports the free disk space, which must fit the new file next to the old one
 * @param force whether to defragment releases of etcd that can corrupt data by it
 * @param outage whether the cluster may lose its quorum in the meantime
 */
record DefragPolicy(DefragRule rule, Map<Endpoint, Long> quotas, FreeDisk disk, boolean force, boolean outage) {
    DefragPolicy {
        quotas = Map.copyOf(quotas);
    }
}
