package dev.quorate.adapter.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HostQueriesTest {

    private final FakeHost host = new FakeHost("etcd1");
    private final HostQueries queries = new HostQueries(host);

    @Test
    void onlyTheStatusForNoIsANo() throws InterruptedException {
        host.answering("getent passwd etcd", 2, "", "").answering("mountpoint -q /data", 32, "", "");

        assertThat(queries.entry("passwd", "etcd")).isEmpty();
        assertThat(queries.isMountPoint(Path.of("/data"))).isFalse();
    }

    @Test
    void aProgramThatIsMissingHasNotAnswered() {
        host.answering("getent passwd etcd", 127, "", "getent: not found")
                .answering("mountpoint -q /data", 127, "", "mountpoint: not found");

        assertThatThrownBy(() -> queries.entry("passwd", "etcd")).hasMessageContaining("getent: not found");
        assertThatThrownBy(() -> queries.isMountPoint(Path.of("/data"))).hasMessageContaining("mountpoint: not found");
    }
}
