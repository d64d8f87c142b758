package dev.quorate.adapter.remote.ssh;

import com.google.common.net.InetAddresses;
import dev.quorate.adapter.remote.ssh.SeenHostKey.Standing;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a server is the one that was meant, from all that the configuration names: files and commands of known
 * hosts, certificate authorities and revoked keys. As in ssh, a certificate that is not accepted counts as its bare key.
 */
record TrustedKeys(SshHop hop) {

    private static final List<Path> SYSTEM_FILES =
            List.of(Path.of("/etc/ssh/ssh_known_hosts"), Path.of("/etc/ssh/ssh_known_hosts2"));
    static final List<String> TYPES =
            List.of("ssh-ed25519", "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521", "ssh-rsa");

    /** What to ask for first: the types of known keys, and all certificates if an authority is known. sshj goes by type. */
    List<String> algorithms(boolean certificates) throws InterruptedException {
        List<String> plain = List.of();
        boolean authority = false;
        for (String name : names()) {
            KnownHosts known = known(name, "ORDER", Optional.empty());
            plain = plain.isEmpty() ? known.algorithms(name) : plain;
            authority |= !known.authorities(name).isEmpty();
        }
        Stream<String> certified = certificates ? (authority ? TYPES : plain).stream() : Stream.empty();
        List<String> preferred = allowed(Stream.concat(certified.map(KeyBlobs::certified), plain.stream()));
        return preferred.isEmpty()
                ? allowed(Stream.concat(TYPES.stream().map(KeyBlobs::certified), TYPES.stream()))
                : preferred;
    }

    /** Whether a key of the host, or an authority for it, is on record. */
    boolean isListed() throws InterruptedException {
        for (String name : names()) {
            KnownHosts known = known(name, "ORDER", Optional.empty());
            if (!known.algorithms(name).isEmpty() || !known.authorities(name).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private List<String> allowed(Stream<String> types) {
        return types.filter(type -> hop.options().allowsKey("hostkeyalgorithms", type))
                .toList();
    }

    /**
     * The names to look up. The first is the one that new keys get. The second is the host without its port, as in ssh, or the
     * address of a host with an alias: keys that were trusted under the address stay trusted until the alias has its own.
     */
    private List<String> names() {
        return Stream.of(hop.knownAs(), hasAlias() ? hop.place() : hop.address())
                .distinct()
                .toList();
    }

    private boolean hasAlias() {
        return hop.options().enabled("hostkeyalias").isPresent();
    }

    /** @throws OperatorException if the key is of a kind that the configuration forbids, or a source cannot be read */
    SeenHostKey check(PresentedKey presented) throws InterruptedException {
        requireAllowed(presented);
        Map<String, KnownHosts> sources = new LinkedHashMap<>();
        for (String name : names()) {
            sources.put(name, known(name, "HOSTNAME", Optional.of(presented.whole())));
        }
        Optional<Failure> revoked = revocation(presented, sources);
        if (revoked.isPresent()) {
            return new SeenHostKey(hop, presented.key(), Standing.REVOKED, revoked);
        }
        Optional<String> fault = certificateFault(presented, sources);
        if (presented.authority().isPresent() && fault.isEmpty()) {
            return new SeenHostKey(hop, presented.key(), Standing.KNOWN, Optional.empty());
        }
        SeenHostKey seen = bare(presented.key(), sources);
        return fault.map(seen::withCertificateFault).orElse(seen);
    }

    private void requireAllowed(PresentedKey presented) {
        String type = presented.whole().type();
        if (!hop.options().allowsKey("hostkeyalgorithms", type)) {
            throw new OperatorException(HostKeyMessages.forbidden(hop, "type " + type, "HostKeyAlgorithms"));
        }
        int min = hop.options()
                .value("requiredrsasize")
                .filter(word -> word.matches("\\d{1,5}"))
                .map(Integer::parseInt)
                .orElse(0);
        int bits = presented.rsaBits().orElse(min);
        if (bits < min) {
            throw new OperatorException(HostKeyMessages.forbidden(hop, bits + " bits", "RequiredRSASize"));
        }
    }

    private Optional<Failure> revocation(PresentedKey presented, Map<String, KnownHosts> sources)
            throws InterruptedException {
        for (Path file : hop.files("revokedhostkeys")) {
            if (RevokedHostKeys.include(file, presented, hop.tokens().environment())) {
                return Optional.of(HostKeyMessages.revoked(hop, presented.key(), "RevokedHostKeys " + file));
            }
        }
        List<HostKey> keys = Stream.concat(Stream.of(presented.key()), presented.authority().stream())
                .toList();
        for (Map.Entry<String, KnownHosts> source : sources.entrySet()) {
            for (HostKey key : keys) {
                if (source.getValue().judge(source.getKey(), key) instanceof KnownHosts.Match.Revoked line) {
                    String where = "line %d of %s".formatted(line.line(), line.file());
                    return Optional.of(HostKeyMessages.revoked(hop, key, where));
                }
            }
        }
        return Optional.empty();
    }

    /** Empty if there is no certificate, or if it is accepted. */
    private Optional<String> certificateFault(PresentedKey presented, Map<String, KnownHosts> sources) {
        return presented.authority().flatMap(authority -> {
            boolean trusted = sources.entrySet().stream()
                    .limit(hasAlias() ? 1 : sources.size())
                    .anyMatch(source ->
                            source.getValue().authorities(source.getKey()).contains(authority));
            return trusted
                    ? presented.fault(hop, Clock.systemUTC().instant())
                    : Optional.of("is signed by %s, which is not a @cert-authority for this host".formatted(authority));
        });
    }

    private SeenHostKey bare(HostKey key, Map<String, KnownHosts> sources) throws InterruptedException {
        for (Map.Entry<String, KnownHosts> source : sources.entrySet()) {
            String name = source.getKey();
            KnownHosts.Match match = source.getValue().judge(name, key);
            if (match instanceof KnownHosts.Match.Known) {
                return ofAddress(key).orElse(new SeenHostKey(hop, key, Standing.KNOWN, Optional.empty()));
            }
            // Another port of the same host may be another server.
            if (match instanceof KnownHosts.Match.Changed line && name.equals(hop.knownAs())) {
                return changed(key, name, line);
            }
        }
        Failure unknown = HostKeyMessages.unknown(hop, key);
        return ofAddress(key).orElse(new SeenHostKey(hop, key, Standing.UNKNOWN, Optional.of(unknown)));
    }

    /** With CheckHostIP, another key for the host's address is a contradiction too. */
    private Optional<SeenHostKey> ofAddress(HostKey key) throws InterruptedException {
        SshOptions options = hop.options();
        boolean direct = options.enabled("proxyjump")
                .or(() -> options.enabled("proxycommand"))
                .isEmpty();
        if (!options.is("checkhostip", "yes") || !direct) {
            return Optional.empty();
        }
        try {
            InetAddress address = DirectSocket.addresses(hop).getFirst();
            String name = hop.place(InetAddresses.toAddrString(address));
            return !address.isLoopbackAddress()
                            && !name.equals(hop.place())
                            && known(name, "ADDRESS", Optional.of(key)).judge(name, key)
                                    instanceof KnownHosts.Match.Changed line
                    ? Optional.of(changed(key, name, line))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private SeenHostKey changed(HostKey key, String name, KnownHosts.Match.Changed line) {
        return new SeenHostKey(hop, key, Standing.CHANGED, Optional.of(HostKeyMessages.changed(hop, key, name, line)));
    }

    /** A file that the operator named is the only source. */
    private KnownHosts known(String name, String reason, Optional<HostKey> key) throws InterruptedException {
        List<Path> files = new ArrayList<>(hop.knownHosts());
        if (hop.settings().knownHosts().isPresent()) {
            return new KnownHosts(files);
        }
        boolean usual = hop.options().all("globalknownhostsfile").isEmpty();
        files.addAll(usual ? SYSTEM_FILES : hop.files("globalknownhostsfile"));
        return new KnownHosts(files, KnownHostsCommand.lines(hop, name, reason, key));
    }
}
