package dev.quorate.diagnosis.settings;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.x509.HostRules;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.model.nodeconfig.SettingEntry;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A proxy through which a member connects to other members. etcd chooses it as Go's package {@code httpproxy} does.
 *
 * @param peers the other members' URLs that are not exempt, by their names
 */
public record PeerProxy(String member, SettingEntry proxy, Map<String, Endpoint> peers) {

    /** @param urls the peer URL of each member, by its name */
    public static Optional<PeerProxy> of(ObservedSettings member, Map<String, Endpoint> urls) {
        String exempt = member.effective("NO_PROXY").map(SettingEntry::value).orElse("");
        Map<String, Endpoint> peers = new TreeMap<>(urls);
        peers.remove(member.member());
        peers.values().removeIf(url -> proxy(member, url).isEmpty() || isExempt(url, exempt));
        return peers.values().stream()
                .findFirst()
                .flatMap(url -> proxy(member, url))
                .map(proxy -> new PeerProxy(member.member(), proxy, peers));
    }

    private static Optional<SettingEntry> proxy(ObservedSettings member, Endpoint url) {
        return member.effective(url.secure() ? "HTTPS_PROXY" : "HTTP_PROXY")
                .filter(entry -> !entry.value().isEmpty());
    }

    private static boolean isExempt(Endpoint url, String exempt) {
        String host = url.host().toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        return host.equals("localhost")
                || address(host).filter(InetAddress::isLoopbackAddress).isPresent()
                || Stream.of(exempt.toLowerCase(Locale.ROOT).split(","))
                        .map(entry -> entry.strip()
                                .replaceFirst("^([^:]+|\\[.*]):" + url.port() + "$", "$1")
                                .replaceAll("[\\[\\]]", ""))
                        .anyMatch(entry -> entry.equals("*") || matches(host, entry));
    }

    private static boolean matches(String host, String entry) {
        Optional<InetAddress> address = address(host);
        if (address.isEmpty()) {
            String domain = entry.replaceFirst("^\\*\\.", ".");
            return !domain.isEmpty()
                    && (host.equals(domain) || host.endsWith(domain.startsWith(".") ? domain : "." + domain));
        }
        byte[] own = address.get().getAddress();
        String[] parts = entry.split("/(?=\\d{1,3}$)");
        int hostBits = parts.length > 1 ? own.length * Byte.SIZE - Integer.parseInt(parts[1]) : 0;
        return address(parts[0])
                .map(InetAddress::getAddress)
                .filter(network -> network.length == own.length)
                .filter(network ->
                        new BigInteger(1, network).xor(new BigInteger(1, own)).bitLength() <= hostBits)
                .isPresent();
    }

    private static Optional<InetAddress> address(String text) {
        try {
            return HostRules.isAddress(text) ? Optional.of(InetAddress.ofLiteral(text)) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** @param all the peer URL of each member */
    public Finding finding(Collection<Endpoint> all) {
        String hosts = all.stream().map(Endpoint::host).distinct().collect(Collectors.joining(","));
        return new Finding(
                Severity.WARNING,
                new Location.Named(member),
                "etcd connects to other members through a proxy: %s=%s, and NO_PROXY does not exempt them"
                        .formatted(proxy.setting(), proxy.text()),
                "add %s to NO_PROXY in etcd's environment, or remove %s (for systemd, see 'systemctl cat' and 'systemctl show-environment'), and restart etcd"
                        .formatted(hosts, proxy.setting()));
    }
}
