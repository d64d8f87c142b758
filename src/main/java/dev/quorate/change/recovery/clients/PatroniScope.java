package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.PatroniConfig;
import dev.quorate.model.application.PatroniSystemId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Patroni cluster, or one group of a Citus cluster, with the keys that decide whether it fails over.
 *
 * @param prefix {@code /NAMESPACE/SCOPE/} or {@code /NAMESPACE/SCOPE/GROUP/}
 */
record PatroniScope(
        String prefix,
        Optional<KeyValue> config,
        Optional<KeyValue> failover,
        Optional<KeyValue> leader,
        Optional<KeyValue> initialize,
        List<KeyValue> members) {

    static final String CONFIG = "config";
    static final String FAILOVER = "failover";
    static final String LEADER = "leader";

    /** Whether {@code key} could be one of those that decide. */
    static boolean mayNeed(String key) {
        return key.endsWith("/" + CONFIG)
                || key.endsWith("/" + FAILOVER)
                || key.endsWith("/" + LEADER)
                || key.endsWith("/" + PatroniSystemId.KEY);
    }

    /** The keys that are compared with the present ones. */
    Stream<KeyValue> compared() {
        return Stream.concat(Stream.concat(config.stream(), initialize.stream()), members.stream());
    }

    Optional<PatroniSystemId> systemId() {
        return initialize.flatMap(PatroniSystemId::of);
    }

    boolean hasUsualSettings() {
        return settings().filter(PatroniConfig::hasUsualSettings).isPresent();
    }

    /** A new {@code config} with only the pause would replace all settings of the cluster, so none is created. */
    boolean canBePaused() {
        return settings().isPresent();
    }

    boolean isStandby() {
        return settings().filter(PatroniConfig::isStandby).isPresent();
    }

    /**
     * The changes that pause it, as a transaction with this revision would make them. A standby cluster also loses its leader, which would follow
     * the other site during the pause, and be rewound to it if it has been promoted since.
     */
    List<WatchEvent> pause(long revision) {
        List<WatchEvent> changes = new ArrayList<>();
        Optional<PatroniConfig> settings = settings();
        if (settings.isEmpty()) {
            return changes;
        }
        if (!settings.get().paused()) {
            KeyValue old = config.orElseThrow();
            Bytes paused = Bytes.of(settings.get().withPause());
            var changed =
                    new KeyValue(old.key(), paused, old.createRevision(), revision, old.version() + 1, old.lease());
            changes.add(new WatchEvent(WatchEvent.Type.PUT, changed, Optional.empty()));
        }
        Stream.concat(failover.stream(), isStandby() ? leader.stream() : Stream.empty())
                .forEach(key -> changes.add(new WatchEvent(
                        WatchEvent.Type.DELETE,
                        new KeyValue(key.key(), Bytes.EMPTY, 0, revision, 0, 0),
                        Optional.empty())));
        return changes;
    }

    /** The seconds after which the keys of a node that does not run are gone. */
    long ttl() {
        return settings()
                .map(PatroniConfig::ttl)
                .orElse(Application.DEFAULT_TTL)
                .toSeconds();
    }

    Optional<PatroniConfig> settings() {
        return config.flatMap(key -> PatroniConfig.parse(key.value().unsafeArray()));
    }

    String shown() {
        return Quoting.of(prefix);
    }

    String failoverKey() {
        return Quoting.of(prefix + FAILOVER);
    }

    /** The arguments by which {@code patronictl} finds it: {@code shop}, or {@code shop --group 1}. Citus always has a group 0. */
    String arguments(List<PatroniScope> all) {
        List<String> parts =
                Stream.of(prefix.split("/", -1)).filter(part -> !part.isEmpty()).toList();
        if (parts.isEmpty()) {
            return "SCOPE";
        }
        String parent = prefix.replaceFirst("[^/]*/$", "");
        boolean citus = parts.size() > 1
                && parts.getLast().matches("\\d+")
                && !parent.equals(Application.PATRONI.keys().usualPrefix())
                && all.stream().anyMatch(other -> other.prefix().equals(parent + "0/"));
        return citus
                ? Quoting.of(parts.get(parts.size() - 2)) + " --group " + parts.getLast()
                : Quoting.of(parts.getLast());
    }
}
