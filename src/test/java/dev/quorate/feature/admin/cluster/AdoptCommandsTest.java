package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adoption.StatefulSetChoice;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.shared.ClusterAccess;
import dev.quorate.cluster.statefulset.StatefulSetTunnels;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.Connections;
import dev.quorate.session.Context;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Protection;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdoptCommandsTest {

    private static final String URL = "https://10.0.0.1:2379";

    @TempDir
    private Path home;

    private final FakeCluster cluster = new FakeCluster(URL).member(1, "etcd1", URL);
    private final List<String> saved = new ArrayList<>();
    private final List<ClusterSpec> opened = new ArrayList<>();

    @Test
    void writesTheFileOfTheClusterItIsConnectedTo() throws Exception {
        cluster.answering(URL, 1, 1, 7);
        FakeInvocation invocation = run("cluster", "adopt", "old", "--host", "etcd1=jump-1", "--ssh-user", "ann");

        ClusterSpec spec = ClusterFile.load(home.resolve("clusters/old/cluster.yaml"));
        assertThat(spec.members()).extracting(NodeSpec::sshHost).containsExactly("jump-1");
        assertThat(spec.etcd().version()).hasToString("3.5.16");
        assertThat(spec.configuration().dataDirectory()).isEqualTo(Path.of("/data/etcd"));
        assertThat(spec.ssh().user()).contains("ann");
        assertThat(opened.getFirst().ssh().user()).contains("ann");
        assertThat(home.resolve("clusters/old/journal/applied.yaml"))
                .hasSameTextualContentAs(home.resolve("clusters/old/cluster.yaml"));
        assertThat(invocation.notes()).contains("next: run 'cluster lint old', then 'cluster drift old'");
    }

    @Test
    void logsInWithTheGivenKeyAndSavesItsPath() throws Exception {
        cluster.answering(URL, 1, 1, 7);
        Path key = Files.createFile(home.resolve("key"));

        run("cluster", "adopt", "old", "--identity", key.toString());

        assertThat(opened)
                .isNotEmpty()
                .allSatisfy(spec -> assertThat(spec.ssh().identities()).containsExactly(key));
        assertThat(ClusterFile.load(home.resolve("clusters/old/cluster.yaml"))
                        .ssh()
                        .identities())
                .containsExactly(key);
    }

    @Test
    void takesTheNameOfAnotherProtectedClusterOnlyByForce() throws Exception {
        cluster.answering(URL, 1, 1, 7);
        var contexts = new ContextStore(new StateDirectory(home));
        contexts.save(new Context("old", SettingValues.NONE.with(SettingName.ENDPOINTS, "10.0.9.9:2379")));
        new Protection(contexts, Clock.systemUTC()).protect("old");

        assertThatThrownBy(() -> run("cluster", "adopt", "old")).hasMessageContaining("a protected cluster");
        assertThat(home.resolve("clusters/old/cluster.yaml")).doesNotExist();

        run("cluster", "adopt", "old", "--force");
        assertThat(saved).containsExactly("old");
    }

    @Test
    void saysWhatItNeedsFirst() {
        assertThatThrownBy(() -> run("cluster", "adopt", "old")).hasMessageContaining("no endpoint responded");
        cluster.answering(URL, 1, 1, 7);
        assertThatThrownBy(() -> run("cluster", "adopt", "old", "--host", "etcd1"))
                .hasMessage("\"etcd1\" does not specify a member and its host");
    }

    private FakeInvocation run(String... words) throws Exception {
        StateDirectory quorateHome = new StateDirectory(home);
        SessionResolver resolver = new SessionResolver(Map.of("ETCDCTL_ENDPOINTS", URL), new ContextStore(quorateHome));
        Sessions sessions = new Sessions(resolver.forOneLine());
        Connections connections = new Connections(sessions, settings -> cluster);
        FakeInvocation invocation = new FakeInvocation(
                Lines.bind(
                        new AdoptCommands(
                                quorateHome,
                                connections,
                                new ClusterAccess(this::open, _ -> Optional.empty()),
                                new ContextGuard(new ContextStore(quorateHome), sessions, connections),
                                (_, name, _) -> saved.add(name),
                                _ -> connections.settings(),
                                _ -> {},
                                _ -> List.of(),
                                new StatefulSetChoice(
                                        Map.of(),
                                        new StatefulSetTunnels(Tunnels.NONE),
                                        sessions,
                                        resolver,
                                        _ -> cluster),
                                _ -> {
                                    throw new AssertionError("nothing is updated");
                                }),
                        words),
                OutputFormat.SIMPLE);
        invocation.command().handler().run(invocation);
        return invocation;
    }

    private ClusterHosts.Hosts open(ClusterSpec spec) {
        opened.add(spec);
        return new ClusterHosts.Hosts() {
            @Override
            public Host of(NodeSpec member) {
                return host(member.name())
                        .answeringBeginning("sh -c 'set -eu\naction=$1 file=$2\n", ""); // no shared record
            }

            @Override
            public void close() {
                // Nothing was opened.
            }
        };
    }

    private static FakeHost host(String name) {
        return new FakeHost(name)
                .answering(
                        "systemctl list-units --type=service --all --plain --no-legend --no-pager 'etcd*'",
                        "etcd.service loaded active running etcd\n")
                .answeringBeginning("sh -c 'for process in", "")
                .answeringBeginning("sh -c 'user=$1 directory=$2", """
                        account etcd:/srv/etcd:/bin/false
                        program etcd:root:adm:750
                        program etcdctl:root:adm:750
                        """)
                .answering("systemctl cat --no-pager etcd.service", """
                        # /etc/systemd/system/etcd.service
                        [Service]
                        User=etcd
                        ExecStart=/opt/etcd/etcd --config-file=/etc/etcd.yml
                        """)
                .withFile(Path.of("/etc/etcd.yml"), """
                        name: etcd1
                        data-dir: /data/etcd
                        listen-peer-urls: https://10.0.0.1:2380
                        listen-client-urls: https://10.0.0.1:2379
                        initial-cluster-token: old
                        """, FileAccess.PUBLIC);
    }
}
