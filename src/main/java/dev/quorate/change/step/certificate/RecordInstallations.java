package dev.quorate.change.step.certificate;

import dev.quorate.adapter.x509.IssuedCertificate;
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
            return StepState.unknownUntil(IssueCertificates.TITLE);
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

    private List<Installation> unrecorded(PkiStore signer) throws InterruptedException {
        List<IssuedCertificate> issued = signer.certificates();
        List<Installation> all = new ArrayList<>();
        for (HostCertificates host : hosts) {
            for (NodeFile file : host.wanted()) {
                String where = host.layout().host().name() + ":" + file.target();
                issued.stream()
                        .filter(each -> each.certificateFile().equals(file.source()))
                        .forEach(each -> all.add(new Installation(each, where)));
            }
        }
        return all.stream()
                .filter(installation -> !signer.knows(installation))
                .sorted(Comparator.comparing(Installation::where))
                .toList();
    }
}
