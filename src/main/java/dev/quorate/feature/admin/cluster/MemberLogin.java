package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Copies the certificate and key of a member to this machine, for an operator who has SSH but no client certificate. On a node of kubeadm it takes the client certificate for health checks, with which nobody can pose as a member. */
record MemberLogin(ClusterSpec spec, Path directory) {

    /**
     * Copies them from the first host that has them, and returns the copies.
     *
     * @param preferred SSH hosts to try first
     * @throws OperatorException if no host has them
     */
    EtcdSettings.Tls copy(ClusterHosts hosts, List<String> preferred) throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        try (ClusterHosts.Hosts open = hosts.open(spec)) {
            for (NodeSpec member : spec.members().stream()
                    .sorted(Comparator.comparing(each -> !preferred.contains(each.sshHost())))
                    .toList()) {
                try {
                    return copy(open.of(member), member);
                } catch (OperatorException e) {
                    failures.add(e.failure().what());
                }
            }
        }
        throw OperatorException.of(
                ExitCode.ERROR,
                "cannot copy the certificate of a member: " + String.join("; ", failures),
                "specify a client certificate with --cacert, --cert and --key instead");
    }

    private EtcdSettings.Tls copy(Host host, NodeSpec member) throws IOException, InterruptedException {
        ClusterCertificates files = new ClusterCertificates(spec.on(member));
        ClusterCertificates.Pair ofKubeadm = new ClusterCertificates.Pair(
                files.authority().resolveSibling("healthcheck-client.crt"),
                files.authority().resolveSibling("healthcheck-client.key"));
        ClusterCertificates.Pair own = MemberOwner.of(spec).issuer() == MemberOwner.Issuer.KUBEADM
                        && host.files().stat(ofKubeadm.key()).isPresent()
                ? ofKubeadm
                : files.forLogin(member).orElseThrow();
        return new EtcdSettings.Tls(
                copy(host, files.authority(), directory.resolve("member-ca.crt")),
                copy(host, own.certificate(), new ClusterDirectory(directory).memberCertificate()),
                copy(host, own.key(), new ClusterDirectory(directory).memberKey()),
                false);
    }

    private Optional<Path> copy(Host host, Path file, Path copy) throws IOException, InterruptedException {
        AtomicFile.write(copy, new String(host.files().read(file), StandardCharsets.UTF_8));
        return Optional.of(copy);
    }
}
