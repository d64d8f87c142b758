package dev.quorate.model.spec;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.pki.AuthorityFiles;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterCertificates.Pair;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One CA of a cluster: what it signs, and where it is on this machine and on the hosts. A separate CA for peers has a store of its
 * own inside the cluster's, so that nothing is signed by the wrong one.
 */
public record ClusterAuthority(ClusterSpec spec, Scope scope) {

    /** The directory of the peer CA's store. */
    public static final String PEER_DIRECTORY = "peer";

    /** The ports that a CA is for. */
    public enum Scope {
        BOTH("CA"),
        CLIENTS("client CA"),
        PEERS("peer CA");

        private final String word;

        Scope(String word) {
            this.word = word;
        }
    }

    /** The CAs of {@code spec}, that for clients first. */
    public static List<ClusterAuthority> of(ClusterSpec spec) {
        return spec.certificates().peerAuthority().isPresent()
                ? List.of(new ClusterAuthority(spec, Scope.CLIENTS), new ClusterAuthority(spec, Scope.PEERS))
                : List.of(new ClusterAuthority(spec, Scope.BOTH));
    }

    public static ClusterAuthority ofClients(ClusterSpec spec) {
        return of(spec).getFirst();
    }

    public static ClusterAuthority ofPeers(ClusterSpec spec) {
        return of(spec).getLast();
    }

    /** Its name in messages. */
    public String word() {
        return scope.word;
    }

    /** What its steps are shown to work on. */
    public String target() {
        return spec.name() + (isOnlyForPeers() ? " (peers)" : "");
    }

    public boolean isOnlyForPeers() {
        return scope == Scope.PEERS;
    }

    public CertificatesSpec.Authority settings() {
        return isOnlyForPeers()
                ? spec.certificates().peerAuthority().orElseThrow()
                : spec.certificates().authority();
    }

    /** @param pki the cluster's store */
    public PkiStore store(PkiStore pki) {
        return isOnlyForPeers() ? pki.below(PEER_DIRECTORY) : pki;
    }

    /** Whether it is in its store, or will be imported. */
    public boolean isKnown(PkiStore pki) {
        return store(pki).hasAuthority() || settings().source().isPresent();
    }

    /** Like {@link #isKnown}, for a cluster file that may name a directory of a colleague's machine. */
    public boolean isAvailable(PkiStore pki) {
        return store(pki).hasAuthority()
                || settings().source().filter(Files::exists).isPresent();
    }

    public boolean signsHere(PkiStore pki) {
        PkiStore store = store(pki);
        return store.hasAuthority() && store.signsHere();
    }

    /** The error for a cluster that was built elsewhere, and whose CA has not been imported. */
    public OperatorException notImported() {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "the %s of %s is not on this machine".formatted(word(), spec.name()),
                "get the CA (%s on the hosts) and its key from the person or tool that issued the certificates, and run '%s'; if the key is lost, run 'recover certificates --new-ca'"
                        .formatted(nodeFile(), importLine() + " --cluster " + spec.name()));
    }

    /** The command that imports it. */
    public String importLine() {
        return "pki import CERTIFICATE KEY" + (isOnlyForPeers() ? " --peer" : "");
    }

    /**
     * Its certificate on this machine: the stored file, else the file it will be stored in. An imported certificate keeps its file
     * name, a new one is called {@code ca.crt}.
     */
    public Path file(PkiStore pki) {
        PkiStore store = store(pki);
        if (store.hasAuthority()) {
            return store.authorityFile();
        }
        String name = settings()
                .source()
                .map(source ->
                        AuthorityFiles.find(source).certificate().getFileName().toString())
                .orElse("ca.crt");
        return store.directory().resolve(name);
    }

    /** Its certificate on the hosts. */
    public Path nodeFile() {
        return spec.certificates().directory().resolve(settings().nodeFile());
    }

    /** Whether members are configured to trust it. */
    public boolean isTrusted() {
        return (scope != Scope.PEERS && spec.tls().clients() == TlsMode.MUTUAL)
                || (scope != Scope.CLIENTS && spec.tls().peers() == TlsMode.MUTUAL);
    }

    public boolean signs(CertificateProfile profile) {
        return scope == Scope.BOTH || isOnlyForPeers() == (profile == CertificateProfile.PEER);
    }

    /** The certificates that it signs. */
    public List<CertificateRequest> requests() {
        return new ClusterCertificates(spec)
                .plan().requests().stream()
                        .filter(request -> signs(request.profile()))
                        .toList();
    }

    /** Those that {@code member} is configured with, that for its peers last. */
    public List<Pair> served(NodeSpec member) {
        ClusterCertificates certificates = new ClusterCertificates(spec);
        return switch (scope) {
            case BOTH -> certificates.served(member);
            case CLIENTS -> List.of(certificates.server(member));
            case PEERS -> List.of(certificates.peer(member));
        };
    }
}
