package dev.quorate.testing;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** MinIO on a loopback port, with the bucket {@code backups}. {@code scripts/dev/fetch-minio} gets it. */
public final class S3Server implements AutoCloseable {

    /** It neither asks for updates nor reports anything. */
    public static final List<String> ENVIRONMENT = List.of(
            "MINIO_ROOT_USER=tester",
            "MINIO_ROOT_PASSWORD=tester-secret",
            "MINIO_UPDATE=off",
            "MINIO_CALLHOME_ENABLE=off",
            "MINIO_BROWSER=off",
            "MINIO_CI_CD=on");

    /** With this variable set, rclone 1.60 refuses every S3 remote, even one without TLS. */
    public static final String CA_VARIABLE = "AWS_CA_BUNDLE";

    private final Process process;
    private final Path configuration;
    private final int port = TestPorts.next("127.0.0.1");

    /** Also writes rclone's configuration for the user with this {@code home}. */
    public S3Server(Path home) throws IOException {
        this(home, "127.0.0.1");
    }

    /** @param address of this machine, such as the one that the test hosts reach */
    public S3Server(Path home, String address) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "HOME=" + home));
        command.addAll(ENVIRONMENT);
        command.addAll(List.of(program().toString(), "server", "--quiet", "--address=" + address + ":" + port));
        command.add(
                Files.createDirectories(home.resolve("s3/backups")).getParent().toString());
        configuration = Files.createDirectories(home.resolve(".config/rclone")).resolve("rclone.conf");
        Files.writeString(configuration, remotes(port).replace("127.0.0.1", address));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("s3.log").toFile())
                .start();
        try {
            Waits.await("MinIO", process)
                    .ignoreException(ConnectException.class)
                    .untilAsserted(() -> new Socket(address, port).close());
            rclone("mkdir", "s3:backups");
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Skips the test if it or rclone is missing. */
    public static Path program() {
        Path cache = EtcdBinaries.etcd(EtcdBinaries.V3_5).resolve("../../..").normalize();
        Assumptions.assumeTrue(
                Files.isExecutable(cache.resolve("minio/minio")), "MinIO is missing: scripts/dev/fetch-minio");
        Tools.require("rclone");
        return cache.resolve("minio/minio");
    }

    /** rclone's remotes {@code s3}, and {@code secret}, which encrypts into {@code s3:backups/encrypted}. */
    public static String remotes(int port) {
        return """
                [s3]
                type = s3
                provider = Minio
                env_auth = false
                access_key_id = tester
                secret_access_key = tester-secret
                region = us-east-1
                endpoint = http://127.0.0.1:%d

                [secret]
                type = crypt
                remote = s3:backups/encrypted
                password = %s
                """.formatted(
                        port,
                        Shell.run(Path.of("."), List.of("rclone", "obscure", "a passphrase"))
                                .strip());
    }

    public int port() {
        return port;
    }

    /** Returns what it prints. */
    public String rclone(String... words) {
        return Shell.run(
                configuration.getParent(),
                Stream.concat(
                                Stream.of("env", "-u", CA_VARIABLE, "rclone", "--quiet", "--config=" + configuration),
                                Stream.of(words))
                        .toList());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
