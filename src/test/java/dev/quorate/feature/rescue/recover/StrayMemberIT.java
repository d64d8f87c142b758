package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of the session's endpoints is a cluster of its own, and has more writes than the others. */
class StrayMemberIT {

    @TempDir
    private Path home;

    @Test
    void theMajorityDecidesWhicheverEndpointAnswersFirst() throws Exception {
        try (EtcdCluster majority = EtcdCluster.of(EtcdBinaries.V3_5).members(2).start();
                EtcdCluster stray = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            String alone = stray.endpoints().getFirst().text();
            String all = "set endpoints %s,%s,%s; on-error continue;"
                    .formatted(
                            alone,
                            majority.endpoints().get(0),
                            majority.endpoints().get(1));
            new Program(home).scriptSucceeds("set endpoints " + alone + ";" + "put stray 1;".repeat(5));
            Path snapshot = home.resolve("a.db");

            Program.Result result =
                    new Program(home).runScript(all + ("status; snapshot save " + snapshot + ";").repeat(4));

            assertThat(result.error())
                    .filteredOn(note -> note.contains("not a member of this cluster"))
                    .hasSize(4)
                    .allMatch(note -> note.contains(alone));
            assertThat((result.output() + result.error()).split("but "))
                    .filteredOn(part -> part.matches("(?s)[0-9.:, ]+ do not belong.*"))
                    .hasSizeGreaterThanOrEqualTo(4)
                    .allMatch(
                            part -> part.startsWith(stray.endpoints().getFirst().authority() + " do not"));
            assertThat(new Program(home).runScript("snapshot ls " + snapshot).output())
                    .doesNotContain("stray");
        }
    }
}
