package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.pki.IndexEntry;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the PKI that a command uses: the one in {@code --directory}, else that of the current cluster. */
record Stores(Sessions sessions, StateDirectory stateDirectory, Clock clock) {

    /** @throws OperatorException if it is that of a cluster that has none and needs none */
    PkiStore of(Values values) {
        if (isInSecrets(values)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the members of this cluster are StatefulSet pods, so their certificates are in Secrets, which Quorate does not change",
                    "use 'pki list' or 'pki expiring'; to renew a certificate, update its Secret; to work with a separate PKI, add --directory");
        }
        PkiStore store = at(values);
        if (isOfKubeadm(values)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the members of this cluster are static pods, so kubeadm manages their PKI on the nodes",
                    "use 'pki list', 'pki expiring' or 'pki renew'; to work with a separate PKI, add --directory");
        }
        if (!Files.exists(store.directory())) {
            keptFile(values)
                    .map(Stores::read)
                    .filter(file -> file.faults().isEmpty())
                    .ifPresent(file -> new ClusterCertificates(file.spec()).requireUsed());
        }
        return store;
    }

    /** Like {@link #of}, for a command that needs the CA. A cluster that was built elsewhere has one already, so a new one would not help. */
    PkiStore withAuthority(Values values) {
        PkiStore store = of(values);
        if (kept(values)
                        .map(ClusterDirectory::new)
                        .filter(ClusterDirectory::hasCertificatesFromElsewhere)
                        .isPresent()
                && !store.hasAuthority()) {
            keptFile(values).map(Stores::load).ifPresent(spec -> {
                throw ClusterAuthority.ofClients(spec).notImported();
            });
        }
        return store;
    }

    /** Whether the command means a cluster that runs as a StatefulSet. */
    boolean isInSecrets(Values values) {
        return !values.given(PkiFlags.DIRECTORY)
                && sessions.current().etcd().route().isPresent();
    }

    /** Whether the line means a cluster whose members are kubeadm's static pods. */
    boolean isOfKubeadm(Values values) {
        return keptFile(values)
                .map(Stores::read)
                .filter(file ->
                        file.faults().isEmpty() && MemberOwner.of(file.spec()).issuer() == MemberOwner.Issuer.KUBEADM)
                .isPresent();
    }

    /** @throws OperatorException if the cluster file has one CA for clients and peers */
    PkiStore ofPeers(Values values) {
        PkiStore store = of(values);
        keptFile(values)
                .filter(file -> load(file).certificates().peerAuthority().isEmpty())
                .ifPresent(file -> {
                    throw OperatorException.of(
                            ExitCode.BAD_ARGUMENTS,
                            file + " uses the same CA for clients and peers",
                            "omit --peer, or configure a separate CA for peers in certificates.peer-authority");
                });
        return store.below(ClusterAuthority.PEER_DIRECTORY);
    }

    /** {@code store}, and that of the peers if they have a CA of their own. */
    static List<PkiStore> withPeers(PkiStore store) {
        PkiStore peers = store.below(ClusterAuthority.PEER_DIRECTORY);
        return Files.isDirectory(peers.directory()) && peers.hasAuthority() ? List.of(store, peers) : List.of(store);
    }

    private PkiStore at(Values values) {
        return PkiStore.at(
                values.get(PkiFlags.DIRECTORY).orElseGet(this::ofCluster).toAbsolutePath(), clock);
    }

    /** A PKI that is not empty. If there is none, this is an error, as an empty list would look like a valid result. */
    PkiStore existing(Values values) {
        PkiStore store = of(values);
        if (store.entries().stream().allMatch(entry -> entry.is(IndexEntry.Event.REVOKED))) {
            withAuthority(values);
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "there is no PKI in " + store.directory(),
                    "to see the certificates that the members serve, run 'pki list --served' or 'pki expiring --served';"
                            + " or specify your PKI with --directory, or create one with 'pki init'");
        }
        return store;
    }

    /** The certificates of the PKI's CA; empty if there is no PKI. */
    List<Certificate> authorities(Values values) {
        boolean meant =
                values.given(PkiFlags.DIRECTORY) || sessions.current().cluster().isPresent();
        return meant && at(values).hasAuthority()
                ? withPeers(at(values)).stream()
                        .flatMap(store -> store.authorityChain().certificates().stream())
                        .toList()
                : List.of();
    }

    private Path ofCluster() {
        return sessions.current()
                .cluster()
                .map(cluster -> stateDirectory.cluster(cluster).resolve("pki"))
                .orElseThrow(
                        () -> OperatorException.of(
                                ExitCode.BAD_ARGUMENTS,
                                "no cluster is selected, so there is no PKI to use",
                                "select a cluster with 'use NAME' or --cluster NAME, or specify the PKI directory with"
                                        + " --directory; to see the certificates that the members serve, run 'pki list --served'"));
    }

    /** The cluster file in {@code --file}, else that of the current cluster, if there is one. */
    Optional<ClusterSpec> clusterSpec(Values values) {
        return values.get(PkiFlags.CLUSTER_FILE)
                .map(ClusterFile::read)
                .or(() -> keptFile(values).map(Stores::read))
                .map(file -> KnownCluster.of(file, stateDirectory).toCreate().spec());
    }

    /** The current cluster, if it has members, and a file without errors. */
    Optional<KnownCluster> builtCluster(Values values) {
        return keptFile(values)
                .map(Stores::read)
                .filter(file -> file.faults().isEmpty())
                .map(file -> KnownCluster.of(file, stateDirectory))
                .filter(cluster -> !cluster.isNew());
    }

    /** What the members of the current cluster run with; empty if it has none. */
    Optional<ClusterSpec> runningSpec(Values values) {
        return builtCluster(values).map(cluster -> cluster.withoutDraft().spec());
    }

    /** Like {@link #runningSpec}, but refuses a cluster that may be running and whose hosts are not known. */
    Optional<ClusterSpec> specToChange(Values values) {
        if (keptFile(values).map(Stores::load).isEmpty()
                && kept(values).isPresent()
                && !sessions.current().etcd().endpoints().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "Quorate does not know the hosts of this cluster, so it cannot install a revocation list",
                    "run 'cluster adopt' first; to write only the list, add --directory "
                            + at(values).directory());
        }
        return runningSpec(values);
    }

    /** The names of the certificates that the members of the current cluster need, and that are not on this machine. */
    Set<String> absentOfMembers(Values values) {
        PkiStore pki = at(values);
        return builtCluster(values).stream()
                .flatMap(cluster -> ClusterAuthority.of(cluster.spec()).stream())
                .flatMap(authority -> authority.requests().stream()
                        .filter(request -> request.profile() != CertificateProfile.CLIENT)
                        .map(CertificateRequest::name)
                        .filter(name -> authority.store(pki).find(name).isEmpty()))
                .collect(Collectors.toSet());
    }

    /** Certificates are issued for a draft before it is applied. If it has errors, the applied settings take its place. */
    private static ClusterDocument read(Path keptFile) {
        ClusterDocument draft = ClusterFile.read(keptFile);
        var directory = new ClusterDirectory(keptFile.resolveSibling(""));
        return draft.faults().isEmpty() || JoinedMembers.of(directory).names().isEmpty()
                ? draft
                : AppliedSettings.read(directory)
                        .inForce()
                        .map(applied -> ClusterDocument.parse(keptFile, applied.text()))
                        .orElse(draft);
    }

    private static ClusterSpec load(Path keptFile) {
        return read(keptFile).spec();
    }

    private Optional<Path> keptFile(Values values) {
        return kept(values).map(kept -> kept.resolve(ClusterFile.NAME)).filter(Files::exists);
    }

    /** The members' configurations in the directory of the current cluster, which has them if the members run on this machine. */
    List<Path> configurations(Values values) {
        return kept(values).map(kept -> kept.resolve("members")).filter(Files::isDirectory).stream()
                .flatMap(Stores::configurations)
                .toList();
    }

    private static Stream<Path> configurations(Path members) {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(members)) {
            directories.forEach(member -> files.add(member.resolve("etcd.yaml")));
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read " + members, e);
        }
        return files.stream().filter(Files::isRegularFile).sorted();
    }

    /** The directory of the current cluster; empty if {@code --directory} is given, as that PKI belongs to no known cluster. */
    private Optional<Path> kept(Values values) {
        return values.given(PkiFlags.DIRECTORY)
                ? Optional.empty()
                : sessions.current().cluster().map(stateDirectory::cluster);
    }
}
