package dev.quorate.feature.admin.pki;

import dev.quorate.cluster.node.UsableHints;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the operator must do before the members refuse a revoked certificate. */
final class RevocationAdvice {

    private static final String OPTION = "client-crl-file";

    private RevocationAdvice() {}

    /** An empty list matters only to members that already read the list. */
    static List<String> afterRefresh(Path list, Optional<ClusterSpec> cluster, Set<String> revoked) {
        return revoked.isEmpty() && cluster.filter(RevocationAdvice::readsList).isEmpty()
                ? List.of("no certificate has been revoked, so the list is empty")
                : of(list, cluster);
    }

    /** @param cluster empty if the PKI belongs to no known cluster */
    static List<String> of(Path list, Optional<ClusterSpec> cluster) {
        String copy = "copy %s to each member's %s".formatted(list, OPTION);
        if (cluster.isEmpty()) {
            return List.of(
                    copy,
                    "etcd accepts %s as a flag or an environment variable, but ignores it in a YAML configuration file"
                            .formatted(OPTION));
        }
        ConfigurationSpec configuration = cluster.get().configuration();
        if (readsList(cluster.get())) {
            return List.of(copy);
        }
        boolean yaml = configuration.form() == ConfigurationSpec.Form.YAML;
        return List.of(
                "warning: the members still accept revoked certificates, because "
                        + (yaml
                                ? "etcd cannot read %s from a YAML configuration file".formatted(OPTION)
                                : "the cluster file does not set " + OPTION),
                UsableHints.of(cluster.get())
                        .in(
                                "to use the list, first copy %s to every host. Then %sadd %s with that path to configuration.options, and run 'cluster up'; or run 'pki rotate-ca', which does not reissue revoked certificates"
                                        .formatted(list, yaml ? "set configuration.form to flags, " : "", OPTION)));
    }

    private static boolean hasOption(Map<Setting, String> options) {
        return options.keySet().stream().anyMatch(setting -> setting.flag().equals(OPTION));
    }

    private static boolean readsList(ClusterSpec cluster) {
        return hasOption(cluster.configuration().options())
                || cluster.members().stream()
                        .allMatch(member -> hasOption(member.overrides().options()));
    }
}
