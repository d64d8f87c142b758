package dev.quorate.feature.admin.pki;

import dev.quorate.cluster.node.UsableHints;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the operator must do before the members refuse a revoked certificate. */
final class RevocationAdvice {

    private static final String OPTION = "client-crl-file";

    private RevocationAdvice() {}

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
        if (hasOption(configuration.options())
                || cluster.get().members().stream()
                        .allMatch(member -> hasOption(member.overrides().options()))) {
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
}
