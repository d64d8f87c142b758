package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code scripts/package} and {@code scripts/install} deliver, on a host without Java, Maven or a network. */
@Tag("hosts")
class PackagesE2E {

    private static final Path CHECKOUT = Path.of("").toAbsolutePath();
    private static final long MAX_BYTES = 80_000_000;
    /** The JVM does not start if it cannot use the class cache. */
    private static final String CACHED = "QUORATE_JAVA_OPTIONS=-XX:AOTMode=on ";

    @TempDir
    private Path directory;

    /** The output of {@code --version} in the checkout. */
    private String version;

    @BeforeEach
    void readVersion() {
        version = run(CHECKOUT + "/scripts/quorate", "--version");
    }

    @Test
    void theDebInstallsAndPlaysTheReadme() throws Exception {
        OperatorHost host = new OperatorHost(TestHosts.fresh(1));
        pack("--no-class-cache", "deb");

        host.asRoot("dpkg -i " + host.receive(packed("quorate_2.0.0_")));
        host.export("QUORATE_CLASSES=-Xshare:auto");

        assertThat(host.run("quorate --version")).isEqualTo(version);
        assertThat(host.run("dpkg-query -W quorate"))
                .contains(
                        "2.0.0",
                        Files.readString(CHECKOUT.resolve("target/commit")).split("[ -]", 2)[0]);
        assertThat(host.run("zcat /usr/share/man/man1/quorate.1.gz")).contains(".TH", "recover");
        assertThat(host.run("cat /usr/share/doc/quorate/sbom.cdx.json"))
                .contains("CycloneDX", "pkg:maven/org.jline/jline@")
                .doesNotContain("junit");
        assertThat(host.asRoot("dpkg -L quorate"))
                .contains("bash-completion/completions/quorate", "zsh/vendor-completions/_quorate", "jline.txt");
        host.playReadme();
        host.useBackgroundProcess();
        assertThat(host.asRoot("dpkg -r quorate >/dev/null; ls /usr/bin /usr/lib"))
                .doesNotContain("quorate");
    }

    @Test
    @Tag("long")
    void theArchiveKeepsItsClassCacheWhereverItIsPut() throws Exception {
        OperatorHost host = new OperatorHost(TestHosts.fresh(1));
        pack("archive", "deb");
        Path archive = packed("quorate-2.0.0-linux-");

        host.asRoot("mkdir '/opt/a b' && tar -C '/opt/a b' -xf " + host.receive(archive)
                + " && mount --bind -o ro /opt /opt && rm /usr/bin/apt-get");
        host.export("PATH='/opt/a b/quorate-2.0.0/bin':$PATH");

        assertThat(List.of(Files.size(archive), Files.size(packed("quorate_")))).allMatch(size -> size <= MAX_BYTES);
        assertThat(host.run(CACHED + "quorate --version; test ! -e .cache")).isEqualTo(version);
        host.run("quorate version");
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> host.run("ls .cache/quorate/classes/*-frequent").equals("quorate.aot\n"));
        assertThat(host.run("QUORATE_JAVA_OPTIONS='-XX:AOTMode=on -Xlog:aot' quorate version"))
                .contains("-frequent/quorate.aot", "etcdctl version");
        assertThat(host.run("cp -r /opt/*/quorate-2.0.0 copy; " + CACHED + "copy/bin/quorate --version"))
                .isEqualTo(version);
        assertThat(host.run("QUORATE_ETCD_RELEASES=file:///srv/none quorate sandbox up 2>&1 || echo status $?"))
                .contains("will be downloaded from file:///srv/none", "status 1")
                .containsOnlyOnce("Error: ")
                .containsOnlyOnce("curl: ");
        host.playReadme();
        host.useBackgroundProcess();
    }

    @Test
    @Tag("long")
    void anInstallationOutlivesItsClone() throws Exception {
        Tools.require("git");
        assumeTrue(Files.exists(CHECKOUT.resolve(".git")), "this is not a clone");
        OperatorHost host = new OperatorHost(TestHosts.fresh(1));
        run("git", "clone", "-q", "file://" + CHECKOUT, "a clone");

        String said = run("a clone/scripts/install", "--prefix", "a prefix");
        Path jar = Files.move(directory.resolve("a clone/target/quorate/quorate.jar"), directory.resolve("second.jar"));
        run("rm", "-rf", "a clone");
        host.export("PATH=" + host.receive(directory.resolve("a prefix")) + "/bin:$PATH");

        assertThat(said)
                .contains("Installed quorate 2.0.0 (commit ", ") as " + directory.resolve("a prefix/bin/quorate"));
        assertThat(host.run(CACHED + "quorate --version"))
                .contains(run("git", "-C", CHECKOUT.toString(), "rev-parse", "HEAD")
                        .substring(0, 12));
        host.playReadme();
        host.useBackgroundProcess();
        assertThat(run("git", "-C", CHECKOUT.toString(), "status", "--porcelain"))
                .as("uncommitted changes, with which the jars cannot be compared")
                .isEmpty();
        assertThat(Files.mismatch(jar, CHECKOUT.resolve("target/quorate/quorate.jar")))
                .as("where the jars of two builds differ")
                .isEqualTo(-1);
    }

    @Test
    @Tag("long")
    void thePortableArchiveNeedsJavaAndMakesItsClassCacheOnce() throws Exception {
        OperatorHost host = new OperatorHost(TestHosts.fresh(1));
        pack("portable");
        host.run("mkdir 'a b' && tar -C 'a b' -xf " + host.receive(packed("quorate-2.0.0-portable")));
        host.export("PATH=\"$HOME/a b/quorate-2.0.0/bin:$PATH\"");

        String withoutJava = host.run("quorate --version 2>&1 || echo status $?");
        host.export("JAVA_HOME=" + host.receive(Path.of(System.getProperty("java.home"))));
        String first = host.run("quorate --version");
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> host.run("ls .cache/quorate/classes/*").equals("quorate.aot\n"));

        assertThat(withoutJava).startsWith("Error: no Java 25 found").endsWith("status 1\n");
        assertThat(first).isEqualTo(version);
        assertThat(host.run(CACHED + "quorate --version; ls .cache/quorate/classes | wc -l"))
                .isEqualTo(version + "1\n");
    }

    private void pack(String... arguments) {
        List<String> command = new ArrayList<>(List.of(CHECKOUT + "/scripts/package", "--no-build", "--output", "."));
        command.addAll(List.of(arguments));
        Shell.run(directory, command);
        run("sha256sum", "--check", "SHA256SUMS");
    }

    private Path packed(String start) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(start))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private String run(String... command) {
        return Shell.run(directory, List.of(command));
    }
}
