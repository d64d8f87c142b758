package dev.quorate.cluster.container;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A container of Bitnami's image that is started through the image's scripts. They give etcd other settings than the container has,
 * and before etcd runs they can change the membership and delete the data directory. A container with another entry point skips them.
 *
 * @param command the entry point with its arguments; empty if it is that of the image
 * @param variables of the container
 */
public record BitnamiImage(List<String> command, Map<String, String> variables) {
    public static final Path PROGRAMS = Path.of("/opt/bitnami/etcd/bin");

    public static final Path VOLUME = Path.of("/bitnami/etcd");

    /** The scripts use this directory whatever the container's variables say, and delete nothing next to it. */
    public static final Path DATA = VOLUME.resolve("data");

    /** If this file exists, etcd is started with it. */
    public static final Path CONFIGURATION = Path.of("/opt/bitnami/etcd/conf/etcd.yaml");

    private static final String ENTRY_POINT = "/opt/bitnami/scripts/etcd/entrypoint.sh";
    private static final String RUN = "/opt/bitnami/scripts/etcd/run.sh";
    private static final String PRE_STOP = "/opt/bitnami/scripts/etcd/prestop.sh";
    private static final String FOR_FILE = "ETCD_CFG_";

    /** The scripts refuse to start without one of the first three. */
    private static final Set<String> SIGNS =
            Set.of("ALLOW_NONE_AUTHENTICATION", "ETCD_ROOT_PASSWORD", "ETCD_ROOT_PASSWORD_FILE", "ETCD_ON_K8S");

    private static final Pattern OWN = Pattern.compile(
            "ETCD_(ROOT_PASSWORD|ON_K8S|CLUSTER_DOMAIN|START_FROM_SNAPSHOT|DISASTER_RECOVERY|INIT_SNAPSHOT_FILENAME|(INIT_)?SNAPSHOTS_DIR"
                    + "|SNAPSHOT_HISTORY_LIMIT|DISABLE_STORE_MEMBER_ID|DISABLE_PRESTOP|PREUPGRADE_START_DELAY|EXTRA_AUTH_FLAGS)(_FILE)?");

    /**
     * Empty if the container does not run the scripts.
     *
     * @param command as an engine reports it, or the {@code command} and {@code args} of a pod, which do not show those of the image
     */
    public static Optional<BitnamiImage> of(List<String> command, Map<String, String> variables) {
        boolean scripts = command.isEmpty()
                ? SIGNS.stream().anyMatch(variables::containsKey)
                : command.stream().anyMatch(word -> word.contains(ENTRY_POINT) || word.contains(RUN));
        return scripts ? Optional.of(new BitnamiImage(command, variables)) : Optional.empty();
    }

    /** Whether the logic for members runs. The entry point skips it if its command is not the start-up script. */
    public boolean runsSetup() {
        return command.isEmpty() || command.stream().anyMatch(word -> word.contains(RUN));
    }

    /** The command line of etcd if {@link #runsSetup}. */
    public List<String> etcdCommand() {
        int script = command.indexOf(RUN);
        Stream<String> flags = script < 0 ? Stream.empty() : command.stream().skip(script + 1L);
        return Stream.concat(Stream.of(PROGRAMS.resolve("etcd").toString()), flags)
                .toList();
    }

    /**
     * The variables that have the same effect on a plain etcd. They lack the root password, which etcd would log.
     *
     * @param hasConfiguration whether the container mounts {@link #CONFIGURATION}
     */
    public Map<String, String> etcdVariables(boolean hasConfiguration) {
        if (runsSetup() && hasConfiguration) {
            return Map.of("ETCD_CONFIG_FILE", CONFIGURATION.toString());
        }
        Map<String, String> given = new TreeMap<>(variables);
        given.entrySet()
                .removeIf(each ->
                        each.getValue().isEmpty() || OWN.matcher(each.getKey()).matches());
        if (runsSetup() && given.keySet().stream().anyMatch(name -> name.startsWith(FOR_FILE))) {
            return writtenToFile(given);
        }
        given.put("ETCD_DATA_DIR", DATA.toString());
        given.putIfAbsent("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379");
        given.putIfAbsent("ETCD_ADVERTISE_CLIENT_URLS", "http://127.0.0.1:2379");
        return given;
    }

    /** The scripts write these variables to {@link #CONFIGURATION}, so etcd ignores all others. */
    private static Map<String, String> writtenToFile(Map<String, String> given) {
        Map<String, String> written = new TreeMap<>();
        given.forEach((name, value) -> {
            if (name.startsWith(FOR_FILE) || name.equals("ETCD_INITIAL_CLUSTER")) {
                written.put(name.replaceFirst("^ETCD_CFG_(CLIENT_(?!CERT_AUTH))?", "ETCD_"), value);
            }
        });
        return written;
    }

    /** Whether a member that starts while too few others are healthy replaces its data with the chart's newest snapshot. */
    public boolean restoresByItself() {
        return runsSetup() && isOn("ETCD_ON_K8S") && isOn("ETCD_DISASTER_RECOVERY") && !isOn("ETCD_DISABLE_PRESTOP");
    }

    /** Whether {@code preStop}, the command of a pod's hook, removes the member from the cluster. */
    public boolean removesMember(List<String> preStop) {
        return preStop.stream().anyMatch(word -> word.contains(PRE_STOP)) && !isOn("ETCD_DISABLE_PRESTOP");
    }

    private boolean isOn(String variable) {
        return variables.getOrDefault(variable, "").matches("(?i)1|yes|true");
    }
}
