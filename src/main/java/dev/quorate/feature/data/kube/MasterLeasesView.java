package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The addresses that API servers have registered for the service {@code kubernetes}. */
record MasterLeasesView(List<MasterLease> leases) implements TableView {
    /** An API server renews its key every 10 seconds, with a lease of 15. A much longer lease is not from an API server. */
    private static final long MAX_TTL = 120;

    private static final RowLayout<MasterLease> COLUMNS = new RowLayout<MasterLease>()
            .text("address", MasterLease::address)
            .number("ttl", MasterLease::ttl)
            .shownAs(lease -> lease.ttl() < 0 ? "" : lease.ttl() + "s")
            .flag("stale", MasterLease::stale)
            .notInTable()
            .text("state", MasterLease::state);

    /** @param ttl seconds left; negative if the lease has ended or there is none */
    record MasterLease(String address, KeyValue stored, long ttl) {
        boolean stale() {
            return ttl < 0 || ttl > MAX_TTL;
        }

        String state() {
            if (!stale()) {
                return "live";
            }
            if (stored.lease() == 0) {
                return "stale: no lease, never expires";
            }
            return ttl < 0 ? "stale: its lease has ended" : "stale: its lease is too long";
        }
    }

    static MasterLeasesView of(KubeRegistry registry, Leases leases) {
        registry.requireAny();
        List<MasterLease> found = new ArrayList<>();
        try (RangePages all = registry.below("masterleases/")) {
            for (KeyValue stored : all.keyValues()) {
                long ttl = stored.lease() == 0
                        ? -1
                        : leases.timeToLive(stored.lease(), false).ttl();
                found.add(new MasterLease(registry.nameOf(stored).name(), stored, ttl));
            }
        }
        return new MasterLeasesView(found);
    }

    /** @throws OperatorException with the lines that remove the stale keys, if there are any */
    void requireNoneStale() {
        String removals = leases.stream()
                .filter(MasterLease::stale)
                .map(lease -> "del " + Quoting.of(lease.stored().key().unsafeArray()))
                .collect(Collectors.joining("; "));
        if (!removals.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the Service 'kubernetes' sends clients to stale API server addresses",
                    "if no API server is running at those addresses, run: " + removals);
        }
    }

    @Override
    public Tree tree() {
        return COLUMNS.tree(leases);
    }

    @Override
    public Table table() {
        return COLUMNS.table(leases).withCaption(leases.isEmpty() ? "no API server is registered" : "");
    }
}
