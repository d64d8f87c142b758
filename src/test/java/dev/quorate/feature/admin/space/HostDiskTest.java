package dev.quorate.feature.admin.space;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HostDiskTest {

    @Test
    void readsWhatIsAvailable() {
        String answer = """
                Filesystem     1024-blocks     Used Available Capacity Mounted on
                /dev/vda1         41152736 19456112  19773000      50% /var/lib/etcd data
                """;

        assertThat(HostDisk.available(answer)).contains(19_773_000L * 1024);
        assertThat(HostDisk.available("df: no such file")).isEmpty();
    }
}
