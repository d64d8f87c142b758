package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.time.Duration;

/** Access to the HTTP pages that members serve at their client URL, with the same TLS settings as calls. */
record HttpPages(TransportSecurity security) {

    HttpClient client(Endpoint endpoint, Duration connectTimeout) {
        HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(connectTimeout);
        if (secure(endpoint)) {
            builder.sslContext(security.context(security.behindTunnel(endpoint)));
        }
        return builder.build();
    }

    /** Whether pages of {@code endpoint} are read with TLS. */
    boolean secure(Endpoint endpoint) {
        return security.secure(endpoint);
    }

    /** @param path beginning with a slash */
    URI address(Endpoint endpoint, String path) {
        String place = security.tunnel(endpoint)
                        .map(Tunnels.Tunnel::entrance)
                        .map(entrance -> entrance.getAddress().getHostAddress() + ":" + entrance.getPort())
                        .orElse(endpoint.authority())
                + path;
        try {
            URI page = new URI((secure(endpoint) ? "https://" : "http://") + place);
            if (endpoint.socket().isEmpty() && page.getHost() != null) {
                return page;
            }
            throw unreadable(place);
        } catch (URISyntaxException e) {
            throw unreadable(place);
        }
    }

    private static OperatorException unreadable(String place) {
        return OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "cannot read " + place + ": the address is not a valid HTTP URL",
                "specify the member's endpoint as an IP address, or as a host name without underscores");
    }
}
