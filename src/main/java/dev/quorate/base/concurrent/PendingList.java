package dev.quorate.base.concurrent;

import java.util.List;

/** One {@link Pending} result for each of several items, for a caller that reads them in order and may stop early. */
public record PendingList<R>(List<Pending<R>> results) implements AutoCloseable {

    /** @param inAdvance see {@link Pending#of} */
    public static <T, R> PendingList<R> of(boolean inAdvance, List<T> items, ParallelWork.Work<T, R> work) {
        return new PendingList<>(items.stream()
                .map(item -> Pending.of(inAdvance, () -> work.on(item)))
                .toList());
    }

    public R get(int index) throws InterruptedException {
        return results.get(index).get();
    }

    @Override
    public void close() {
        results.forEach(Pending::close);
    }
}
