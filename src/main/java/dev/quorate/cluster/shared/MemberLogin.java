package dev.quorate.cluster.shared;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsMode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Copies the certificate and key of a member to this machine, for an operator who has SSH but no client certificate. On a node of kubeadm it takes the client certificate for health checks, with which nobody can pose as a member. */
public record MemberLogin(ClusterSpec spec, Path directory) {

    /** Copies them for a cluster that was joined, unless this machine has issued its certificates, or a login that the operator has {@code saved}. An earlier copy is renewed. A failure is a warning. */
    public static void copyIfNeeded(
            KnownCluster cluster,
            ClusterHosts hosts,
            Optional<EtcdSettings> saved,
            List<String> members,
            Consumer<String> notes)
            throws InterruptedException {
        // A switch to TLS needs the login before it ends.
        ClusterSpec spec = cluster.switched().spec();
        ClusterDirectory directory = cluster.clusterDirectory();
        if (ClientSettings.withoutFiles(spec).isPresent()
                || spec.service().route().isPresent()
                || cluster.pki(Clock.systemUTC()).hasMemberCertificates()
                || (saved.flatMap(settings -> settings.tls().caCertificate())
                                .filter(Files::exists)
                                .isPresent()
                        && !Files.exists(directory.memberKey()))) {
            return;
        }
        try {
            boolean first = !Files.exists(directory.memberKey());
            new MemberLogin(spec, directory.copies())
                    .copy(
                            hosts,
                            members.stream()
                                    .flatMap(name -> spec.member(name).stream())
                                    .map(NodeSpec::sshHost)
                                    .toList());
            if (first && !directory.isScratch()) {
                notes.accept(new MemberLogin(spec, directory.directory()).note());
            }
        } catch (OperatorException | IOException e) {
            notes.accept("warning: " + e.getMessage());
        }
    }

    /**
     * Copies them from the first host that has them, and returns the copies.
     *
     * @param preferred SSH hosts to try first
     * @throws OperatorException if no host has them
     */
    public EtcdSettings.Tls copy(ClusterHosts hosts, List<String> preferred) throws IOException, InterruptedException {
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

    /** What to tell the operator after the first copy. */
    public String note() {
        String whose = switch (MemberOwner.of(spec).issuer()) {
            case KUBEADM -> "kubeadm's health checks";
            case RANCHER -> "etcd's client";
            case QUORATE, OWNER -> "a member";
        };
        return "copied the certificate and key of " + whose + " to " + directory;
    }

    /** @param files the texts of the files that {@code tls} names, which are not on this machine */
    public record InMemory(EtcdSettings.Tls tls, Map<Path, String> files) {
        @Override
        public String toString() {
            return tls.toString();
        }
    }

    /**
     * Reads what {@link #copy} would copy from the host of {@code member}, and stores nothing. If clients need no certificate, the hosts may
     * have no CA, so the certificates of {@code servers} are trusted themselves.
     */
    public static InMemory read(ClusterSpec spec, ClusterHosts.Hosts hosts, NodeSpec member, List<NodeSpec> servers)
            throws InterruptedException {
        if (spec.tls().connection() != TlsMode.MUTUAL) {
            Path name = Path.of("the certificates of the members");
            List<String> texts = ParallelWork.onHosts(servers, server -> {
                Host host = hosts.of(server);
                return text(
                        host, certificates(spec, host, server).server(server).certificate());
            });
            return new InMemory(
                    new EtcdSettings.Tls(Optional.of(name), Optional.empty(), Optional.empty(), false),
                    Map.of(name, String.join("\n", texts)));
        }
        Host host = hosts.of(member);
        List<Path> paths = paths(spec, host, member);
        List<String> texts = ParallelWork.onHosts(paths, path -> text(host, path));
        List<Path> names =
                paths.stream().map(path -> Path.of(member.name() + ":" + path)).toList();
        Map<Path, String> files = new HashMap<>();
        for (int index = 0; index < names.size(); index++) {
            files.put(names.get(index), texts.get(index));
        }
        return new InMemory(
                new EtcdSettings.Tls(
                        Optional.of(names.get(0)), Optional.of(names.get(1)), Optional.of(names.get(2)), false),
                files);
    }

    private static String text(Host host, Path file) throws InterruptedException {
        return new String(host.files().read(file), StandardCharsets.UTF_8);
    }

    private static ClusterCertificates certificates(ClusterSpec spec, Host host, NodeSpec member) {
        return new ClusterCertificates(spec.on(member).below(host.root()));
    }

    /** The CA, the certificate and its key. */
    private static List<Path> paths(ClusterSpec spec, Host host, NodeSpec member) throws InterruptedException {
        ClusterCertificates files = certificates(spec, host, member);
        Optional<ClusterCertificates.Pair> client = MemberOwner.of(spec)
                .issuer()
                .client()
                .map(name -> new ClusterCertificates.Pair(
                        files.authority().resolveSibling(name + ".crt"),
                        files.authority().resolveSibling(name + ".key")));
        ClusterCertificates.Pair own =
                client.isPresent() && host.files().stat(client.get().key()).isPresent()
                        ? client.get()
                        : files.forLogin(member).orElseThrow();
        return List.of(files.authority(), own.certificate(), own.key());
    }

    private EtcdSettings.Tls copy(Host host, NodeSpec member) throws IOException, InterruptedException {
        List<String> contents = ParallelWork.onHosts(paths(spec, host, member), path -> text(host, path));
        var copies = new ClusterDirectory(directory);
        return new EtcdSettings.Tls(
                write(copies.memberAuthority(), contents.get(0)),
                write(copies.memberCertificate(), contents.get(1)),
                write(copies.memberKey(), contents.get(2)),
                false);
    }

    private static Optional<Path> write(Path copy, String content) throws IOException {
        AtomicFile.write(copy, content);
        return Optional.of(copy);
    }
}
