package dev.quorate.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class EtcdProgramTest {

    private static final Path ETCD = Path.of("/usr/bin/etcd");

    private final FakeHost host = new FakeHost("etcd1")
            .answering(ETCD + " --version", 1, "", "unsupported platform")
            .answering(
                    ShellCommand.reads("env", "ETCD_UNSUPPORTED_ARCH=arm64", ETCD, "--version")
                            .line(),
                    "etcd Version: 3.4.23\n");

    @Test
    void onlyOnArm64AnEtcdThatExitsIsAskedAgainWithTheVariable() throws Exception {
        host.withFacts(new HostFacts("Linux", "aarch64", "debian 12", "root"));
        assertThat(EtcdProgram.versionOfPresent(host, ETCD).map(String::valueOf))
                .contains("3.4.23");

        host.withFacts(new HostFacts("Linux", "x86_64", "debian 12", "root"));
        assertThat(EtcdProgram.versionOfPresent(host, ETCD)).isEmpty();
    }
}
