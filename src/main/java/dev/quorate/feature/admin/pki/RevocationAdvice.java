package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.MemberSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the operator must do before the members refuse a revoked certificate. Each port has its own option for the list. */
final class RevocationAdvice {

    private static final List<Setting> BOTH = List.of(Setting.CLIENT_CRL_FILE, Setting.PEER_CRL_FILE);

    private RevocationAdvice() {}

    /** @param cluster empty if the PKI belongs to no known cluster */
    static List<String> of(PkiStore store, Optional<ClusterSpec> cluster) {
        Path list = store.directory().resolve(StoreRevocations.LIST);
        Set<String> serials = new StoreRevocations(store).serials();
        List<Setting> read = BOTH.stream()
                .filter(option -> cluster.isPresent() && reads(cluster.get(), option))
                .toList();
        if (serials.isEmpty() && read.isEmpty()) {
            return List.of("no certificate has been revoked, so the list is empty");
        }
        if (cluster.isEmpty()) {
            return List.of(
                    copy(list, BOTH),
                    "etcd accepts these options as flags or environment variables, but ignores them in a YAML configuration file");
        }
        ClusterSpec spec = cluster.get();
        List<IssuedCertificate> revoked = store.certificates().stream()
                .filter(each -> serials.contains(each.certificate().serialText()))
                .toList();
        // What a certificate was valid for is not known once it has been replaced.
        boolean peers = AllowedPeers.facingClients(spec).stream()
                .anyMatch(rule -> read.contains(Setting.PEER_CRL_FILE)
                        || revoked.size() < serials.size()
                        || revoked.stream().anyMatch(each -> rule.admits(each.certificate())));
        List<Setting> needed = peers ? BOTH : List.of(Setting.CLIENT_CRL_FILE);
        List<Setting> missing =
                needed.stream().filter(option -> !read.contains(option)).toList();
        List<String> notes = new ArrayList<>(inUse(spec, revoked));
        notes.addAll(missing.isEmpty() ? List.of(copy(list, needed)) : setUp(list, spec, missing));
        return notes;
    }

    private static List<String> inUse(ClusterSpec spec, List<IssuedCertificate> revoked) {
        return ClusterAuthority.ofClients(spec).requests().stream()
                .filter(request -> request.profile() != CertificateProfile.CLIENT)
                .map(CertificateRequest::name)
                .filter(name -> revoked.stream().anyMatch(each -> each.name().equals(name)))
                .map(name -> UsableHints.of(spec)
                        .in(
                                "warning: a member uses %s, and would be refused too. Before you copy the list, run 'pki renew %1$s --new-key --install'"
                                        .formatted(name)))
                .toList();
    }

    private static List<String> setUp(Path list, ClusterSpec spec, List<Setting> missing) {
        boolean yaml = spec.configuration().form() == ConfigurationSpec.Form.YAML;
        String options = names(missing);
        return List.of(
                "warning: the members still accept revoked certificates%s, because %s"
                        .formatted(
                                missing.contains(Setting.CLIENT_CRL_FILE) ? "" : " on the peer port",
                                yaml
                                        ? "etcd cannot read %s from a YAML configuration file".formatted(options)
                                        : "the cluster file does not set " + options),
                UsableHints.of(spec)
                        .in(
                                "to use the list, first copy %s to every host. Then %sadd %s with that path to configuration.options, and run 'cluster up'; or run 'pki rotate-ca', which does not reissue revoked certificates"
                                        .formatted(list, yaml ? "set configuration.form to flags, " : "", options)));
    }

    private static String copy(Path list, List<Setting> options) {
        return "copy %s to each member's %s".formatted(list, names(options));
    }

    private static String names(List<Setting> options) {
        return options.stream().map(Setting::flag).collect(Collectors.joining(" and "));
    }

    private static boolean reads(ClusterSpec spec, Setting option) {
        return spec.members().stream()
                .allMatch(member -> new MemberSettings(spec)
                        .of(member, MemberSettings.State.NEW)
                        .get(option)
                        .isPresent());
    }
}
