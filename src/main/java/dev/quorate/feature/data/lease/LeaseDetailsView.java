package dev.quorate.feature.data.lease;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Leases;
import dev.quorate.base.concurrent.BoundedCalls;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** The list of leases at a terminal, with the TTL and the first keys of each. */
record LeaseDetailsView(Leases.LeaseList leases, List<List<String>> rows) implements TableView {

    /** Each lease takes one request. */
    static final int MAX_LEASES = 2_000;

    private static final int REQUESTS_AT_ONCE = 16;
    private static final int KEYS_SHOWN = 3;

    static LeaseDetailsView read(Leases client, Leases.LeaseList leases) throws InterruptedException {
        Map<Long, List<String>> rows = new ConcurrentSkipListMap<>();
        try (BoundedCalls calls = new BoundedCalls(REQUESTS_AT_ONCE)) {
            for (long id : leases.ids()) {
                calls.begin(() -> rows.put(id, row(client, id)));
            }
            calls.awaitAll();
        }
        return new LeaseDetailsView(leases, List.copyOf(rows.values()));
    }

    private static List<String> row(Leases client, long id) {
        Cells row = new Cells().text(LeaseText.id(id));
        try {
            Leases.TimeToLive lease = client.timeToLive(id, true);
            return lease.ttl() < 0
                    ? row.cell(Cell.NONE).cell(Cell.NONE.shownAs("expired")).text("")
                    : row.cell(time(lease.grantedTtl())).cell(time(lease.ttl())).text(keys(lease.keys()));
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.NOT_PERMITTED) {
                throw e;
            }
            return row.cell(Cell.NONE).cell(Cell.NONE).cell(Cell.NONE.shownAs("(permission denied)"));
        }
    }

    private static Cell time(long seconds) {
        return Cell.of(seconds).shownAs(DurationText.text(Duration.ofSeconds(seconds)));
    }

    private static String keys(List<Bytes> keys) {
        String first = keys.stream()
                .sorted()
                .limit(KEYS_SHOWN)
                .map(key -> Quoting.shown(key.unsafeArray()))
                .collect(Collectors.joining(", "));
        return keys.size() > KEYS_SHOWN ? first + " and " + (keys.size() - KEYS_SHOWN) + " more" : first;
    }

    @Override
    public Tree tree() {
        return new LeaseListView(leases).tree();
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("lease", "ttl", "remaining", "keys"), rows);
    }
}
