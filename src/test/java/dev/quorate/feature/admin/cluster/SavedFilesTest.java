package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.FakeInvocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of file gives the same cluster in every form in which people save it. */
class SavedFilesTest {

    private static final String VARIABLES = """
        ETCD_NAME=db1
        ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.1.0.1:2380
        ETCD_INITIAL_CLUSTER="db1=http://10.1.0.1:2380"
        """;

    private static final String CLUSTER = """
        name: prod
        members:
          - name: db1
            address: 10.1.0.1
        """;

    @TempDir
    private Path home;

    private static List<byte[]> forms(String text) {
        return List.of(
                text.getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE),
                text.getBytes(StandardCharsets.UTF_16),
                text.replace('\n', '\r').getBytes(StandardCharsets.UTF_8),
                ("# Zürich\n" + text.strip()).getBytes(StandardCharsets.ISO_8859_1));
    }

    private FakeInvocation imported(Path source) throws Exception {
        var console = new ClusterConsole(home.resolve("home"));
        FakeInvocation invocation = console.prepare("cluster", "import", "prod", source.toString(), "--force");
        console.run(invocation);
        assertThat(ClusterFile.load(console.file("prod")).members()).containsExactly(NodeSpec.of("db1", "10.1.0.1"));
        return invocation;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "address;name\n10.1.0.1;db1\n",
                "[etcd]\ndb1 ansible_host=10.1.0.1\n",
                "etcd:\n  hosts:\n    db1: {ansible_host: 10.1.0.1}\n",
                VARIABLES,
                "export ETCD_NAME=db1\nexport ETCD_INITIAL_CLUSTER=db1=http://10.1.0.1:2380\n",
                "name: db1\ninitial-cluster: db1=http://10.1.0.1:2380\n"
            })
    void importsAnyForm(String text) throws Exception {
        for (byte[] form : forms(text)) {
            imported(Files.write(home.resolve("source"), form));
        }
    }

    @Test
    void readsCommentsAfterValuesAsAShellDoesAndSaysSo() throws Exception {
        FakeInvocation invocation =
                imported(Files.writeString(home.resolve("db.env"), VARIABLES.replace("\n", " # note\n")));

        assertThat(invocation.notes())
                .anyMatch(note -> note.contains("read with shell syntax") && note.contains("line 1"));
    }

    @Test
    void namesWhyTheUnitOfAFileWithExportHasNoSettings() throws IOException {
        Path directory = Files.createDirectory(home.resolve("db1"));
        Files.writeString(directory.resolve("db.env"), VARIABLES.replace("ETCD_", "export ETCD_"));
        Files.writeString(
                directory.resolve("etcd.service"), "[Service]\nEnvironmentFile=/etc/db.env\nExecStart=/bin/etcd\n");

        assertThatThrownBy(() -> imported(directory))
                .hasMessageContaining(
                        "db.env: line 1: systemd ignores ETCD_NAME because it does not support \"export\"");
    }

    @Test
    void readsAClusterFileInAnyForm() throws IOException {
        Path file = Files.writeString(home.resolve("cluster.yaml"), CLUSTER + "ssh: {accept-new: true}\n");
        ClusterSpec plain = ClusterFile.load(file);

        for (String typed : List.of("ssh: {accept-new: True}\n", "ssh:\n\u00a0\u00a0accept-new:\u00a0yes\u200b\n")) {
            for (byte[] form : forms(CLUSTER + typed).subList(0, 5)) {
                assertThat(ClusterFile.load(Files.write(file, form))).isEqualTo(plain);
            }
        }
    }

    @Test
    void namesTheLineOfYamlThatIsNestedTooDeeply() throws IOException {
        Path file = Files.writeString(
                home.resolve("cluster.yaml"), CLUSTER + "ssh: " + "[".repeat(100) + "]".repeat(100) + "\n");

        assertThat(ClusterFile.read(file).faults()).singleElement().satisfies(fault -> {
            assertThat(fault.message()).endsWith("max 50");
            assertThat(fault.position().line()).isEqualTo(5);
        });
    }

    @Test
    void namesTheCauseIfUtf16HasNoByteOrderMark() throws IOException {
        Path file = Files.writeString(home.resolve("cluster.yaml"), CLUSTER, StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> ClusterFile.read(file)).hasMessageContaining("not UTF-8 text");
        assertThatThrownBy(() -> imported(file)).hasMessageContaining("not UTF-8 text");
    }
}
