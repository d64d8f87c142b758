package dev.quorate.change.step.certificate;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.files.Sha256;
import dev.quorate.change.step.host.OperatorFiles;
import dev.quorate.change.step.host.PresentFiles;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.ExternalRenewal;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates.Pair;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the certificate files on a host that are ahead of those on this machine. Only files that differ are read. */
final class NewerFiles {

    private final HostCertificates member;
    private final List<TrustedAuthorities> authorities = new ArrayList<>();
    private final Map<Pair, Certificate> renewed = new LinkedHashMap<>();
    private final List<Path> newerKeys = new ArrayList<>();

    private final Map<Path, String> losses = new LinkedHashMap<>();

    private NewerFiles(HostCertificates member) {
        this.member = member;
    }

    /** @param awaited the files of the store that will be written again, and can be compared only then */
    static NewerFiles of(HostCertificates member, PresentFiles present, Set<Path> awaited) throws InterruptedException {
        List<NodeFile> different = member.files().stream()
                .filter(file -> present.exists(file.target())
                        && !awaited.contains(file.source())
                        && Files.exists(file.source()))
                .filter(file -> !present.has(file.target(), Sha256.of(OperatorFiles.read(file.source()))))
                .toList();
        NewerFiles newer = new NewerFiles(member);
        for (NodeFile file : member.onlyAuthorities().files()) {
            if (different.contains(file)) {
                newer.authorities.add(TrustedAuthorities.read(member, file));
            }
        }
        for (ClusterAuthority authority : ClusterAuthority.of(member.layout().spec())) {
            for (Pair pair : member.pairs(authority)) {
                Optional<Certificate> stored = different.stream()
                        .filter(file -> file.target().equals(pair.certificate()))
                        .flatMap(file -> AuthorityChange.stored(file).stream())
                        .findFirst();
                if (stored.isPresent()) {
                    newer.compare(authority, pair, stored.get());
                }
            }
        }
        return newer;
    }

    private void compare(ClusterAuthority authority, Pair pair, Certificate stored) throws InterruptedException {
        Optional<CertificateChain> found = member.read(pair);
        if (found.isEmpty()) {
            return;
        }
        ExternalRenewal renewal = new ExternalRenewal(authority.store(member.store()), trustedAfterwards(authority));
        boolean supersedes = renewal.supersedes(found.get(), stored);
        // The tool that built an adopted cluster makes new keys as a matter of routine.
        boolean retires = !member.layout().adopted() && renewal.retiresKey(found.get(), stored);
        if (retires) {
            losses.put(pair.certificate(), "its key was replaced from another machine");
        } else if (lacksName(stored, found.get().leaf(), authority)) {
            losses.put(pair.certificate(), "the copy on this machine lacks a name or an address");
        }
        if ((supersedes || retires) && member.canStandFor(pair, found.get(), stored)) {
            if (supersedes) {
                renewed.put(pair, found.get().leaf());
            } else {
                newerKeys.add(pair.key());
            }
        }
    }

    /** Only a name that the cluster file still asks for counts. */
    private boolean lacksName(Certificate stored, Certificate found, ClusterAuthority authority) {
        return authority.requests().stream()
                .filter(request -> authority
                        .store(member.store())
                        .find(request.name())
                        .filter(own -> own.certificate().equals(stored))
                        .isPresent())
                .flatMap(request -> request.names().stream())
                .anyMatch(
                        name -> found.names().contains(name) && !stored.names().contains(name));
    }

    /** Why the stored certificate must not replace {@code target}, even if it is signed again. */
    Optional<String> lostByReplacing(Path target) {
        return Optional.ofNullable(losses.get(target));
    }

    private List<Certificate> trustedAfterwards(ClusterAuthority authority) {
        PkiStore store = authority.store(member.store());
        Stream<Certificate> own =
                store.hasAuthority() ? store.authorityChain().certificates().stream() : Stream.empty();
        return Stream.concat(
                        own,
                        keptAuthorities()
                                .filter(kept -> kept.file().target().equals(authority.nodeFile()))
                                .flatMap(kept -> kept.present().stream()))
                .toList();
    }

    private Stream<TrustedAuthorities> keptAuthorities() {
        return authorities.stream().filter(TrustedAuthorities::isKept);
    }

    /** The working certificates that were issued after those of the store. */
    Map<Pair, Certificate> renewed() {
        return renewed;
    }

    /** The files whose content stays. */
    Set<Path> kept() {
        return Stream.concat(
                        keptAuthorities().map(kept -> kept.file().target()),
                        renewed.keySet().stream().flatMap(pair -> Stream.of(pair.certificate(), pair.key())))
                .collect(Collectors.toSet());
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        keptAuthorities().forEach(kept -> kept.warning().ifPresent(warnings::add));
        if (!renewed.isEmpty() && !member.layout().adopted()) {
            warnings.add("the host keeps its certificates, because they are newer than those in "
                    + member.store().directory());
        }
        return warnings;
    }

    Optional<StepState.Blocked> refusal() {
        return authorities.stream()
                .flatMap(each -> each.refusal().stream())
                .findFirst()
                .or(
                        () -> newerKeys.stream()
                                .findFirst()
                                .map(
                                        key -> new StepState.Blocked(
                                                key
                                                        + " was replaced from another machine, and this machine would install the previous key again",
                                                "copy the pki directory from that machine, or create new keys with 'pki renew --all --new-key'")));
    }
}
