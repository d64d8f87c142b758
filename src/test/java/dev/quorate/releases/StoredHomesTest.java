package dev.quorate.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What a release has stored opens whole. Nothing here depends on whether its certificates are still valid. */
@ParameterizedClass
@EnumSource(Release.class)
class StoredHomesTest {

    @Parameter
    private Release release;

    @TempDir
    private Path home;

    @BeforeEach
    void copy() throws IOException {
        release.copyHome(home, UnaryOperator.identity());
    }

    @Test
    void contexts() {
        assertThat(run("context current")).contains("sandbox");
        assertThat(run("context show sandbox"))
                .contains("https://127.0.0.3:2379", home + "/clusters/sandbox/pki/client.key");
        assertThat(run("context list -w json"))
                .containsPattern("\"name\":\"staging\"[^}]*192.0.2.1:2379[^}]*\"protected\":true");
    }

    @Test
    void clusterFile() {
        assertThat(run("cluster show prod")).contains("etcd1", "https://192.0.2.1:2380");
    }

    @Test
    void certificates() {
        Path pki = home.resolve("clusters/prod/pki");

        assertThat(run("pki list -w json --directory " + pki))
                .contains("\"ca\"", "\"client\"", "\"etcd1-peer\"", "\"etcd1-server\"", "192.0.2.1");
    }

    @Test
    void history() {
        assertThat(run("history")).contains("get greeting");
    }

    @Test
    void auditLogIsContinued() throws IOException {
        String stored = Files.readString(home.resolve("audit.jsonl"));

        run("protect sandbox");

        assertThat(run("audit show -w json")).contains("put greeting (5 bytes)", "protect staging", "protect sandbox");
        assertThat(home.resolve("audit.jsonl")).content().startsWith(stored);
        run("audit verify");
    }

    @Test
    void snapshots() {
        assertThat(run("snapshot get %s greeting".formatted(home.resolve("kept.db"))))
                .isEqualTo("greeting\nhello\n");
        if (release != Release.FIRST) {
            assertThat(run("snapshot list -w json")).contains("\"cluster\":\"sandbox\"", "\"etcdVersion\":\"3.5.30\"");
        }
    }

    private String run(String line) {
        Program.Result result = new Program(home).run(line.split(" "));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.output();
    }
}
