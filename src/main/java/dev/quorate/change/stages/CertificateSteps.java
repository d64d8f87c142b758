package dev.quorate.change.stages;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adapter.x509.RevocationList;
import dev.quorate.adoption.CheckCertificates;
import dev.quorate.adoption.CompareCertificates;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.step.certificate.DistributeCertificates;
import dev.quorate.change.step.certificate.HostCertificates;
import dev.quorate.change.step.certificate.ImportAuthority;
import dev.quorate.change.step.certificate.IssueCertificates;
import dev.quorate.change.step.certificate.RecordInstallations;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The steps that give the members of a cluster their certificates, for each of its CAs. */
record CertificateSteps(
        OperationContext cluster, PassphraseSource passphrases, PkiStore pki, ExistingCertificates existing) {

    CertificateSteps(OperationContext cluster, PassphraseSource passphrases, PkiStore pki) {
        this(cluster, passphrases, pki, ExistingCertificates.of(cluster, pki));
    }

    Stage importAuthorities() {
        List<ClusterAuthority> imported = authorities().stream()
                .filter(authority -> authority.settings().source().isPresent())
                .toList();
        return Stage.oneByOne(
                        imported,
                        authority -> new ImportAuthority(
                                authority.target(),
                                authority.store(pki),
                                authority.settings().source().orElseThrow(),
                                passphrases))
                .onlyIf(!cluster.keepsCertificates());
    }

    Stage issue() {
        return Stage.oneByOne(authorities(), this::issue).onlyIf(!cluster.keepsCertificates());
    }

    private Step issue(ClusterAuthority authority) {
        Optional<AuthorityRequest> made = Optional.of(authority.settings().request())
                .filter(_ -> authority.settings().source().isEmpty());
        return new IssueCertificates(
                authority.target(),
                authority.store(pki),
                new IssueCertificates.Signer(made, passphrases),
                existing.remaining(authority),
                revokedOnHosts(authority));
    }

    /** This machine may still have the certificates of a joining member that a colleague has removed, and so revoked. */
    private Set<String> revokedOnHosts(ClusterAuthority authority) {
        Set<String> joining = cluster.joining().stream().map(NodeLayout::name).collect(Collectors.toSet());
        if (joining.isEmpty()
                || authority.store(pki).certificates().stream()
                        .noneMatch(
                                each -> each.member().filter(joining::contains).isPresent())) {
            return Set.of();
        }
        Set<String> serials = new HashSet<>();
        for (NodeLayout member : OperationContext.current(cluster.all())) {
            try {
                for (Path list : member.revocationLists().values()) {
                    member.host()
                            .files()
                            .present(list)
                            .flatMap(found -> RevocationList.parse(found.content()))
                            .ifPresent(entries -> entries.forEach(entry -> serials.add(entry.serialText())));
                }
            } catch (OperatorException e) {
                Tolerated.failure("read the revocation list of " + member.name(), e);
            } catch (InterruptedException e) {
                throw new Interruption(e);
            }
        }
        return serials;
    }

    /** Installs the certificates of a member, or compares them with the cluster file if its host keeps its own. */
    Step install(NodeLayout layout, PlanOptions options) {
        if (areOfColleague() || existing.needCheckOn(layout.name())) {
            KeepCertificates.Demand toApply =
                    options.recovering() ? KeepCertificates.Demand.WORKING : KeepCertificates.Demand.MATCHING;
            return keep(layout, options.comparing() ? KeepCertificates.Demand.NONE : toApply);
        }
        return cluster.keepsCertificates()
                ? new CompareCertificates(
                        layout,
                        cluster.tools().clock(),
                        cluster.currentBut(layout.name()),
                        layout.joins()
                                && JoinedMembers.of(cluster.clusterDirectory()).has(layout.name()))
                : new DistributeCertificates(
                        files(layout),
                        this::awaited,
                        options.park() && !layout.joined() ? List.of() : cluster.reached());
    }

    /** For a repair of a member whose host keeps its certificates. */
    Step requireWorking(NodeLayout layout) {
        return areOfColleague()
                ? keep(layout, KeepCertificates.Demand.WORKING)
                : new CheckCertificates(layout, cluster.tools().clock(), peersOf(layout), false);
    }

    /** Whether Quorate issued them on another machine, and the hosts keep them. */
    boolean areOfColleague() {
        return !cluster.clusterDirectory().isAdopted()
                && cluster.spec().tls().needsCertificates()
                && MemberOwner.of(cluster.spec()).allows(OwnerTask.REPLACE_CA)
                && cluster.keepsCertificates();
    }

    private Step keep(NodeLayout layout, KeepCertificates.Demand demand) {
        return new KeepCertificates(layout, pki.directory(), cluster.tools().clock(), peersOf(layout), demand);
    }

    /** The other members whose hosts can be worked on. */
    private List<NodeLayout> peersOf(NodeLayout layout) {
        return cluster.reached().stream()
                .filter(other -> !other.member().equals(layout.member()))
                .toList();
    }

    Stage record() {
        return cluster.keepsCertificates()
                ? Stage.NONE
                : Stage.of(new RecordInstallations(
                        cluster.name(),
                        pki,
                        cluster.reached().stream().map(this::files).toList()));
    }

    private HostCertificates files(NodeLayout layout) {
        HostCertificates all = HostCertificates.of(layout, pki, ClientSettings.authority(cluster.spec(), pki));
        return existing.stayOn(layout.name()) ? all.onlyAuthorities() : all;
    }

    /** The files of certificates and keys that are still to be issued. */
    private Set<Path> awaited() {
        Set<Path> awaited = new LinkedHashSet<>();
        for (ClusterAuthority authority : authorities()) {
            PkiStore store = authority.store(pki);
            for (CertificateRequest request : store.missing(existing.remaining(authority), revokedOnHosts(authority))) {
                awaited.add(store.directory().resolve(request.files().certificate()));
                awaited.add(store.directory().resolve(request.files().key()));
            }
        }
        return awaited;
    }

    /** For members with their former addresses too, at which they are reached until they have moved. */
    private List<ClusterAuthority> authorities() {
        Map<String, Set<String>> former = ClusterStages.formerAddresses(cluster);
        List<NodeSpec> named = cluster.spec().members().stream()
                .map(member -> member.withMoreNames(former.getOrDefault(member.name(), Set.of())))
                .toList();
        return ClusterAuthority.of(cluster.spec().withMembers(named));
    }
}
