package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.FakeInvocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code pki lint} judges a configuration by the etcd that reads it. */
class ConfigurationVersionTest {

    private static final String UNKNOWN = "etcd 3.7 does not recognise ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME";

    @TempDir
    Path home;

    @Test
    void namesAnOptionThatTheVersionNoLongerHas() throws IOException {
        PkiConsole console = new PkiConsole(home, Clock.systemUTC());
        console.run("pki", "init");
        Path file = home.resolve("etcd.env");
        Files.writeString(file, "ETCD_NAME=node-1\nETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=10m\n");

        assertThat(lint(console, file, "3.5.30")).doesNotContain(UNKNOWN);
        assertThat(lint(console, file, "3.7.3")).contains(UNKNOWN);
    }

    private static String lint(PkiConsole console, Path file, String version) {
        FakeInvocation invocation = console.line("pki", "lint", "--config", file.toString(), "--etcd-version", version);
        return console.run(invocation).written();
    }
}
