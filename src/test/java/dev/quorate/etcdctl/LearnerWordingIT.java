package dev.quorate.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ProgramStart;
import dev.quorate.QuorateApplication;
import dev.quorate.console.run.StreamQuestions;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.kernel.output.Surface;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In place of etcdctl, {@code member add --learner} has the wording of the server's own etcdctl. */
class LearnerWordingIT {

    @ParameterizedTest
    @CsvSource({
        EtcdBinaries.V3_5 + ", 1, added to cluster",
        EtcdBinaries.V3_7 + ", 1, added as learner to cluster",
        EtcdBinaries.V3_7 + ", '', added to cluster",
    })
    void followsTheServer(String version, String asEtcdctl, String wording, @TempDir Path home) {
        try (EtcdCluster cluster = EtcdCluster.of(version).members(1).start()) {
            var out = new ByteArrayOutputStream();
            InputStream in = InputStream.nullInputStream();
            List<String> words = new ArrayList<>(cluster.etcdctlFlags());
            words.addAll(List.of("member", "add", "new", "--learner", "--peer-urls=http://127.0.0.1:1"));

            QuorateApplication.run(new ProgramStart(
                    words,
                    Map.of("QUORATE_HOME", home.toString(), EtcdctlMode.VARIABLE, asEtcdctl),
                    new Streams(in, out, _ -> {}, Surface.PIPE, new StreamQuestions(in, false)),
                    false));

            assertThat(out.toString(StandardCharsets.UTF_8)).contains(wording);
        }
    }
}
