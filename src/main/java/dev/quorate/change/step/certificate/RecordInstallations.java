package dev.quorate.change.step.certificate;

import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.Installation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Records in the store which certificate is on which host, for a later renewal or revocation.
 *
 * @param store the cluster's store
 */
public record RecordInstallations(String cluster, PkiStore store, List<HostCertificates> hosts) implements Step {

    public RecordInstallations {
        hosts = List.copyOf(hosts);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("record installations", cluster);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!store.hasAuthority()) {
            return StepState.unknownUntil(IssueCertificates.TITLE, "there is no CA in " + store.directory());
        }
        List<String> unrecorded = new ArrayList<>();
        for (PkiStore signer : stores()) {
            unrecorded(signer).forEach(each -> unrecorded.add(each.certificate().name() + " at " + each.where()));
        }
        return unrecorded.isEmpty() ? StepState.done() : StepState.needed("not recorded yet", unrecorded);
    }

    @Override
    public void apply() throws InterruptedException {
        for (PkiStore signer : stores()) {
            signer.record(unrecorded(signer));
        }
    }

    private List<PkiStore> stores() {
        return hosts.stream()
                .limit(1)
                .flatMap(host -> ClusterAuthority.of(host.layout().spec()).stream())
                .map(authority -> authority.store(store))
                .toList();
    }

    /** A host is asked which files it keeps only if one of them is not on record. */
    private List<Installation> unrecorded(PkiStore signer) throws InterruptedException {
        List<HostCertificates> open = hosts.stream()
                .filter(host -> !unrecorded(signer, host, host.files()).isEmpty())
                .toList();
        return ParallelWork.onHosts(
                        open,
                        host -> unrecorded(
                                signer,
                                host,
                                host.layout().joined() || host.layout().joins() ? host.wanted() : host.files()))
                .stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Installation::where))
                .toList();
    }

    private static List<Installation> unrecorded(PkiStore signer, HostCertificates host, List<NodeFile> files) {
        List<IssuedCertificate> issued = signer.certificates();
        return files.stream()
                .flatMap(file -> issued.stream()
                        .filter(each -> each.certificateFile().equals(file.source()))
                        .map(each -> new Installation(each, host.layout().host().name() + ":" + file.target())))
                .filter(installation -> !signer.knows(installation))
                .toList();
    }
}
