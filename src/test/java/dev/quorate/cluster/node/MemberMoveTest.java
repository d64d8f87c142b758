package dev.quorate.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberMoveTest {

    @Test
    void findsFormerHostsWhoseNamesHaveAnUnderscore() {
        MemberMove move = new MemberMove(at("etcd_old.lan"), at("etcd_new.lan"));

        assertThat(move.formerHosts()).containsExactly("etcd_old.lan");
    }

    @Test
    void findsFormerAddresses() {
        assertThat(new MemberMove(at("[fd00::1]"), at("10.0.0.1")).formerHosts())
                .containsExactly("fd00::1");
    }

    private static Node at(String host) {
        return TestNode.of(
                "etcd1",
                new FakeHost("etcd1"),
                ServiceSpec.PROCESSES,
                new InstalledEtcd(Path.of("/usr/bin/etcd"), new EtcdVersion(3, 5, 30)),
                new Node.Configuration(
                        ConfigurationForm.YAML_FILE,
                        Path.of("/etc/etcd/etcd.yaml"),
                        NodeSettings.NONE.with(Setting.INITIAL_ADVERTISE_PEER_URLS, "https://" + host + ":2380")),
                Optional.empty(),
                true);
    }
}
