package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.FakeHost;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryMeansTest {

    @Test
    void noticesATransferThatChangesTheFile(@TempDir Path directory) throws Exception {
        Path local = Files.writeString(directory.resolve("sample"), "data");
        FakeHost host = new FakeHost("etcd1")
                .answering("cat -- /tmp/intact", "data")
                .answering("cat -- /tmp/changed", "Welcome\ndata");

        RecoveryMeans.tryTransfer(host, local, Path.of("/tmp/intact"), Files.readAllBytes(local));

        assertThatThrownBy(() ->
                        RecoveryMeans.tryTransfer(host, local, Path.of("/tmp/changed"), Files.readAllBytes(local)))
                .hasMessageContaining("has changed on the way");
    }
}
