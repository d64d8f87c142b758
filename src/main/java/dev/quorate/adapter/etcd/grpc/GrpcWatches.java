package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches;
import java.util.function.Consumer;

/** The Watch service. Each watch has its own stream. */
record GrpcWatches(Calls calls) implements Watches {

    @Override
    public Watch open(WatchRequest request, Consumer<WatchResponse> listener) {
        return RunningWatch.begin(calls, request, listener);
    }
}
