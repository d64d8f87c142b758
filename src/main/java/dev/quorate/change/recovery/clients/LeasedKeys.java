package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.kernel.output.Quoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of some data that have a lease. A recovery gives each lease its full TTL again, and an owner that still runs renews it.
 *
 * @param sample at most {@link #MAX_SAMPLE} of them, the locks first
 * @param count of all
 */
record LeasedKeys(List<KeyValue> sample, int count) {

    /** One transaction can read so many keys, unless etcd's limit was lowered. */
    static final int MAX_SAMPLE = 100;

    private static final int MAX_LOCKS = 8;
    private static final int MAX_OTHERS = 3;

    private static final Pattern LOCK =
            Pattern.compile("(?i)(?<![a-z])(leader|master|primary|locks?|mutex|elections?)(?![a-z])");

    /** The name of a node. Values of other keys and forms are not shown, because they may be secrets. */
    private static final Pattern HOLDER = Pattern.compile("[\\w.:-]{1,63}");

    /** Judges by the name. The locks and elections of etcd's own library end in the ID of their lease. */
    static boolean isLock(Bytes key, long lease) {
        return key.text().endsWith("/" + Long.toHexString(lease))
                || LOCK.matcher(key.text()).find();
    }

    /** @param present those of the sample that exist now; empty if that is not known */
    List<String> aboutLocks(Optional<Map<Bytes, KeyValue>> present) {
        List<String> locks = returning(present)
                .filter(key -> isLock(key.key(), key.lease()))
                .map(key -> described(key, present))
                .toList();
        if (locks.isEmpty()) {
            return List.of();
        }
        return List.of(
                ("These locks and leader keys come back with their leases: %s.%s A client that holds one of them now"
                                + " may continue until it notices, so there can be two holders for a time.")
                        .formatted(
                                list(locks, MAX_LOCKS),
                                present.isEmpty() ? " Quorate does not know who holds them now." : ""));
    }

    private Stream<KeyValue> returning(Optional<Map<Bytes, KeyValue>> present) {
        return sample.stream()
                .filter(key -> present.isEmpty() || !isSame(key, present.get().get(key.key())));
    }

    /** About the locks, and about the other keys. */
    List<String> lines(Optional<Map<Bytes, KeyValue>> present) {
        List<String> lines = new ArrayList<>(aboutLocks(present));
        List<KeyValue> others = returning(present)
                .filter(key -> !isLock(key.key(), key.lease()))
                .toList();
        if (!others.isEmpty()) {
            lines.add(
                    "These keys come back with their earlier values and leases, even if their owners have stopped: %s."
                            .formatted(
                                    list(others.stream().map(LeasedKeys::name).toList(), MAX_OTHERS)));
        }
        if (count > sample.size()) {
            lines.add("The data has %d more keys with leases, which were not compared with the present ones."
                    .formatted(count - sample.size()));
        }
        return lines;
    }

    private static boolean isSame(KeyValue key, @Nullable KeyValue now) {
        return now != null && now.lease() == key.lease() && now.value().equals(key.value());
    }

    /** For example, {@code /service/shop/leader (held by pg1; now held by pg2)}. */
    private static String described(KeyValue key, Optional<Map<Bytes, KeyValue>> present) {
        List<String> remarks = new ArrayList<>();
        holder(key).ifPresent(remarks::add);
        present.map(all -> Optional.ofNullable(all.get(key.key())))
                .map(now -> now.map(held -> "now " + holder(held).orElse("with another lease or value"))
                        .orElse("released since"))
                .ifPresent(remarks::add);
        return remarks.isEmpty() ? name(key) : "%s (%s)".formatted(name(key), String.join("; ", remarks));
    }

    private static Optional<String> holder(KeyValue key) {
        String value = key.value().text();
        return key.key().text().endsWith("/leader") && HOLDER.matcher(value).matches()
                ? Optional.of("held by " + value)
                : Optional.empty();
    }

    private static String name(KeyValue key) {
        return Quoting.of(key.key().unsafeArray());
    }

    static String list(List<String> all, int limit) {
        return all.size() > limit
                ? String.join(", ", all.subList(0, limit)) + " and " + (all.size() - limit) + " more"
                : String.join(", ", all);
    }
}
