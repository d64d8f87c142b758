package dev.quorate.model.spec;

import dev.quorate.adapter.x509.MemberCertificate;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings in which one member differs from the rest of the cluster file.
 *
 * @param options etcd options that replace or extend those that follow from the cluster file
 * @param unset options that follow from the cluster file, but that this member does not set
 * @param service replaces the section {@code service}
 * @param managed whether Quorate may change the unit and the configuration file
 */
public record MemberOverrides(
        Map<Setting, String> options,
        Set<Setting> unset,
        MemberCertificate certificate,
        Files files,
        Optional<ServiceSpec> service,
        boolean managed) {
    public static final MemberOverrides NONE =
            new MemberOverrides(Map.of(), Set.of(), MemberCertificate.DEFAULT, Files.DEFAULT, Optional.empty(), true);

    /**
     * Where the member's configuration and programs are.
     *
     * @param programs the directory of etcd's programs
     */
    public record Files(Optional<ConfigurationSpec.Form> form, Optional<Path> configuration, Optional<Path> programs) {
        public static final Files DEFAULT = new Files(Optional.empty(), Optional.empty(), Optional.empty());
    }

    public MemberOverrides {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
        unset = Collections.unmodifiableSet(new TreeSet<>(unset));
    }

    /** Whether a member can have its own value of {@code option}. Its name and the initial cluster follow from the member list. */
    public static boolean allows(Setting option) {
        return !option.equals(Setting.NAME) && !DerivedOptions.isForBootstrap(option);
    }

    public Optional<String> option(Setting option) {
        return Optional.ofNullable(options.get(option));
    }

    public Optional<Path> path(Setting option) {
        return option(option).map(Path::of);
    }

    public MemberOverrides withOptions(Map<Setting, String> newOptions, Set<Setting> newUnset) {
        return new MemberOverrides(newOptions, newUnset, certificate, files, service, managed);
    }

    public MemberOverrides unmanaged() {
        return new MemberOverrides(options, unset, certificate, files, service, false);
    }

    NodeSettings applyTo(NodeSettings settings) {
        Map<Setting, String> values = new TreeMap<>(settings.values());
        values.putAll(options);
        values.keySet().removeAll(unset);
        return new NodeSettings(values);
    }

    /** {@code cluster} with this member's service, files and CA files. */
    ClusterSpec applyTo(ClusterSpec cluster) {
        ConfigurationSpec configuration = cluster.configuration();
        ConfigurationSpec.Form form = files.form().orElse(configuration.form());
        Path defaultFile = form == configuration.form() ? configuration.file() : form.defaultFile();
        return cluster.withService(service.orElse(cluster.service()))
                .withEtcd(files.programs().map(cluster.etcd()::withDirectory).orElse(cluster.etcd()))
                .withConfiguration(
                        configuration.withForm(form, files.configuration().orElse(defaultFile)))
                .withCertificates(withAuthorityFiles(cluster));
    }

    private CertificatesSpec withAuthorityFiles(ClusterSpec cluster) {
        CertificatesSpec certificates = cluster.certificates();
        Optional<String> ofPeers = option(Setting.PEER_TRUSTED_CA_FILE);
        Optional<String> main = cluster.tls().clients() == TlsMode.MUTUAL ? option(Setting.TRUSTED_CA_FILE) : ofPeers;
        return certificates
                .withAuthority(main.map(certificates.authority()::withNodeFile).orElse(certificates.authority()))
                .withPeerAuthority(certificates
                        .peerAuthority()
                        .map(defaults -> ofPeers.map(defaults::withNodeFile).orElse(defaults)));
    }
}
