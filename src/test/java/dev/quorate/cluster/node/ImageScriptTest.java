package dev.quorate.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.LocalService;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageScriptTest {
    @TempDir
    private Path volume;

    private Node node;

    @BeforeEach
    void writeData() throws IOException {
        Files.writeString(
                Files.createDirectories(volume.resolve("data/member/snap")).resolve("db"), "keys");
        Files.writeString(
                Files.createDirectories(volume.resolve("data/member/wal")).resolve("0.wal"), "log");
        var stopped = new LocalService(List.of("etcd"), volume.resolve("none.log"), volume.resolve("none.process"));
        node = TestNode.on(
                new LocalHost("etcd1", new Supervisor(Map.of("etcd.service", stopped), Sleeper.real())),
                volume.resolve("data"));
    }

    private ImageScript script(String processes) {
        return new ImageScript(node, false, _ -> processes);
    }

    @Test
    void theDataSurvivesItsDeletionAndALaterStart() throws Exception {
        Path kept = script("").keepData();

        node.host()
                .run(ShellCommand.changes("rm", "-r", volume.resolve("data")))
                .orThrow();
        writeData();
        script("").keepData();

        assertThat(script("etcd\ncat\n").finish()).containsExactly(kept);
        assertThat(kept.resolve("member/snap/db")).hasContent("keys");
        assertThat(kept.resolve("member/wal/0.wal")).hasContent("log");
    }

    @Test
    void leavesNothingBehindOnceEtcdRunsWithItsData() throws Exception {
        script("").keepData();
        Files.delete(volume.resolve("data/member/snap/db")); // as when the leader sends a snapshot

        assertThat(script("etcd\n").finish()).isEmpty();
        assertThat(node.host().files().list(volume)).containsExactly("data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "entrypoint.sh\nsetup.sh\netcd\n"})
    void keepsTheDataUnlessTheScriptIsSeenToHaveEnded(String processes) throws Exception {
        Path kept = script("").keepData();

        assertThat(script(processes).finish()).containsExactly(kept);
    }

    @Test
    void setsAsideTheRecordOfARemoval() throws Exception {
        Files.writeString(volume.resolve("member_removal.log"), "Member 1 removed from cluster 2");

        script("").beforeStart();

        assertThat(node.host().files().list(volume)).containsExactlyInAnyOrder("data", "member_removal.log.old");
    }

    @Test
    void enablesAHookThatAKilledConsoleLeftDisabled() throws Exception {
        Files.createDirectory(volume.resolve("member_removal.log"));
        script("").beforeStart();

        assertThat(node.host().files().list(volume)).containsExactly("data");
    }
}
