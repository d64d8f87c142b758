package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** {@code snapshot follow} as a process of its own. */
final class BackupAgentProcess implements AutoCloseable {

    private final Process process;
    private final Path messages;

    /** Returns when it saves changes. */
    BackupAgentProcess(BuiltProgram program, EtcdCluster etcd, String... words) throws IOException {
        messages = Files.createTempFile(program.home(), "follower", "");
        List<String> line =
                new ArrayList<>(List.of("snapshot", "follow", "--command-timeout=20s", "--dial-timeout=20s"));
        line.addAll(List.of(words));
        line.addAll(etcd.etcdctlFlags());
        process = program.start(messages.resolveSibling("output"), messages, line.toArray(String[]::new));
        await("saving the changes");
    }

    /** The first deletion comes after several snapshots and their self-checks, each of which starts rclone many times. */
    void await(String message) {
        new LoggedProcess(process, messages)
                .await(message)
                .atMost(Duration.ofMinutes(3))
                .until(() -> Files.readString(messages).contains(message));
    }

    /** The most memory that it has had, in bytes. */
    long maxMemory() throws IOException {
        String status = Files.readString(Path.of("/proc/" + process.pid() + "/status"));
        return 1024 * Long.parseLong(status.replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1"));
    }

    /** Sends SIGTERM, and returns its messages. */
    String stop() throws Exception {
        process.destroy();
        process.waitFor();
        return Files.readString(messages);
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
