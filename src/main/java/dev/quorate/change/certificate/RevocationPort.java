package dev.quorate.change.certificate;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.KeyedCertificate;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.certificate.Handshake;
import dev.quorate.change.step.certificate.TlsPort;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.TlsMode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A port of a member that requires a certificate of its clients or peers, and so can refuse a revoked one.
 *
 * @param list the file that it reads at each handshake, if it is configured with one
 */
record RevocationPort(NodeLayout member, TlsPort port, boolean forPeers, Optional<Path> list) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Those of {@code member} that trust {@code authority}. */
    static List<RevocationPort> of(NodeLayout member, ClusterAuthority authority) {
        List<RevocationPort> ports = new ArrayList<>();
        for (TlsPort port : TlsPort.of(member)) {
            boolean peers = port.isForPeers();
            TlsMode mode =
                    peers ? member.spec().tls().peers() : member.spec().tls().clients();
            if (mode == TlsMode.MUTUAL
                    && authority.signs(peers ? CertificateProfile.PEER : CertificateProfile.CLIENT)) {
                Setting option = peers ? Setting.PEER_CRL_FILE : Setting.CLIENT_CRL_FILE;
                ports.add(new RevocationPort(
                        member, port, peers, member.node().settings().path(option)));
            }
        }
        return ports;
    }

    /** The names of which it requires one. */
    AllowedPeers rule() {
        NodeSettings settings = member.node().settings();
        return forPeers
                ? AllowedPeers.of(settings)
                : new AllowedPeers(
                        List.of(),
                        Setting.ofFlag("client-cert-allowed-hostname")
                                .map(settings::list)
                                .orElse(List.of()));
    }

    /**
     * Tries each serial in a certificate that is made for the test and never stored. So no key of a revoked certificate is needed,
     * and a certificate that differs only in its serial and is accepted shows that a refusal has no other cause.
     *
     * @param barred those of the revoked certificates that the {@link #rule} refuses; tried with their names if there is no list
     * @throws OperatorException if one is accepted, or the port does not accept a good certificate
     */
    void requireRefuses(
            Collection<String> serials, Map<String, Certificate> barred, Signer signer, EtcdClientFactory clients) {
        CertificateRequest good = admitted();
        InetSocketAddress route = route(good, signer, clients);
        for (String serial : serials) {
            Certificate own = list.isEmpty() ? barred.get(serial) : null;
            CertificateRequest tried =
                    own == null ? good : good.withSubject(own.subject()).withNames(own.names());
            if (accepts(route, tried, new BigInteger(serial, 16), signer)) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "%s still accepts the revoked serial %s".formatted(this, serial),
                        "run 'cluster drift' to check that the member has been started with its revocation list; with"
                                + " listen-client-http-urls, upgrade etcd to 3.5.32, 3.6.13 or later");
            }
        }
        if (!accepts(route, good, CertificateAuthority.randomSerial(), signer)) {
            throw unproven();
        }
    }

    /** The CA with the certificates that must be sent after one of its own. */
    record Signer(CertificateAuthority authority, List<Certificate> chain) {}

    /** A firewall or a translated address may keep this machine from a peer port, which the member's own host always reaches. */
    private InetSocketAddress route(CertificateRequest good, Signer signer, EtcdClientFactory clients) {
        OperatorException failure = unproven();
        for (InetSocketAddress route : port.routes(clients)) {
            try {
                if (accepts(route, good, CertificateAuthority.randomSerial(), signer)) {
                    return route;
                }
            } catch (OperatorException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private OperatorException unproven() {
        return OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "%s does not accept a valid certificate either, so it could not be checked".formatted(this),
                "run 'doctor' to check that the member is running and trusts the CA of this machine");
    }

    private CertificateRequest admitted() {
        AllowedPeers rule = rule();
        return CertificateRequest.of(
                        rule.commonNames().stream().findFirst().orElse("quorate-revocation-check"),
                        CertificateProfile.CLIENT,
                        rule.hostNames().stream().map(AlternativeName::of).toList())
                .withValidity(Duration.ofHours(1));
    }

    private boolean accepts(InetSocketAddress route, CertificateRequest request, BigInteger serial, Signer signer) {
        try (Socket socket = new Socket()) {
            socket.connect(route, (int) TIMEOUT.toMillis());
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            KeyedCertificate made = signer.authority().issue(from(socket.getLocalAddress(), request), serial);
            return Handshake.isAnswered(socket, port, made, signer.chain());
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "%s does not answer, so it could not be checked: %s".formatted(this, e.getMessage()),
                    "if the member is not running, start it with 'cluster up --start-only'",
                    e);
        }
    }

    /** A peer whose certificate has names must connect from one of them: this machine, or the far end of a tunnel. */
    private CertificateRequest from(InetAddress local, CertificateRequest request) {
        Stream<AlternativeName> sources = Stream.of(
                        local.getHostAddress().replaceFirst("%.*", ""),
                        member.member().address(),
                        "127.0.0.1",
                        "::1")
                .map(AlternativeName::of);
        return request.names().isEmpty()
                ? request
                : request.withNames(
                        Stream.concat(request.names().stream(), sources).toList());
    }

    @Override
    public String toString() {
        return "the %s port of %s".formatted(port.name(), member.name());
    }
}
