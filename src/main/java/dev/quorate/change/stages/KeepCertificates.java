package dev.quorate.change.stages;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adoption.CheckCertificates;
import dev.quorate.change.step.host.AccessDifference;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterCertificates;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks after the certificates of a member that Quorate built on another machine. Their owner and mode can be corrected from here, but
 * their content cannot.
 *
 * @param store where this machine would have them
 * @param peers see {@link CheckCertificates}
 */
record KeepCertificates(NodeLayout layout, Path store, Clock clock, List<NodeLayout> peers, Demand demand)
        implements Step {

    /** What the plan expects of the certificates. */
    enum Demand {
        /** The member can run with them, which is enough for a repair. */
        WORKING,
        /** They also match the cluster file. */
        MATCHING,
        /** Nothing: the plan only lists the differences. */
        NONE
    }

    @Override
    public StepLabel label() {
        return new StepLabel("keep certificates", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (new CheckCertificates(layout, clock, peers, false).inspect() instanceof StepState.Blocked unusable) {
            return refusal(unusable.reason());
        }
        List<String> differences = demand == Demand.WORKING ? List.of() : differences();
        if (!differences.isEmpty()) {
            return refusal(String.join("; ", differences));
        }
        Map<Path, FileFacts> present = present();
        List<Change> changes = withOtherAccess(present).stream()
                .<Change>map(file ->
                        Change.file(file.target(), AccessDifference.of(present.get(file.target()), file.access())))
                .toList();
        return changes.isEmpty() ? StepState.done() : StepState.needed("the owner or mode of a file differs", changes);
    }

    private StepState refusal(String fault) {
        if (demand == Demand.NONE) {
            return StepState.needed("the certificates differ from the cluster file", List.of(fault));
        }
        return StepState.blocked(
                fault
                        + ", and the certificates of %s were issued on another machine"
                                .formatted(layout.spec().name()),
                CheckCertificates.remedy(layout.spec()));
    }

    private List<String> differences() throws InterruptedException {
        var certificates = new ClusterCertificates(layout.spec());
        List<String> differences = new ArrayList<>();
        for (var file : certificates.filesFor(layout.member())) {
            for (CertificateRequest request : certificates.plan().requests()) {
                if (file.stored()
                        .equals(certificates.directory(request)
                                + request.files().certificate())) {
                    difference(file.target(), request).ifPresent(text -> differences.add(file.target() + " " + text));
                }
            }
        }
        return differences;
    }

    /** Additional names do no harm. The key type is not compared, because an external CA may have chosen another. */
    private Optional<String> difference(Path file, CertificateRequest wanted) throws InterruptedException {
        Optional<Certificate> found = layout.host()
                .files()
                .present(file)
                .flatMap(present -> PemFiles.chain(present.content()))
                .map(CertificateChain::leaf);
        if (found.isEmpty()) {
            return Optional.of("is missing or is not a PEM certificate");
        }
        if (!found.get().subject().equals(wanted.subject())) {
            return Optional.of(
                    "has the subject %s instead of %s".formatted(found.get().subject(), wanted.subject()));
        }
        return wanted.names().stream()
                .filter(name -> !found.get().names().contains(name))
                .findFirst()
                .map(name -> "does not include " + name);
    }

    /** Only their targets and their access are used. */
    private List<NodeFile> files() {
        return layout.certificates(store, store.resolve("ca.crt"));
    }

    private Map<Path, FileFacts> present() throws InterruptedException {
        return layout.host()
                .files()
                .stats(files().stream().map(NodeFile::target).toList());
    }

    private List<NodeFile> withOtherAccess(Map<Path, FileFacts> present) {
        return files().stream()
                .filter(file ->
                        present.containsKey(file.target()) && !file.access().heldBy(present.get(file.target())))
                .toList();
    }

    @Override
    public void apply() throws InterruptedException {
        for (NodeFile file : withOtherAccess(present())) {
            layout.host().files().setAccess(file.target(), file.access());
        }
    }
}
