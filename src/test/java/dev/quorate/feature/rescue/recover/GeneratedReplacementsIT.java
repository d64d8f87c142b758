package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Like {@link GeneratedUnitsIT}, for a member of three that is replaced. */
@Tag("hosts")
@Tag("long")
class GeneratedReplacementsIT {

    /** Other seeds may be refused. */
    private static final long REPLACEABLE = 4;

    private static UnitHosts hosts;

    @BeforeAll
    static void boot() throws IOException {
        hosts = UnitHosts.fresh(3);
    }

    @AfterAll
    static void stop() {
        hosts.stop();
    }

    static List<Long> seeds() {
        return SeedList.drawn(GeneratedReplacementsIT.class, 3, REPLACEABLE);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void isReplacedOrRefusedWhileItServes(long seed, @TempDir Path home) throws Exception {
        UnitVariant variant = UnitVariant.of(seed);
        HostedCluster cluster = hosts.start(variant, home);
        cluster.run("cluster adopt prod --hosts " + cluster.address(1));
        String process = hosts.shell("etcd3", "pidof etcd");

        Program.Result replacement = cluster.console().run("member", "replace", "etcd3", "prod", "--yes");

        System.out.println(variant + ": " + (replacement.status() == 0 ? "replaced" : replacement.errorText()));
        if (seed == REPLACEABLE) {
            assertThat(replacement.status()).as(replacement.text()).isZero();
        }
        assertThat(replacement.text()).doesNotContain("internal error");
        assertThat(hosts.shell("etcd3", "pidof etcd || true").equals(process))
                .as(replacement.text())
                .isEqualTo(replacement.status() != 0);
        hosts.shell("etcd3", "systemctl restart etcd");
        assertThat(hosts.etcdctl("etcd3", "get kept --keys-only")).isEqualToIgnoringWhitespace("kept");
        assertThat(hosts.etcdctl("etcd3", "member list")).hasLineCount(3).doesNotContain("true");
    }
}
