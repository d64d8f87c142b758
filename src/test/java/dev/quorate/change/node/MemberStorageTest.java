package dev.quorate.change.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberStorageTest {

    @TempDir
    private Path directory;

    @Test
    void staysOnTheFileSystemThatASymbolicLinkLeadsTo() throws Exception {
        Path disk = Files.createDirectory(directory.toRealPath().resolve("disk"));
        Path link = Files.createSymbolicLink(directory.resolve("etcd"), disk);
        Host host = new LocalHost("etcd1", new Supervisor(Map.of(), Sleeper.real()));

        assertThat(MemberStorage.of(TestNode.on(host, link), "now"))
                .containsExactly(new MemberStorage(disk, false, "now"));
    }
}
