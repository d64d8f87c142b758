package dev.quorate.model.application;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The value of Patroni's key {@code config}, which has the settings of all nodes of one Patroni cluster. */
public final class PatroniConfig {

    private static final String PAUSE = "pause";

    /** Numbers keep all their digits. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private final ObjectNode settings;

    private PatroniConfig(ObjectNode settings) {
        this.settings = settings;
    }

    /** Empty if {@code value} is not a JSON object. */
    public static Optional<PatroniConfig> parse(byte[] value) {
        try {
            return JSON.readTree(value) instanceof ObjectNode object
                    ? Optional.of(new PatroniConfig(object))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Whether it has the settings that Patroni writes when it creates a cluster. */
    public boolean hasUsualSettings() {
        return settings.has("loop_wait") || settings.has("retry_timeout");
    }

    /** Whether automatic failover is turned off. Patroni accepts several spellings of true. */
    public boolean paused() {
        return settings.path(PAUSE).asText().toLowerCase(Locale.ROOT).matches("true|on|yes|1");
    }

    /** Whether its leader follows another site, and is no primary. */
    public boolean isStandby() {
        return Stream.of("host", "port", "restore_command")
                .map(name -> settings.path("standby_cluster").path(name).asText(""))
                .anyMatch(value -> !value.matches("|0|false"));
    }

    /** The permanent replication slots. Patroni also accepts two older names of the setting. */
    JsonNode slots() {
        return Stream.of("permanent_replication_slots", "permanent_slots", "slots")
                .map(settings::path)
                .filter(slots -> !slots.isEmpty())
                .findFirst()
                .orElseGet(JSON::missingNode);
    }

    JsonNode withoutPause() {
        return settings.deepCopy().without(PAUSE);
    }

    /** The same settings as JSON, with automatic failover turned off. */
    public String withPause() {
        return settings.deepCopy().put(PAUSE, true).toString();
    }

    /** The time after which the keys of a node that does not run are gone. */
    public Duration ttl() {
        int seconds = settings.path("ttl").asInt(-1);
        return seconds < 0 ? Application.DEFAULT_TTL : Duration.ofSeconds(seconds);
    }
}
