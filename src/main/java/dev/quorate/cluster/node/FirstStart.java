package dev.quorate.cluster.node;

import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.DerivedOptions;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The first start of a member whose settings cannot be changed, by a temporary etcd that joins the cluster in its place. */
public final class FirstStart {

    private FirstStart() {}

    /** Variables replace those of an image, whereas etcd refuses a flag that conflicts with one. Its log shows when it is ready. */
    public static Map<String, String> variables(NodeSettings settings, String initialCluster) {
        Map<String, String> variables = new TreeMap<>();
        settings.values().forEach((setting, value) -> {
            if (!DerivedOptions.isForBootstrap(setting)
                    && !setting.equals(Setting.FORCE_NEW_CLUSTER)
                    && !setting.flag().matches("log-.*|logger")) {
                variables.put("ETCD_" + setting.flag().toUpperCase(Locale.ROOT).replace('-', '_'), value);
            }
        });
        variables.put("ETCD_INITIAL_CLUSTER", initialCluster);
        variables.put("ETCD_CONFIG_FILE", "");
        variables.put("ETCD_INITIAL_CLUSTER_STATE", "existing");
        return variables;
    }

    /** An etcd that could not join leaves a database without members. */
    public static boolean hasJoined(Node node) throws InterruptedException {
        return node.readIdentity()
                .filter(data -> data.database().stream()
                        .flatMap(database -> database.cluster().members().stream())
                        .anyMatch(member -> member.id() == data.memberId()))
                .isPresent();
    }
}
