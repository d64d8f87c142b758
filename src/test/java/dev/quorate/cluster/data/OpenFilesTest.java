package dev.quorate.cluster.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFilesTest {

    private static final NodeSpec MEMBER = NodeSpec.of("etcd1", "10.0.0.1");

    @TempDir
    private Path directory;

    private final Node node = new NodeLayout(
                    ClusterSpec.of("prod", List.of(MEMBER)),
                    MEMBER,
                    new FakeHost("etcd1"),
                    MemberSettings.State.NEW,
                    true)
            .node();

    @Test
    void refusesAProcessThatHasRunForLongWithoutADatabase() throws InterruptedException {
        assertThat(new OpenFiles(node, List.of("none 600"))
                        .refusal()
                        .orElseThrow()
                        .reason())
                .contains("has no database");
        assertThat(new OpenFiles(node, List.of("none 1")).refusal()).isEmpty();
    }

    @Test
    void aDeletedDatabaseIsToldFromNone() {
        assertThat(reportAfter("true")).matches("none \\d+\n");
        assertThat(reportAfter("exec 7>db; rm db")).isEqualTo("deleted\n");
    }

    /** The script examines its own shell. */
    private String reportAfter(String commands) {
        String script =
                ShellScript.file("open-files", "test").withProcessFunctions().text();
        return Shell.run(directory, List.of("sh", "-c", commands + "; set -- $$ db wal\n" + script));
    }
}
