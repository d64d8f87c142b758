package dev.quorate.feature.admin.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** etcd refuses to change the members for five seconds after their start. */
class JustStartedIT {

    @AutoClose
    private final EtcdCluster etcd =
            EtcdCluster.of(EtcdBinaries.V3_5).members(3).start();

    @TempDir
    private Path home;

    @Test
    void removesAMember() {
        assertThat(run("member", "remove", etcd.server(2).name()).output()).contains("removed from cluster");
    }

    @Test
    void addsAMember() {
        String url = "http://" + TestPorts.network() + "9:2380";

        assertThat(run("member", "add", "new", "--learner", "--peer-urls", url).output())
                .contains("added to cluster");
    }

    private Result run(String... words) {
        return new Program(home)
                .run(Stream.concat(etcd.etcdctlFlags().stream(), Stream.of(words))
                        .toArray(String[]::new));
    }
}
