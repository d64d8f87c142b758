package dev.quorate.change.step.certificate;

import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Interruption;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The certificates of members that cannot be renewed or installed from the copies on this machine. A colleague has added or moved the
 * member, or replaced its key. They are issued with new keys, so that no key is read from a host and no retired key returns.
 */
public final class OutdatedCertificates {

    private final List<Reissue> steps = new ArrayList<>();

    private OutdatedCertificates() {}

    /**
     * Compares the hosts of {@code members} with {@code pki}, while a plan is built.
     *
     * @param renewed the files of {@code pki} that the plan has yet to sign again
     */
    public static OutdatedCertificates of(
            List<NodeLayout> members, PkiStore pki, Set<Path> renewed, PassphraseSource passphrases) {
        var outdated = new OutdatedCertificates();
        if (members.isEmpty()) {
            return outdated;
        }
        Map<Path, String> reasons = new LinkedHashMap<>();
        try {
            ParallelWork.onHosts(
                            members, member -> reasons(HostCertificates.of(member, pki, pki.authorityFile()), renewed))
                    .forEach(reasons::putAll);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
        for (ClusterAuthority authority : ClusterAuthority.of(members.getFirst().spec())) {
            outdated.steps.add(new Reissue(authority, authority.store(pki), reasons, passphrases));
        }
        return outdated;
    }

    /** Why each file on this machine is outdated. */
    private static Map<Path, String> reasons(HostCertificates member, Set<Path> renewed) throws InterruptedException {
        NewerFiles newer = NewerFiles.of(member, member.present(), Set.of());
        Map<Path, String> reasons = new LinkedHashMap<>();
        for (NodeFile file : member.files()) {
            if (!Files.exists(file.source())) {
                reasons.put(file.source(), "it is not on this machine");
            } else if (renewed.contains(file.source()) || !newer.kept().contains(file.target())) {
                newer.lostByReplacing(file.target()).ifPresent(reason -> reasons.put(file.source(), reason));
            }
        }
        return reasons;
    }

    /** Belongs after the step that signs the other certificates. */
    public Stage issue() {
        return Stage.oneByOne(
                steps.stream().filter(step -> !step.open().isEmpty()).toList(), step -> step);
    }

    /** {@code others}, and the files that {@link #issue} has yet to write. */
    public Set<Path> awaitedWith(Set<Path> others) {
        Set<Path> files = new HashSet<>(others);
        steps.forEach(step -> step.open().stream().flatMap(step::files).forEach(files::add));
        return files;
    }

    /** Issues those of one CA. */
    private static final class Reissue implements Step {

        private final Map<CertificateRequest, String> reasons = new LinkedHashMap<>();
        private final PkiStore store;
        private final PassphraseSource passphrases;

        /** If the CA's key is elsewhere, this writes requests for its owner. */
        private final IssueCertificates byRequest;

        private volatile boolean issued;

        Reissue(ClusterAuthority authority, PkiStore store, Map<Path, String> byFile, PassphraseSource passphrases) {
            this.store = store;
            this.passphrases = passphrases;
            for (CertificateRequest request : authority.requests()) {
                files(request)
                        .flatMap(file -> Stream.ofNullable(byFile.get(file)))
                        .findFirst()
                        .ifPresent(reason -> reasons.put(request, reason));
            }
            this.byRequest = new IssueCertificates(
                    authority.target(),
                    store,
                    new IssueCertificates.Signer(Optional.empty(), passphrases),
                    List.copyOf(reasons.keySet()));
        }

        Stream<Path> files(CertificateRequest request) {
            return Stream.of(request.files().certificate(), request.files().key())
                    .map(store.directory()::resolve);
        }

        List<CertificateRequest> open() {
            if (issued || reasons.isEmpty()) {
                return List.of();
            }
            return store.signsHere() ? byRequest.certificates() : store.missing(byRequest.certificates());
        }

        @Override
        public StepLabel label() {
            return byRequest.label();
        }

        @Override
        public StepState inspect() {
            if (!store.signsHere()) {
                return byRequest.inspect();
            }
            List<String> changes = open().stream()
                    .map(request -> "%s with a new key, because %s".formatted(request.name(), reasons.get(request)))
                    .toList();
            return changes.isEmpty()
                    ? StepState.done()
                    : StepState.needed("the copies on this machine are missing or out of date", changes);
        }

        @Override
        public void apply() {
            if (store.signsHere()) {
                store.issue(store.authority(passphrases), open());
                issued = true;
            } else {
                byRequest.apply();
            }
        }
    }
}
