package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A cluster of three that lives, and members that a file names. */
final class LivingMembers {

    private LivingMembers() {}

    static FakeCluster three() {
        return new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e1", 1, 1, 100)
                .answering("http://e2", 2, 1, 100)
                .answering("http://e3", 3, 1, 100);
    }

    static RunningCluster living(FakeCluster cluster) {
        EtcdSettings settings = new EtcdSettings(
                List.of(new Endpoint("http://e1")),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Polling polling = new Polling(duration -> {}, Duration.ofSeconds(1), Duration.ofMillis(250));
        return new RunningCluster("prod", _ -> cluster, settings, polling);
    }

    static List<JoiningMember> newcomers(String... names) {
        return Stream.of(names)
                .map(name -> newcomer(new FakeHost(name), name, "http://peer" + name.charAt(4) + ":2380", 3, 5))
                .toList();
    }

    static JoiningMember newcomer(FakeHost host, String name, String peerUrl, int major, int minor) {
        return newcomer(
                host,
                name,
                NodeSettings.NONE.with(Setting.INITIAL_ADVERTISE_PEER_URLS, peerUrl),
                new EtcdVersion(major, minor, 10));
    }

    static JoiningMember newcomer(FakeHost host, String name, NodeSettings peers, EtcdVersion version) {
        NodeSettings settings = peers.with(Setting.NAME, name).with(Setting.DATA_DIR, Path.of("/var/lib/etcd"));
        return new JoiningMember(TestNode.of(
                name,
                host,
                ServiceSpec.PROCESSES,
                new InstalledEtcd(Path.of("/usr/bin/etcd"), version),
                new Node.Configuration(ConfigurationForm.YAML_FILE, Path.of("/etc/etcd/etcd.yaml"), settings),
                Optional.empty(),
                false));
    }
}
