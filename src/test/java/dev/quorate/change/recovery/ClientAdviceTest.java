package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientAdviceTest {

    @Test
    void namesWhatMustBeRestartedByTheKeys() {
        assertThat(advice(false, "/registry/pods/", "/calico/ipam/"))
                .hasSize(2)
                .first()
                .asString()
                .contains("restart every kube-apiserver");
        assertThat(advice(false, "app/")).isEmpty();
    }

    @Test
    void saysWhosePasswordsCount() {
        assertThat(advice(true))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("restart all clients that log in with a password"),
                        second -> assertThat(second).contains("passwords from the restored data"));
    }

    private static List<String> advice(boolean authentication, String... prefixes) {
        return new ClientAdvice(
                        new VerifiedSnapshot(
                                Path.of("a.db"),
                                "0".repeat(64),
                                Instant.EPOCH,
                                7,
                                9,
                                4096,
                                Optional.empty(),
                                authentication,
                                List.of(prefixes).stream().map(Bytes::of).toList()),
                        Optional.empty(),
                        List.of())
                .lines();
    }
}
