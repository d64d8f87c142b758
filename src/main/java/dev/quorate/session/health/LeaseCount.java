package dev.quorate.session.health;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Leases;
import java.util.List;

/**
 * The number of leases, and of those without keys: clients granted them but do not use them.
 *
 * @param all number of leases in the cluster
 * @param looked how many of them were checked
 * @param unused how many of the checked leases have no keys
 */
public record LeaseCount(int all, int looked, int unused) {

    /** @param sample the maximum number of leases to check, each with a request */
    public static LeaseCount of(EtcdClient client, int sample) {
        Leases leases = client.leases();
        List<Long> ids = leases.list().ids();
        List<Long> some = ids.subList(0, Math.min(sample, ids.size()));
        long unused = some.stream()
                .map(id -> leases.timeToLive(id, true))
                .filter(lease -> lease.ttl() >= 0 && lease.keys().isEmpty())
                .count();
        return new LeaseCount(ids.size(), some.size(), (int) unused);
    }

    public String text() {
        if (unused == 0 && looked == all) {
            return "%d lease%s".formatted(all, all == 1 ? "" : "s");
        }
        String of = looked < all ? " of the first " + looked : "";
        return "%d lease%s, of which %d%s %s no keys"
                .formatted(all, all == 1 ? "" : "s", unused, of, unused == 1 ? "has" : "have");
    }
}
