package dev.quorate.base.concurrent;

import dev.quorate.base.failure.OperatorException;
import java.util.List;

/**
 * Makes queries at the same time only to fill the memory of their hosts, so that their reads travel in a few requests. The code that
 * needs an answer then makes the query again, and is told of any failure.
 */
public final class Survey {

    private static final ParallelWork QUERIES = new ParallelWork(64);

    private Survey() {}

    public static void of(List<? extends Pending.Work<?>> queries) throws InterruptedException {
        QUERIES.all(queries, Survey::succeeds);
    }

    private static boolean succeeds(Pending.Work<?> query) throws InterruptedException {
        try {
            query.run();
            return true;
        } catch (OperatorException _) {
            return false;
        }
    }
}
