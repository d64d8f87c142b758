package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import java.util.Collection;
import java.util.List;

/** Keeps an operation to the cluster that it has probed last. The host of a member may run another one. */
final class ProbedCluster implements EndpointChoice {

    private volatile List<Endpoint> foreign = List.of();

    @Override
    public void avoid(List<Endpoint> found) {
        foreign = List.copyOf(found);
    }

    @Override
    public ReadyChannel connect(Calls calls, Rpc<?, ?> rpc, Collection<Endpoint> avoided) throws InterruptedException {
        List<Endpoint> own = calls.endpoints().stream()
                .filter(endpoint -> !foreign.contains(endpoint))
                .toList();
        return calls.channels().connect(own.isEmpty() ? calls.endpoints() : own, avoided);
    }
}
