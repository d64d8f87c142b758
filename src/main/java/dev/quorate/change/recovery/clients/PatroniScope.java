package dev.quorate.change.recovery.clients;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.kernel.output.Quoting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Patroni cluster, or one group of a Citus cluster, with the keys that decide whether it fails over.
 *
 * @param prefix {@code /NAMESPACE/SCOPE/} or {@code /NAMESPACE/SCOPE/GROUP/}
 */
record PatroniScope(String prefix, Optional<KeyValue> config, Optional<KeyValue> failover) {

    static final String CONFIG = "config";
    static final String FAILOVER = "failover";
    static final String LEADER = "leader";

    private static final String PAUSE = "pause";
    private static final int DEFAULT_TTL = 30;

    /** Numbers keep all their digits. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /** Whether {@code key} could be one of those that decide. */
    static boolean mayNeed(String key) {
        return key.endsWith("/" + CONFIG) || key.endsWith("/" + FAILOVER) || key.endsWith("/" + LEADER);
    }

    boolean hasUsualSettings() {
        return settings()
                .filter(found -> found.has("loop_wait") || found.has("retry_timeout"))
                .isPresent();
    }

    /** A new {@code config} with only the pause would replace all settings of the cluster, so none is created. */
    boolean canBePaused() {
        return settings().isPresent();
    }

    /** The changes that pause it, as a transaction with this revision would make them. */
    List<WatchEvent> pause(long revision) {
        List<WatchEvent> changes = new ArrayList<>();
        Optional<ObjectNode> settings = settings();
        if (settings.isEmpty()) {
            return changes;
        }
        if (!settings.get().path(PAUSE).booleanValue()) {
            KeyValue old = config.orElseThrow();
            Bytes paused = Bytes.of(settings.get().put(PAUSE, true).toString());
            var changed =
                    new KeyValue(old.key(), paused, old.createRevision(), revision, old.version() + 1, old.lease());
            changes.add(new WatchEvent(WatchEvent.Type.PUT, changed, Optional.empty()));
        }
        failover.ifPresent(key -> changes.add(new WatchEvent(
                WatchEvent.Type.DELETE, new KeyValue(key.key(), Bytes.EMPTY, 0, revision, 0, 0), Optional.empty())));
        return changes;
    }

    /** The seconds after which the keys of a node that does not run are gone. */
    int ttl() {
        return settings().map(found -> found.path("ttl").asInt(DEFAULT_TTL)).orElse(DEFAULT_TTL);
    }

    private Optional<ObjectNode> settings() {
        try {
            return config.isPresent() && JSON.readTree(config.get().value().unsafeArray()) instanceof ObjectNode object
                    ? Optional.of(object)
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    String shown() {
        return Quoting.of(prefix);
    }

    String failoverKey() {
        return Quoting.of(prefix + FAILOVER);
    }

    /** The arguments by which {@code patronictl} finds it: {@code shop}, or {@code shop --group 1}. */
    String arguments() {
        List<String> parts =
                Stream.of(prefix.split("/", -1)).filter(part -> !part.isEmpty()).toList();
        if (parts.isEmpty()) {
            return "SCOPE";
        }
        boolean citus = parts.size() > 2 && parts.getLast().matches("\\d+");
        return citus
                ? Quoting.of(parts.get(parts.size() - 2)) + " --group " + parts.getLast()
                : Quoting.of(parts.getLast());
    }
}
