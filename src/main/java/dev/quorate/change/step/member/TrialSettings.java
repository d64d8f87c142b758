package dev.quorate.change.step.member;

import dev.quorate.cluster.node.Node;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.DerivedOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings of a member for a {@link TrialStart}: it is the only member of its cluster, and its data, logs and sockets are in its
 * working directory. All other settings stay as they are.
 */
public final class TrialSettings {

    private static final String NAME = "trial";

    /** At these levels etcd does not say that it is ready. */
    private static final Set<String> QUIET_LEVELS = Set.of("warn", "error", "dpanic", "panic", "fatal");

    private static final Set<String> STREAMS = Set.of("default", "stdout", "stderr");

    private TrialSettings() {}

    /** Whether a trial start of {@code one} says all that can be said about {@code other}. */
    public static boolean areAlike(Node one, Node other) {
        return of(one.settings()).equals(of(other.settings()))
                && one.configuration().form() == other.configuration().form()
                && one.program().equals(other.program())
                && one.owner().equals(other.owner());
    }

    static NodeSettings of(NodeSettings real) {
        Map<Setting, String> values = new TreeMap<>(real.values());
        values.keySet().removeIf(setting -> DerivedOptions.isForBootstrap(setting) || hidesReadiness(setting));
        String peers = sockets(
                "peer", real.list(Setting.LISTEN_PEER_URLS).stream().limit(1).toList());
        String clients = sockets("client", real.list(Setting.LISTEN_CLIENT_URLS));
        values.put(Setting.NAME, NAME);
        values.put(Setting.DATA_DIR, "data");
        values.computeIfPresent(Setting.WAL_DIR, (_, _) -> "wal");
        values.put(Setting.LISTEN_PEER_URLS, peers);
        values.put(Setting.INITIAL_ADVERTISE_PEER_URLS, peers);
        values.put(Setting.INITIAL_CLUSTER, NAME + "=" + peers);
        values.put(Setting.LISTEN_CLIENT_URLS, clients);
        values.put(Setting.ADVERTISE_CLIENT_URLS, clients);
        values.computeIfPresent(Setting.LISTEN_CLIENT_HTTP_URLS, (setting, _) -> sockets("http", real.list(setting)));
        values.computeIfPresent(Setting.LISTEN_METRICS_URLS, (setting, _) -> sockets("metrics", real.list(setting)));
        values.computeIfPresent(Setting.LOG_LEVEL, (_, level) -> QUIET_LEVELS.contains(level) ? "info" : level);
        values.replaceAll(
                (setting, value) -> setting.flag().matches("log-outputs?") ? logs(real.list(setting)) : value);
        return new NodeSettings(values);
    }

    private static boolean hidesReadiness(Setting setting) {
        return setting.flag().equals("log-package-levels");
    }

    /** Unix sockets in place of {@code urls}: one with TLS and one without, as far as they have these. */
    private static String sockets(String name, List<String> urls) {
        List<String> real = urls.isEmpty() ? List.of("http:") : urls;
        return real.stream()
                .map(url -> url.matches("(https|unixs):.*") ? "unixs://" + name + ":2" : "unix://" + name + ":1")
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Files stay files, because the rotation of logs requires one. */
    private static String logs(List<String> outputs) {
        List<String> own = new ArrayList<>();
        for (String output : outputs) {
            if (output.equals("systemd/journal")) {
                own.add("stderr");
            } else {
                own.add(STREAMS.contains(output) ? output : "./log-" + own.size());
            }
        }
        return String.join(",", own);
    }
}
