package dev.quorate.testing.patroni;

import dev.quorate.testing.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** Inserts rows into whichever node accepts writes, and remembers those that PostgreSQL has reported as committed. */
public final class RowWriter implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofMillis(300);

    private final PatroniCluster cluster;
    private final List<Integer> committed = new CopyOnWriteArrayList<>();
    private final AtomicInteger refused = new AtomicInteger();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = new Thread(this::write, "row writer");

    private RowWriter(PatroniCluster cluster) {
        this.cluster = cluster;
    }

    /** A cluster can have one writer. */
    public static RowWriter start(PatroniCluster cluster) {
        cluster.write("create table written (id integer primary key)");
        var writer = new RowWriter(cluster);
        writer.thread.setDaemon(true);
        writer.thread.start();
        return writer;
    }

    private void write() {
        try {
            for (int id = 1; !closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS); id++) {
                insert(id);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void insert(int id) {
        try {
            cluster.write("insert into written values (%d)".formatted(id));
            committed.add(id);
        } catch (IllegalStateException _) {
            refused.incrementAndGet();
        }
    }

    /** Waits until {@code count} more rows have been committed. */
    public void awaitMore(int count) {
        int wanted = committed.size() + count;
        Waits.await(count + " more committed rows")
                .atMost(PatroniCluster.PATIENCE)
                .until(() -> committed.size() >= wanted);
    }

    /** The number of inserts that failed, as when there was no primary. */
    public int refused() {
        return refused.get();
    }

    /** The committed rows that the present primary does not have. */
    public List<Integer> lost() {
        List<Integer> expected = List.copyOf(committed);
        Set<Integer> found = cluster.write("select id from written")
                .lines()
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
        return expected.stream().filter(id -> !found.contains(id)).toList();
    }

    @Override
    public void close() {
        closed.countDown();
        Waits.await("the end of the writer").until(() -> !thread.isAlive());
    }
}
