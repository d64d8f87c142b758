package dev.quorate.adapter.remote.ssh;

import static dev.quorate.adapter.remote.ssh.SshComparison.publicKey;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.OpenSshServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.schmizz.sshj.common.Buffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which host keys and host certificates are trusted, compared with the real {@code ssh}. */
@Timeout(120)
class SshTrustIT {

    private static final List<String> TYPES = List.of("ed25519", "ecdsa", "rsa");
    private static final String VALID = "-h -n 127.0.0.1,alias -V -1d:+1d";

    @TempDir
    private static Path keys;

    @TempDir
    private Path home;

    private SshComparison ssh;
    private OpenSshServer server;
    private Path authority;
    private final List<OpenSshServer> started = new ArrayList<>();

    @BeforeAll
    static void createKeys() {
        for (String type : TYPES) {
            for (String name : List.of("host_" + type, "authority_" + type)) {
                Shell.run(
                        keys,
                        List.of(
                                Tools.require("ssh-keygen").toString(),
                                "-q",
                                "-t",
                                type,
                                "-b",
                                OpenSshServer.bits(type),
                                "-N",
                                "",
                                "-f",
                                name));
            }
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        ssh = new SshComparison(home);
        authority = keys.resolve("authority_ed25519");
    }

    @AfterEach
    void stop() throws Exception {
        for (OpenSshServer each : started) {
            each.close();
        }
    }

    @Test
    void readsEveryFileOfKnownHosts() throws Exception {
        serve();
        Path second = ssh.write("second file", server.knownLine("ed25519"));
        ssh.allAreRefused("is not known");

        ssh.config(server.port(), "UserKnownHostsFile %s \"%s\"".formatted(home.resolve("first"), second));
        ssh.allGetIn();
        ssh.config(server.port(), "GlobalKnownHostsFile %s \"%s\"".formatted(home.resolve("first"), second));
        ssh.allGetIn();
    }

    @Test
    void takesTheTildeForTheHomeOfTheEnvironment() throws Exception {
        serve();
        ssh.write("127.0.0.1 keys", server.knownLine("ed25519"));
        ssh.config(server.port(), "UserKnownHostsFile ~/first \"~/%h keys\"");

        assertThat(ssh.refusal()).isEmpty();
    }

    @Test
    void knowsAHostByItsAliasOrWithoutItsPort() throws Exception {
        serve();
        ssh.write("known", "127.0.0.1 " + hostKey("ed25519"));
        ssh.allGetIn();

        ssh.config(server.port(), "HostKeyAlias alias");
        ssh.allAreRefused("is not known");
        ssh.write("known", "alias " + hostKey("ecdsa"));
        ssh.allGetIn();
        ssh.write("known", "alias " + publicKey(authority), server.knownLine("ed25519"));
        ssh.allAreRefused("-R 'alias'");
    }

    @Test
    void keepsAKeyThatWasTrustedUnderTheAddressOfAnAlias() throws Exception {
        serve();
        ssh.write("known", server.knownLine("ed25519"));
        ssh.config(server.port(), "HostKeyAlias alias");

        assertThat(ssh.refusal()).isEmpty();
    }

    @Test
    void followsStrictHostKeyChecking() throws Exception {
        serve();
        ssh.config(server.port(), "StrictHostKeyChecking yes");
        assertThat(ssh.refusal(SshSettings.of("target"), new Answers())).contains("StrictHostKeyChecking is yes");

        ssh.config(server.port(), "StrictHostKeyChecking accept-new", "HostKeyAlias alias");
        try (SshHosts hosts = new SshHosts(SshQuestions.nobody(), ssh.environment(), LoopbackLogin.LIMITS)) {
            assertThat(hosts.hostKey(SshSettings.of("target")).standing()).isEqualTo(SeenHostKey.Standing.UNKNOWN);
        }
        assertThat(ssh.refusal()).isEmpty();
        ssh.config(server.port(), "StrictHostKeyChecking yes", "HostKeyAlias alias");
        ssh.allGetIn();
    }

    @ParameterizedTest
    @ValueSource(strings = {"StrictHostKeyChecking no", "NoHostAuthenticationForLocalhost yes"})
    void namesWhatWouldTurnTheCheckOff(String line) throws Exception {
        serve();
        ssh.config(server.port(), line);

        assertThat(ssh.refusal()).contains("is not known", line);
        assertThat(ssh.refusalOfSsh()).isEmpty();
    }

    @Test
    void asksTheKnownHostsCommand() throws Exception {
        serve();
        ssh.config(server.port(), "KnownHostsCommand /bin/echo %H " + hostKey("ecdsa"));
        ssh.allGetIn();

        ssh.config(server.port(), "KnownHostsCommand /bin/echo %H " + publicKey(authority));
        ssh.allAreRefused("line 1 of KnownHostsCommand has a different key");
        ssh.write("known", server.knownLine("ed25519"));
        ssh.config(server.port(), "KnownHostsCommand /bin/sh -c \"exit 3\"");
        ssh.allAreRefused("KnownHostsCommand /bin/sh failed");
    }

    @Test
    void acceptsOnlyTheKindsOfKeysThatAreAllowed() throws Exception {
        serve();
        ssh.write("known", server.knownLine("rsa"));
        ssh.allGetIn();

        ssh.config(server.port(), "HostKeyAlgorithms ssh-ed25519");
        ssh.allAreRefused("ED25519");
        ssh.config(server.port(), "HostKeyAlgorithms ecdsa-sha2-nistp384");
        ssh.allAreRefused("HostKeyAlgorithms does not allow");
        ssh.config(server.port(), "RequiredRSASize 3072");
        ssh.allAreRefused("RequiredRSASize");
    }

    @ParameterizedTest
    @CsvSource({"ed25519, ed25519", "ecdsa, rsa", "rsa, ecdsa"})
    void trustsACertificateOfAKnownAuthority(String keyType, String authorityType) throws Exception {
        authority = keys.resolve("authority_" + authorityType);
        serve(keyType, VALID);
        ssh.allAreRefused("which is not a @cert-authority for this host");

        for (String hosts : List.of(server.knownAs(), "127.0.0.*")) {
            ssh.write("known", "@cert-authority " + hosts + " " + publicKey(authority));
            ssh.allGetIn();
        }
        ssh.write("known", "@cert-authority *.example.com " + publicKey(authority));
        ssh.allAreRefused("is not known");
    }

    @ParameterizedTest
    @CsvSource({
        "-h -n other, 'is for other, not for 127.0.0.1'",
        "-h -n 127.0.0.1 -V -2d:-1d, its certificate expired at",
        "-h -n 127.0.0.1 -V +1d:+2d, its certificate is not valid before",
        "-h -n 127.0.0.1 -O critical:x@example.com, its certificate has critical options"
    })
    void aCertificateThatIsNotValidCountsAsItsKey(String options, String reason) throws Exception {
        serve("ed25519", options);
        ssh.write("known", trustedAuthority());
        ssh.allAreRefused(reason);

        ssh.write("known", trustedAuthority(), server.knownLine("ed25519"));
        ssh.allGetIn();
    }

    @Test
    void checksThePrincipalAgainstTheAliasAndTheAlgorithmOfTheAuthority() throws Exception {
        serve("ed25519", "-h -n alias");
        ssh.write("known", trustedAuthority());

        ssh.config(server.port(), "HostKeyAlias alias");
        ssh.allGetIn();
        ssh.config(server.port(), "HostKeyAlias alias", "CASignatureAlgorithms -ssh-ed25519");
        ssh.allAreRefused("CASignatureAlgorithms");
    }

    /** OpenSSH's server does not present these two, so they are checked without one. */
    @Test
    void refusesACertificateThatWasAlteredOrIsAUsers() throws Exception {
        ssh.config(22);
        SshHop hop = new Routes(ssh.environment()).to(SshSettings.of("target")).getLast();
        byte[] blob = KeyFile.publicKey(sign(home, "ed25519", VALID)).orElseThrow();
        assertThat(fault(blob, hop)).isEmpty();

        blob[new String(blob, StandardCharsets.ISO_8859_1).indexOf("alias")] = 'e';
        assertThat(fault(blob, hop)).contains("has a signature that cannot be verified");
        assertThat(fault(KeyFile.publicKey(sign(home, "ecdsa", "-n 127.0.0.1")).orElseThrow(), hop))
                .contains("is not a host certificate");
    }

    /** Loopback addresses are exempt, so this makes no connection. The number is 192.0.2.1 and needs no name server. */
    @ParameterizedTest
    @CsvSource({"yes, CHANGED", "no, KNOWN"})
    void checksTheKeyOfTheAddressToo(String value, SeenHostKey.Standing standing) throws Exception {
        ssh.config(22, "HostName 3221225985", "CheckHostIP " + value);
        ssh.write("known", "3221225985 " + hostKey("ed25519"), "192.0.2.1 " + publicKey(authority));
        ssh.environment().put("PATH", "");
        SshHop hop = new Routes(ssh.environment()).to(SshSettings.of("target")).getLast();
        byte[] blob = KeyBlobs.parse(hostKey("ed25519")).orElseThrow();

        SeenHostKey seen = new TrustedKeys(hop).check(new PresentedKey(new Buffer.PlainBuffer(blob).readPublicKey()));

        assertThat(seen.standing()).isEqualTo(standing);
    }

    private static Optional<String> fault(byte[] certificate, SshHop hop) throws IOException {
        return new PresentedKey(new Buffer.PlainBuffer(certificate).readPublicKey()).fault(hop, Instant.now());
    }

    @Test
    void refusesWhatIsRevoked() throws Exception {
        serve("ed25519", VALID + " -z 7");
        for (String revoked : List.of(hostKey("ed25519"), publicKey(authority))) {
            ssh.write("known", "@revoked * " + revoked, trustedAuthority(), server.knownLine("ed25519"));
            ssh.allAreRefused("is revoked in line 1 of");

            ssh.write("known", trustedAuthority());
            ssh.config(server.port(), "RevokedHostKeys " + ssh.write("revoked", "# keys", revoked));
            ssh.allAreRefused("is revoked in RevokedHostKeys");
            ssh.config(server.port());
        }
        ssh.config(server.port(), "RevokedHostKeys " + home.resolve("gone"));
        ssh.allAreRefused("cannot check host keys against RevokedHostKeys");
    }

    @Test
    void readsARevocationList() throws Exception {
        serve("ed25519", VALID + " -z 7");
        ssh.write("known", trustedAuthority());
        Path list = home.resolve("list");
        ssh.config(server.port(), "RevokedHostKeys " + list);

        ssh.keygen("-q", "-k", "-f", list, "-s", authority + ".pub", ssh.write("serials", "serial: 6"));
        ssh.getInWithOpenSsh();
        assertThat(ssh.refusalWithoutOpenSsh()).contains("needs ssh-keygen");
        ssh.keygen("-q", "-k", "-f", list, "-s", authority + ".pub", ssh.write("serials", "serial: 7"));
        ssh.areRefusedWithOpenSsh("is revoked in RevokedHostKeys");
    }

    @Test
    void showsTheFingerprintOfSshKeygenAndTakesARenewalForNoChange() throws Exception {
        Path certificate = serve("ed25519", VALID);
        ssh.config(server.port(), "HostKeyAlias alias");
        Answers operator = new Answers("yes");

        assertThat(ssh.refusal(SshSettings.of("target"), operator)).isEmpty();
        assertThat(operator.asked().getFirst())
                .contains("is not known: ED25519 "
                        + ssh.keygen("-lf", certificate).split(" ")[1]);

        serve("ed25519", VALID + " -z 2");
        ssh.config(server.port(), "HostKeyAlias alias");
        ssh.allGetIn();
    }

    @Test
    void aLineWithAWholeCertificateStandsForItsKey() throws Exception {
        String earlier = Files.readString(sign(home, "ed25519", VALID));
        serve("ed25519", VALID + " -z 2");
        ssh.write("known", server.knownAs() + " " + earlier);

        assertThat(ssh.refusal()).isEmpty();
    }

    @Test
    void aKnownKeyCountsThoughAnotherKeyHasAStrangersCertificate() throws Exception {
        serve("ed25519", VALID);
        ssh.write("known", "@cert-authority * " + publicKey(keys.resolve("authority_rsa")), server.knownLine("ecdsa"));

        assertThat(ssh.refusal()).isEmpty();
    }

    private String trustedAuthority() throws IOException {
        return "@cert-authority * " + publicKey(authority);
    }

    private static String hostKey(String type) throws IOException {
        return publicKey(keys.resolve("host_" + type));
    }

    /** @param options of {@code ssh-keygen} */
    private Path sign(Path directory, String type, String options) throws IOException {
        Path key = Files.writeString(directory.resolve("signed_" + type + ".pub"), hostKey(type));
        Stream<Object> start = Stream.of("-q", "-s", authority, "-I", "host");
        ssh.keygen(Stream.concat(Stream.concat(start, Stream.of(options.split(" "))), Stream.of(key))
                .toArray());
        return directory.resolve("signed_" + type + "-cert.pub");
    }

    private Path serve(String type, String options) throws Exception {
        Path certificate = sign(Files.createTempDirectory(home, "certificate"), type, options);
        start("HostCertificate " + certificate);
        return certificate;
    }

    private void serve() throws Exception {
        start();
    }

    /** Starts a server with the same host keys as all others, and makes it the target. */
    private void start(String... settings) throws Exception {
        Path directory = Files.createTempDirectory(home, "server");
        for (String type : TYPES) {
            for (String name : List.of("host_" + type, "host_" + type + ".pub")) {
                Files.copy(keys.resolve(name), directory.resolve(name));
            }
        }
        server = OpenSshServer.start(directory, settings);
        started.add(server);
        new LoopbackLogin(server, home).authorized("key", "ed25519", "");
        ssh.config(server.port());
    }
}
