package dev.quorate.session.clients;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.FoundApplication;
import dev.quorate.model.application.PatroniConfig;
import dev.quorate.model.application.PatroniMember;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * An application whose keys a running cluster has.
 *
 * @param leasedKeys how many of the keys that were read have a lease, which a running client must keep renewing
 * @param ttl the lifetime of its leases, if it discovers members
 * @param paused whether it is a Patroni whose automatic failover is turned off
 * @param nodes those of a Patroni that run and use the v3 API
 */
public record SeenApplication(
        FoundApplication found, long leasedKeys, Duration ttl, boolean paused, List<PatroniMember> nodes) {

    private static final int MAX_PREFIX = 80;

    /** Patroni accepts any number, but nobody would wait ten times as long as this. */
    private static final Duration MAX_TTL = Duration.ofHours(1);

    /** @param configuration the value of Patroni's key {@code config}; empty for other applications */
    static SeenApplication of(
            FoundApplication found, long leasedKeys, String configuration, List<PatroniMember> nodes) {
        Optional<PatroniConfig> settings = PatroniConfig.parse(configuration.getBytes(StandardCharsets.UTF_8));
        Duration ttl = settings.map(PatroniConfig::ttl).orElse(Application.DEFAULT_TTL);
        return new SeenApplication(
                found,
                leasedKeys,
                Collections.min(List.of(ttl, MAX_TTL)),
                settings.filter(PatroniConfig::paused).isPresent(),
                nodes);
    }

    public Application application() {
        return found.application();
    }

    /** Its prefix, safe to show. */
    public String prefix() {
        return Excerpt.of(Quoting.of(found.prefix()), MAX_PREFIX);
    }

    /** {@code Patroni (/service/main/)}. */
    public String described() {
        return "%s (%s)".formatted(application().title(), prefix());
    }

    /** How long it may take to learn of a new member; zero if it does not do so, or is not running. */
    public Duration discovery() {
        return leasedKeys > 0 ? application().discoveryInterval(ttl) : Duration.ZERO;
    }
}
