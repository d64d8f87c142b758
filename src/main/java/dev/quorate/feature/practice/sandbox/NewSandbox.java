package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.CertificatesSpec.Authority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.EtcdSpec.Source;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** Designs a new sandbox from the request, with defaults for the rest and the newest etcd on this machine. */
public record NewSandbox(EtcdBinaries binaries) {

    private static final EtcdVersion FIRST_WITH_ETCDUTL = new EtcdVersion(3, 5, 0);

    ClusterSpec spec(SandboxRequest request) throws InterruptedException {
        ClusterSpec spec = spec(request.size(), etcd(request.version()));
        return withFreePorts(spec.withToken("sandbox-" + UUID.randomUUID()));
    }

    static ClusterSpec spec(int members, EtcdSpec etcd) {
        Authority authority = new Authority(
                AuthorityRequest.of(Subject.parse("/O=Quorate sandbox/CN=Quorate sandbox CA")),
                Optional.empty(),
                Authority.DEFAULT.nodeFile());
        return ClusterSpec.of(Sandbox.NAME, members(members))
                .withEtcd(etcd)
                .withService(ServiceSpec.PROCESSES)
                .withCertificates(CertificatesSpec.DEFAULT.withAuthority(authority));
    }

    static List<NodeSpec> members(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> NodeSpec.of("etcd" + number, "127.0.0." + number))
                .toList();
    }

    /** Changes the ports unless they are free. */
    ClusterSpec withFreePorts(ClusterSpec spec) {
        Ports ports = FreePorts.choose(spec.members(), spec.configuration().ports());
        return spec.withConfiguration(spec.configuration().withPorts(ports));
    }

    /** Uses an etcd on this machine if possible. A requested version that is missing is downloaded by the plan. */
    private EtcdSpec etcd(Optional<EtcdVersion> wanted) throws InterruptedException {
        Optional<InstalledEtcd> found = binaries.find(wanted);
        if (found.isPresent()) {
            return etcd(found.get());
        }
        EtcdVersion version = wanted.orElse(EtcdSpec.DEFAULT.version());
        List<String> programs =
                version.atLeast(FIRST_WITH_ETCDUTL) ? EtcdSpec.DEFAULT.programs() : List.of("etcd", "etcdctl");
        return EtcdSpec.DEFAULT.withVersion(version).withPrograms(programs);
    }

    /** The specification of an etcd on this machine: a release if it was downloaded as one, else its directory. */
    EtcdSpec etcd(InstalledEtcd program) {
        Path directory = program.etcd().resolveSibling("");
        boolean release = directory.equals(binaries.place(program.version()));
        return EtcdSpec.DEFAULT
                .withVersion(program.version())
                .withSource(release ? new Source.Release() : new Source.File(directory))
                .withPrograms(EtcdSpec.DEFAULT.programs().stream()
                        .filter(each -> Files.exists(directory.resolve(each)))
                        .toList());
    }
}
