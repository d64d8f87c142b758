package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;
import static dev.quorate.model.spec.file.FileKey.local;

import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ProfileSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.SshSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The top level of the cluster file. */
final class ClusterKeys {

    static final ClusterSpec BASE = ClusterSpec.of("", List.of());

    private static final FileKey<ClusterSpec, String> NAME = local(
                    "name",
                    Words.TEXT.required("add the name of the cluster, such as \"name: prod\""),
                    ClusterSpec::name)
            .always();
    private static final FileKey<ClusterSpec, String> TOKEN = applied(
                    "token",
                    WordFormat.where(
                            word -> !word.isBlank(),
                            "specify a value that is unique to this cluster, or remove this setting"),
                    ClusterSpec::token)
            .follows(NAME, name -> name)
            .always()
            .remark("identifies this cluster; not a secret");
    private static final FileKey<ClusterSpec, List<NodeSpec>> MEMBERS =
            applied("members", MemberKeys.LIST, ClusterSpec::members).always().heading("");
    static final FileKey<ClusterSpec, EtcdSpec> ETCD = applied("etcd", EtcdKeys.ALL.block(), ClusterSpec::etcd)
            .always()
            .heading("The etcd binaries on each host.");
    static final FileKey<ClusterSpec, ConfigurationSpec> CONFIGURATION = applied(
                    "configuration", ConfigurationKeys.ALL.block(), ClusterSpec::configuration)
            .always()
            .heading("How each member is configured.");
    private static final FileKey<ClusterSpec, ServiceSpec> SERVICE = applied(
                    "service", ServiceKeys.FORMAT, ClusterSpec::service)
            .always()
            .heading("How members are run, and as which user.");
    private static final FileKey<ClusterSpec, CertificatesSpec> CERTIFICATES = applied(
                    "certificates", CertificateKeys.ALL.block(), ClusterSpec::certificates)
            .always()
            .onlyIf(spec -> spec.tls().needsCertificates())
            .heading("The CA, the certificates and their files.");
    private static final FileKey<ClusterSpec, SshSpec> SSH = local("ssh", SshKeys.ALL.block(), ClusterSpec::ssh)
            .always()
            .onlyIf(ClusterKeys::hasHosts)
            .heading("How to connect to the hosts; anything not set comes from ~/.ssh/config.");
    private static final FileKey<ClusterSpec, FirewallSpec> FIREWALL = applied(
                    "firewall", AccessKeys.OF_FIREWALL.block(), ClusterSpec::firewall)
            .always()
            .onlyIf(ClusterKeys::hasHosts)
            .heading("Who may connect to the members; members can always connect to each other.");
    private static final FileKey<ClusterSpec, Optional<ProfileSpec>> PROFILE = applied(
                    "profile", AccessKeys.OF_PROFILE.optional(AccessKeys.PROFILE), ClusterSpec::profile)
            .onlyIf(ClusterKeys::hasHosts)
            .example(AccessKeys.OF_PROFILE.block().text(AccessKeys.PROFILE, AccessKeys.PROFILE))
            .heading("ETCDCTL_* variables for login shells on the hosts.");

    static final SectionKeys<ClusterSpec> ALL = new SectionKeys<>(
            values -> new ClusterSpec(
                    values.get(NAME),
                    values.get(TOKEN),
                    values.get(MEMBERS),
                    values.get(ETCD),
                    values.get(CONFIGURATION),
                    values.get(SERVICE),
                    values.get(CERTIFICATES),
                    values.get(SSH),
                    values.get(FIREWALL),
                    values.get(PROFILE)),
            List.of(NAME, TOKEN, MEMBERS, ETCD, CONFIGURATION, SERVICE, CERTIFICATES, SSH, FIREWALL, PROFILE));

    private ClusterKeys() {}

    private static boolean hasHosts(ClusterSpec spec) {
        return spec.service().onHosts() && spec.service().statefulSet().isEmpty();
    }

    /** An option of etcd and a mistyped key have the scope of their section. */
    static FileKey.Scope scopeOf(SettingPath path) {
        List<String> names = new ArrayList<>(path.keys());
        if (path.member().isPresent()) {
            names.remove(1);
        }
        FileKey.Scope scope = FileKey.Scope.APPLIED;
        List<SectionKeys<?>> sections = List.of(ALL);
        for (String name : names) {
            Optional<? extends FileKey<?, ?>> key = sections.stream()
                    .flatMap(section -> section.keys().stream())
                    .filter(each -> each.name().equals(name))
                    .findFirst();
            if (key.isEmpty()) {
                break;
            }
            scope = key.get().scope();
            sections = key.get().format().sections();
        }
        return scope;
    }
}
