package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpiringTest {

    @Test
    void failsOnAListedCertificateOnlyIfAsked(@TempDir Path home) {
        var console = new PkiConsole(home, Clock.systemUTC());
        console.run("pki", "init");

        console.run("pki", "expiring", "--within", "36500d");
        console.run("pki", "expiring", "--fail-on-warning");
        assertThatThrownBy(() -> console.run("pki", "expiring", "--within", "36500d", "--fail-on-warning"))
                .hasMessageContaining("a certificate has expired or expires within");
    }
}
