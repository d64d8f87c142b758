package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletedDatabasesIT {

    @TempDir
    Path directory;

    @Test
    void noMemberIsStoppedUntilAllAreCopied() throws Exception {
        try (var cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            List<Node> nodes = Stream.of("etcd1", "etcd2", "etcd3")
                    .map(name -> cluster.layout(name).node())
                    .toList();
            Node replaced = nodes.get(1);
            Node unwritable = nodes.get(2);
            for (Node node : nodes) {
                Files.delete(node.database());
            }
            Files.writeString(replaced.database(), "another file");
            unwritable.files().delete(unwritable.data());
            Files.createSymbolicLink(unwritable.data(), Path.of("nowhere"));

            var deleted = new DeletedDatabases(nodes);
            for (Node node : nodes) {
                Step stop = StopMember.forOutage(node, deleted);
                assertThatThrownBy(stop::apply).hasMessageContaining("the database of etcd3 was deleted");
            }
            assertThat(nodes.getFirst().database()).doesNotExist();
            try (var client = new IndependentClient(cluster.settings())) {
                client.put("late", "after the refusal");
            }

            Files.delete(unwritable.data());
            StopMember.forOutage(replaced, new DeletedDatabases(nodes)).kill();

            assertThat(nodes.getFirst().database()).isNotEmptyFile();
            assertThat(replaced.database()).hasContent("another file");
            assertThat(replaced.database().resolveSibling("db.deleted")).isNotEmptyFile();
        }
    }

    /** A named pipe stands for a database whose copy takes long. */
    @Test
    void theProcessIsResumedIfTheCopyIsKilled() throws Exception {
        Process holder = new ProcessBuilder("sh", "-c", "mkfifo pipe; exec 3<>pipe; exec sleep 600")
                .directory(directory.toFile())
                .start();
        try {
            Path process = Path.of("/proc/" + holder.pid());
            Waits.await(holder)
                    .until(() -> Files.readString(process.resolve("comm")).startsWith("sleep"));
            Process copy = new ProcessBuilder(
                            "setsid",
                            "sh",
                            "src/main/resources/dev/quorate/adapter/remote/scripts/copy-deleted-database.sh",
                            process + "/fd/3",
                            directory + "/member/snap/db")
                    .start();
            Waits.await(copy)
                    .until(() -> isSuspended(process)
                            && copy.children()
                                    .anyMatch(child -> child.info()
                                            .commandLine()
                                            .orElse("")
                                            .matches("\\S*sh -c .*")));

            new ProcessBuilder("sh", "-c", "kill -KILL -" + copy.pid()).start().waitFor();

            Waits.await("the process is resumed").until(() -> !isSuspended(process));
            assertThat(directory.resolve("member/snap/db")).doesNotExist();
        } finally {
            holder.destroyForcibly();
        }
    }

    private static boolean isSuspended(Path process) throws IOException {
        return Files.readString(process.resolve("status")).contains("(stopped)");
    }
}
