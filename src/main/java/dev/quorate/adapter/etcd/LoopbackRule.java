package dev.quorate.adapter.etcd;

import dev.quorate.base.environment.OwnAddresses;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether an address from a member list may be used from this machine. A loopback address, a wildcard address or a Unix socket
 * means the member's own host. Here it leads to that member only if the cluster, or a tunnel to it, is on this machine too.
 *
 * @param given the hosts that the operator has specified
 */
public record LoopbackRule(List<String> given) {

    public static LoopbackRule of(List<Endpoint> given) {
        return new LoopbackRule(given.stream()
                .filter(each -> each.fault().isEmpty())
                .map(Endpoint::host)
                .toList());
    }

    /** Whether {@code url} leads to a different place on each machine. */
    public static boolean isLocal(Endpoint url) {
        return url.fault().isEmpty() && isLocal(url.host());
    }

    private static boolean isLocal(String host) {
        try {
            InetAddress address = InetAddress.ofLiteral(host);
            return address.isLoopbackAddress() || address.isAnyLocalAddress();
        } catch (IllegalArgumentException _) {
            return host.matches("(?i)(.*\\.)?localhost(\\.localdomain)?\\.?");
        }
    }

    public boolean allows(Endpoint url) {
        return url.fault().isPresent() || allows(url.host());
    }

    public boolean allows(String host) {
        return !isLocal(host)
                || given.isEmpty()
                || given.stream().anyMatch(LoopbackRule::isLocal)
                || given.stream().anyMatch(LoopbackRule::isThisMachine);
    }

    /** The allowed ones of a member's {@code urls}; all if none is allowed, so that their refusal is reported. */
    public List<Endpoint> preferred(List<String> urls) {
        List<Endpoint> all = urls.stream().map(Endpoint::new).toList();
        List<Endpoint> allowed = all.stream().filter(this::allows).toList();
        return allowed.isEmpty() ? all : allowed;
    }

    /** @throws OperatorException unless {@code url} is allowed */
    public Endpoint require(Endpoint url) {
        if (!allows(url)) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    url + " is valid only on the member's own host, so Quorate did not connect to it",
                    "specify the member's address with --endpoints, or make the member advertise that address");
        }
        return url;
    }

    private static boolean isThisMachine(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).anyMatch(OwnAddresses::include);
        } catch (IOException _) {
            return false;
        }
    }
}
