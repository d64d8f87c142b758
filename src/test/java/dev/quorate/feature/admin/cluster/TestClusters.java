package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshLimits;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.base.time.Sleeper;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.SshClusterHosts;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.testing.Auditors;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Clusters on the test hosts, and what builds them within the test. */
final class TestClusters {

    private TestClusters() {}

    static OperationRunner build(Path home, SshQuestions questions) {
        return build(home, questions, SshLimits.DEFAULT);
    }

    static OperationRunner build(Path home, SshQuestions questions, SshLimits limits) {
        Host here = new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real()));
        OperationTools tools = new OperationTools(
                here,
                new EtcdBinaries(here, System.getenv()),
                new GrpcClients(),
                new WorkingClock(Clock.systemUTC()),
                Sleeper.real());
        return new OperationRunner(
                spec -> connect(spec, home, questions, limits),
                tools,
                Auditors.in(home),
                _ -> Optional.empty(),
                SeenDiagnosis::addCorruption);
    }

    /** As by a console that is opened for one line. */
    private static ClusterHosts.Hosts connect(ClusterSpec spec, Path home, SshQuestions questions, SshLimits limits) {
        SshHosts connections = new SshHosts(questions, Map.of("HOME", home.toString()), limits);
        ClusterHosts.Hosts hosts = new SshClusterHosts(() -> connections).open(spec);
        return new ClusterHosts.Hosts() {
            @Override
            public Host of(NodeSpec member) {
                return hosts.of(member);
            }

            @Override
            public void close() {
                connections.close();
            }
        };
    }

    static ClusterDirectory clusterDirectory(Path home, ClusterSpec spec) {
        return new ClusterDirectory(home.resolve(spec.name()));
    }

    static KnownCluster known(Path home, ClusterSpec spec) {
        ClusterDirectory own = clusterDirectory(home, spec);
        return new KnownCluster(ClusterDocument.parse(own.file(), SpecWriter.write(spec, "")), spec, own);
    }

    /** Members etcd1 to etcd3, with etcd from this machine; copying etcdctl and etcdutl too takes time. */
    static ClusterSpec spec(String name, TestHosts hosts) {
        return spec(name, hosts, List.of("etcd1", "etcd2", "etcd3"));
    }

    static ClusterSpec spec(String name, TestHosts hosts, List<String> names) {
        List<NodeSpec> members = names.stream()
                .map(member -> NodeSpec.of(member, hosts.address(member)).withSsh(ssh("root", hosts.key(), hosts)))
                .toList();
        Path binaries = dev.quorate.testing.etcd.EtcdBinaries.etcd(dev.quorate.testing.etcd.EtcdBinaries.V3_5)
                .getParent();
        return ClusterSpec.of(name, members)
                .withToken(name + "-token")
                .withEtcd(EtcdSpec.DEFAULT
                        .withSource(new EtcdSpec.Source.File(binaries))
                        .withPrograms(List.of("etcd")));
    }

    /** {@code spec} with etcd of {@code version}. The test is skipped if that version is not installed. */
    static ClusterSpec running(String version, ClusterSpec spec) {

        Path binaries = dev.quorate.testing.etcd.EtcdBinaries.etcd(version).getParent();
        return spec.withEtcd(spec.etcd()
                .withSource(new EtcdSpec.Source.File(binaries))
                .withVersion(EtcdVersion.parse(version).orElseThrow()));
    }

    static SshSpec ssh(String user, Path key, TestHosts hosts) {
        return new SshSpec(
                Optional.of(user),
                OptionalInt.empty(),
                List.of(key),
                Optional.empty(),
                Optional.empty(),
                Optional.of(hosts.knownHosts()),
                Optional.empty());
    }
}
