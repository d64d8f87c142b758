package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.source.ImportFormats;
import dev.quorate.testing.Tools;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is written for ssh and Ansible, read by the real ssh. */
class HostListsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/keys/id",
                "/ke ys/id #1",
                "/keys/%h",
                "/keys/$(touch x)",
                "/keys/a;b|c",
                "/keys/=x",
                "/schlüssel/id"
            })
    void sshReadsTheVeryFileThatTheClusterFileNames(String file) throws Exception {
        Path config = Files.writeString(
                directory.resolve("config"), HostLists.sshConfig(spec("identity: [" + quoted(file) + "]")));

        assertThat(ssh(config)).contains("hostname 203.0.113.1", "user ops", "identityfile " + file.replace("%", "%%"));
    }

    private static List<String> ssh(Path config) throws Exception {
        Process ssh = new ProcessBuilder(Tools.require("ssh").toString(), "-G", "-F", config.toString(), "etcd1")
                .redirectErrorStream(true)
                .start();
        List<String> lines = new String(ssh.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertThat(ssh.waitFor()).as("%s", lines).isZero();
        return lines;
    }

    @ParameterizedTest
    @ValueSource(strings = {"/keys/${HOME}/id"})
    void whatSshWouldFillInIsNotExported(String file) {
        assertThatThrownBy(() -> HostLists.sshConfig(spec("identity: [" + quoted(file) + "]")))
                .hasMessage("\"" + file + "\" cannot be exported: ssh would interpret the value differently");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/keys/{{ lookup('pipe', 'touch x') }}", "/keys/{% x %}"})
    void whatAnsibleWouldRunIsNotExported(String file) {
        String written = file.replace("'", "");
        assertThatThrownBy(() -> HostLists.ansible(spec("identity: [" + quoted(written) + "]")))
                .hasMessage("\"" + written + "\" cannot be exported: Ansible would expand the braces as a template");
    }

    @Test
    void anExportedInventoryIsReadBackAsItWas() throws Exception {
        ClusterSpec spec =
                spec("identity: [\"/ke ys/id\"]\n  jump: ops@b:2222,c\n  port: 2200\n  known-hosts: /ke ys/hosts");

        var read = ImportFormats.read("inventory", HostLists.ansible(spec), Optional.empty(), Optional.empty());

        assertThat(read.mistakes()).isEmpty();
        assertThat(read.members().getFirst().ssh())
                .isEqualTo(spec.sshTo(spec.members().getFirst()));
        assertThat(read.members().getFirst().sshHost()).isEqualTo("203.0.113.1");
        assertThat(read.members().getFirst().address()).isEqualTo("10.0.0.1");
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    private static ClusterSpec spec(String ssh) {
        return ClusterDocument.parse(
                        Path.of("cluster.yaml"),
                        "name: prod\n"
                                + "members:\n"
                                + "  - {name: etcd1, address: 10.0.0.1, host: 203.0.113.1}\n"
                                + "ssh:\n"
                                + "  user: ops\n"
                                + "  "
                                + ssh + "\n")
                .spec();
    }
}
