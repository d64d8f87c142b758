package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.Interruption;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range with one request for each page, and fetches the next page while one is read.
 *
 * <p>Pages are large, because etcd up to 3.5 counts the whole rest of the range for each one. They are not larger,
 * because both client and server hold them in memory.
 */
final class FetchedPages implements PageSource {

    private final Function<RangeRequest, RangeResponse> fetch;
    private RestOfRange rest;
    private @Nullable FutureTask<RangeResponse> ahead;

    FetchedPages(Function<RangeRequest, RangeResponse> fetch, RestOfRange rest) {
        this.fetch = fetch;
        this.rest = rest;
        this.ahead = fetchAhead();
    }

    @Override
    public List<KeyValue> next() {
        if (ahead == null) {
            return List.of();
        }
        RangeResponse page = await(ahead);
        rest = rest.after(page);
        ahead = fetchAhead();
        return page.getKvsList();
    }

    @Override
    public void close() {
        if (ahead != null) {
            ahead.cancel(true);
        }
    }

    private @Nullable FutureTask<RangeResponse> fetchAhead() {
        if (rest.isEmpty()) {
            return null;
        }
        RangeRequest next = rest.nextPage();
        FutureTask<RangeResponse> task = new FutureTask<>(() -> fetch.apply(next));
        Thread.ofVirtual().name("next page").start(task);
        return task;
    }

    private static RangeResponse await(FutureTask<RangeResponse> task) {
        try {
            return task.get();
        } catch (InterruptedException e) {
            task.cancel(true);
            throw new Interruption(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
