package dev.quorate.model.application;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.kernel.output.Quoting;
import java.util.Optional;

/**
 * The system identifier of PostgreSQL, which Patroni keeps in its key {@code initialize}. A major upgrade changes it. A node whose database has
 * another one cannot be the leader while Patroni is paused, and exits otherwise.
 */
public record PatroniSystemId(Bytes key, String value) {

    public static final String KEY = "initialize";
    public static final String DANGER = "With a wrong ID, Patroni exits and stops PostgreSQL unless it is paused.";

    /** Empty for any other key, and for a value that Patroni ignores. */
    public static Optional<PatroniSystemId> of(KeyValue stored) {
        return stored.key().word().endsWith("/" + KEY)
                ? of(stored.key(), stored.value().text())
                : Optional.empty();
    }

    public static Optional<PatroniSystemId> of(Bytes key, String value) {
        return value.matches("\\d{10,20}") ? Optional.of(new PatroniSystemId(key, value)) : Optional.empty();
    }

    /** What to say before {@code before} is overwritten with {@code after} while Patroni may run. */
    public static Optional<String> warning(KeyValue before, KeyValue after) {
        return of(before)
                .flatMap(now -> of(after)
                        .filter(next -> !next.equals(now))
                        .map(next ->
                                ("The system ID of PostgreSQL in Patroni's key %s changes from %s to %s. %s If pg_controldata shows"
                                                + " the first ID, run 'patronictl pause --wait' before you continue, and afterwards: %s")
                                        .formatted(now.shownKey(), now.value, next.value, DANGER, now.command())));
    }

    /** The command that writes it. */
    public String command() {
        return command(value);
    }

    /** The command that writes {@code other} in its place. */
    public String command(String other) {
        return "put %s %s".formatted(shownKey(), other);
    }

    private String shownKey() {
        return Quoting.of(key.unsafeArray());
    }
}
