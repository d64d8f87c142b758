package dev.quorate.session;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.ResponseHeader;
import java.time.Duration;
import java.util.Optional;

/** The newest revision of a cluster, as the first member that answers knows it. */
public final class NewestRevision {

    private NewestRevision() {}

    /** Empty if no endpoint answers within {@code deadline}, or if the user lacks the permission. */
    public static Optional<Long> of(EtcdClient client, Duration deadline) throws InterruptedException {
        return header(client, deadline).map(ResponseHeader::revision);
    }

    /** As {@link #of}, with the rest of the response header, such as the cluster id. */
    public static Optional<ResponseHeader> header(EtcdClient client, Duration deadline) throws InterruptedException {
        return EndpointQuery.untilFirst(client.endpoints(), deadline, client.maintenance()::status).stream()
                .flatMap(reply -> reply.value().stream())
                .map(EndpointStatus::header)
                .findFirst();
    }
}
