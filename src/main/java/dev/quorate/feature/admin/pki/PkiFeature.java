package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.change.certificate.Revocation;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The {@code pki} commands: a cluster's certificate authority and its certificates. */
public record PkiFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(
                new CertificateCommands(
                        new Stores(shared.sessions(), shared.stateDirectory(), shared.clock()),
                        new KnownMembers(shared.sessions(), shared.connections()),
                        shared.passphrases(),
                        this::install,
                        new CertificateCommands.HostAccess(
                                () -> new KubeadmPki(shared),
                                () -> CertificatesOnHosts.of(shared),
                                () -> new MountedCertificates(shared),
                                this::revoke)),
                new RotationCommands(shared));
    }

    private void install(Invocation invocation, Optional<PendingRenewal> renewal) throws Exception {
        ClusterChoice choice = shared.clusterChoice();
        new ClusterCertificates(choice.current().spec()).requireUsed();
        PassphraseSource passphrases = shared.passphrases().once(invocation);
        InstallCertificates install = new InstallCertificates(RestartRules.DEFAULT, renewal, passphrases);
        new IssueForAdopted(install.name(), shared, passphrases).runIfNeeded(invocation, choice.current());
        shared.operations().run(invocation, choice.current(), install);
    }

    private void revoke(Invocation invocation, RevokeCertificates operation) throws Exception {
        KnownCluster cluster = shared.clusterChoice().current();
        OperationContext offline = shared.operations().access().offline(cluster);
        for (ClusterAuthority authority : operation.authorities()) {
            new Revocation(offline, authority, operation.request()).requirePossible();
        }
        shared.operations().run(invocation, cluster, operation);
    }

    @Override
    public Map<CompletionKind, Supplier<List<String>>> names() {
        return Map.of(
                CompletionKind.CERTIFICATE,
                new CertificateNamesFinder(shared.sessions(), shared.stateDirectory(), shared.clock()));
    }

    /** Continues the rotation of a CA. */
    public void resume(Invocation invocation, KnownCluster cluster, ChangeOrder order) throws Exception {
        new RotationCommands(shared).run(invocation, cluster, order);
    }
}
