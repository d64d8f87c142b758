package dev.quorate.adapter.etcd.grpc;

import io.etcd.jetcd.api.KeyValue;
import java.util.List;

/** The rest of a range, page by page in key order. The first page is requested at once. */
interface PageSource extends AutoCloseable {

    /** The key-values of the next page; empty at the end. */
    List<KeyValue> next();

    /** Cancels what is still being fetched. */
    @Override
    void close();
}
