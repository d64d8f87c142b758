package dev.quorate.cluster.start;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds two listen URLs of one member that need the same socket. etcd then reports a port in use that no process has. */
final class ListenOverlap {
    private record Listener(Setting setting, String host, int port) {
        boolean collidesWith(Listener other) {
            return port == other.port
                    && port != 0
                    && (isWildcard() || other.isWildcard() || address().equals(other.address()));
        }

        private boolean isWildcard() {
            return host.matches("[\\[\\]0.:]+");
        }

        private String address() {
            return host.equals("localhost") ? "127.0.0.1" : host;
        }

        String text() {
            return host + " in " + setting.flag();
        }
    }

    private ListenOverlap() {}

    static Optional<HostFact> in(NodeSettings settings) {
        if (Setting.ofFlag("socket-reuse-port")
                .flatMap(settings::get)
                .filter(Boolean::parseBoolean)
                .isPresent()) {
            return Optional.empty();
        }
        // Client URLs that differ only in their scheme share a socket.
        List<Listener> all = Stream.of(
                        Setting.LISTEN_CLIENT_URLS, Setting.LISTEN_PEER_URLS, Setting.LISTEN_METRICS_URLS)
                .flatMap(setting -> settings.list(setting).stream()
                        .map(Endpoint::new)
                        .filter(url -> url.fault().isEmpty() && url.socket().isEmpty())
                        .map(url -> new Listener(setting, url.host(), url.port())))
                .distinct()
                .toList();
        return all.stream()
                .flatMap(one -> all.stream()
                        .filter(other -> !other.equals(one) && one.collidesWith(other))
                        .map(other -> HostFact.of("same-socket", one.text(), other.text(), one.port())))
                .findFirst();
    }
}
