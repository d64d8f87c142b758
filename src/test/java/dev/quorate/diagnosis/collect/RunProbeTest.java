package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.node.HostFact;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunProbeTest {

    private static final Path DATA = Path.of("/data");
    private static final Path LOG = Path.of("/wal");

    private final FakeHost host =
            new FakeHost("etcd1").answering("mountpoint -q /data", "").answering("mountpoint -q /wal", 32, "", "");

    @Test
    void aMemberHasItsDisksAgainOnlyIfAllAreMounted() throws InterruptedException {
        assertThat(RunProbe.mountedAgain(host, List.of(DATA)))
                .extracting(HostFact::kind)
                .containsExactly(HostFact.Kind.DISK_MOUNTED);
        assertThat(RunProbe.mountedAgain(host, List.of(DATA, LOG))).isEmpty();
    }
}
