package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.adapter.x509.HostRules;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The IP addresses that tell a host from others. A name does not: a retired machine still resolves its former name to itself.
 *
 * @param assigned empty if the host has no program that lists them
 * @param bindsAny whether a process may listen at other addresses too
 */
public record HostAddresses(Set<InetAddress> assigned, boolean bindsAny) {

    public static final ShellScript SCRIPT = ShellScript.file("own-addresses", "list the host's addresses");

    public static HostAddresses of(Host host) throws InterruptedException {
        List<String> words = List.of(host.output(SCRIPT.reads()).split("\\s+"));
        return new HostAddresses(
                words.stream().flatMap(word -> parse(word).stream()).collect(Collectors.toSet()),
                words.contains("any"));
    }

    public boolean has(String address) {
        return parse(address).filter(assigned::contains).isPresent();
    }

    public boolean cannotBind(String address) {
        return !assigned.isEmpty() && !bindsAny && parse(address).isPresent() && !has(address);
    }

    private static Optional<InetAddress> parse(String text) {
        return Optional.of(text)
                .filter(HostRules::isAddress)
                .map(InetAddress::ofLiteral)
                .filter(address -> !address.isAnyLocalAddress() && !address.isLoopbackAddress());
    }
}
