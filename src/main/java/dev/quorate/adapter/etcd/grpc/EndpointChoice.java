package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.ResponseHeader;
import java.util.Collection;
import java.util.List;

/** Chooses the endpoint for a call. */
interface EndpointChoice {
    /** Any endpoint that is ready. */
    EndpointChoice ANY = (calls, _, avoided) -> calls.channels().connect(calls.endpoints(), avoided);

    /** A ready channel to one of the endpoints of {@code calls}. Those in {@code avoided} are tried last. */
    ReadyChannel connect(Calls calls, Rpc<?, ?> rpc, Collection<Endpoint> avoided) throws InterruptedException;

    /** Whether some endpoints may belong to a cluster that a recovery has replaced. */
    default boolean expectsTwoClusters() {
        return false;
    }

    /** Whether the member that has sent {@code header} from {@code endpoint} belongs to such a cluster. */
    default boolean isRetired(Endpoint endpoint, ResponseHeader header) {
        return false;
    }

    /** See {@link dev.quorate.adapter.etcd.EtcdClient#avoid}. */
    default void avoid(List<Endpoint> foreign) {}

    /** Receives the answer to a call that could have gone to several endpoints. */
    default void answered(Endpoint endpoint, Object answer) {}
}
