package dev.quorate.session.clients;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.FoundApplication;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/**
 * An application whose keys a running cluster has.
 *
 * @param leasedKeys how many of the keys that were read have a lease, which a running client must keep renewing
 * @param ttl the lifetime of its leases, if it discovers members
 * @param paused whether it is a Patroni whose automatic failover is turned off
 */
public record SeenApplication(FoundApplication found, long leasedKeys, Duration ttl, boolean paused) {

    private static final int MAX_PREFIX = 80;

    /** Patroni accepts any number, but nobody would wait ten times as long as this. */
    private static final long MAX_TTL_SECONDS = 3600;

    /** @param configuration the value of Patroni's key {@code config}; empty for other applications */
    static SeenApplication of(FoundApplication found, long leasedKeys, String configuration) {
        PlainValue settings = parsed(configuration);
        String ttl = settings.text("ttl");
        return new SeenApplication(
                found,
                leasedKeys,
                ttl.matches("\\d{1,9}")
                        ? Duration.ofSeconds(Math.min(Long.parseLong(ttl), MAX_TTL_SECONDS))
                        : Application.DEFAULT_TTL,
                settings.text("pause").toLowerCase(Locale.ROOT).matches("true|on|yes|1"));
    }

    private static PlainValue parsed(String configuration) {
        try {
            return JsonReader.values(
                            configuration, fault -> OperatorException.of(ExitCode.INVALID_INPUT, fault.message()))
                    .stream()
                    .findFirst()
                    .orElseGet(() -> new PlainValue(Map.of()));
        } catch (OperatorException _) {
            return new PlainValue(Map.of());
        }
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
