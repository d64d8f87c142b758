package dev.quorate.feature.admin.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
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
        assertThat(program().run("member", "remove", etcd.server(2).name()).output())
                .contains("removed from cluster");
    }

    @Test
    void addsAMember() {
        String url = "http://" + TestPorts.network() + "9:2380";

        assertThat(program()
                        .run("member", "add", "new", "--learner", "--peer-urls", url)
                        .output())
                .contains("added to cluster");
    }

    private Program program() {
        return new Program(home).withLeadingOptions(etcd.etcdctlFlags());
    }
}
