package dev.quorate.adapter.etcd;

import java.util.List;

/** Knows where members serve their HTTP pages if their client port serves only gRPC. */
@FunctionalInterface
public interface PagePorts {

    PagePorts NONE = _ -> List.of();

    /** The other URLs of the member at {@code endpoint} that serve its metrics and health checks. */
    List<Endpoint> of(Endpoint endpoint);
}
