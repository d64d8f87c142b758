package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.KeyEncoding;
import dev.quorate.adapter.x509.KeyedCertificate;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.cluster.log.LogReason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of one member on this machine that exists only until it is closed. It serves real data, so it accepts only a
 * certificate made for the occasion. That certificate is root's, so that no password is needed if authentication is on.
 */
final class TemporaryMember implements AutoCloseable {

    private static final ShellScript RUN = ShellScript.file("temporary-member", "run etcd");
    private static final String NAME = "drill";
    private static final String ADDRESS = "127.0.0.1";
    private static final Timeouts TIMEOUTS = new Timeouts(Duration.ofSeconds(30), Duration.ofMinutes(10));

    private final Path directory;
    private final Path authority;
    private final Path certificate;
    private final Path key;
    private final String clientUrl;
    private final String peerUrl;
    private @Nullable Process process;

    /** @param directory an empty directory for all of its files, which is deleted when the member ends */
    TemporaryMember(Path directory) throws IOException {
        this.directory = directory;
        this.authority = directory.resolve("ca.crt");
        this.certificate = directory.resolve("root.crt");
        this.key = directory.resolve("root.key");
        InetAddress address = InetAddress.ofLiteral(ADDRESS);
        try (var client = new ServerSocket(0, 1, address);
                var peer = new ServerSocket(0, 1, address)) {
            this.clientUrl = "https://" + ADDRESS + ":" + client.getLocalPort();
            this.peerUrl = "https://" + ADDRESS + ":" + peer.getLocalPort();
        }
    }

    /** The request that restores {@code snapshot} as the data of this member. */
    RestoreRequest restoreOf(Path snapshot) {
        return new RestoreRequest(
                snapshot,
                new RestoreRequest.Directories(directory.resolve("data"), Optional.empty()),
                new RestoreRequest.Member(NAME, peerUrl, NAME + "=" + peerUrl, NAME),
                false,
                new RestoreRequest.Tuning(0, 0));
    }

    /** Starts the process, without waiting until it serves. */
    void start(Path etcd, Clock clock) throws IOException {
        writeCertificates(clock);
        List<String> words = new ArrayList<>(RUN.changes(directory, etcd).words());
        words.addAll(List.of(
                "--name=" + NAME,
                "--data-dir=" + directory.resolve("data"),
                "--quota-backend-bytes=-1",
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl));
        for (String side : List.of("--", "--peer-")) {
            words.addAll(List.of(
                    side + "cert-file=" + certificate,
                    side + "key-file=" + key,
                    side + "trusted-ca-file=" + authority,
                    side + "client-cert-auth"));
        }
        process = new ProcessBuilder(words).redirectErrorStream(true).start();
    }

    private void writeCertificates(Clock clock) throws IOException {
        KeyedCertificate signer = CertificateAuthority.create(AuthorityRequest.of(Subject.ofCommonName(NAME)), clock);
        KeyedCertificate root = new CertificateAuthority(
                        signer.certificate(), signer.keyPair().getPrivate(), clock)
                .issue(CertificateRequest.of(
                        "root", CertificateProfile.COMBINED, List.of(AlternativeName.of(ADDRESS))));
        Files.writeString(authority, signer.certificate().pem());
        Files.writeString(certificate, root.certificate().pem());
        Files.writeString(key, root.keyPem(KeyEncoding.PKCS8));
    }

    EtcdSettings settings() {
        var tls = new EtcdSettings.Tls(Optional.of(authority), Optional.of(certificate), Optional.of(key), false);
        return new EtcdSettings(
                List.of(new Endpoint(clientUrl)), tls, Optional.empty(), TIMEOUTS, EtcdSettings.KeepAlive.DEFAULT);
    }

    /** Why the process has ended, from its log; empty while it runs. */
    Optional<String> failure() {
        if (process == null || process.isAlive()) {
            return Optional.empty();
        }
        return Optional.of(
                LogReason.of(process.inputReader(StandardCharsets.UTF_8).lines().toList()));
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.getOutputStream().close();
            process.onExit().completeOnTimeout(process, 30, TimeUnit.SECONDS).join();
        }
    }
}
