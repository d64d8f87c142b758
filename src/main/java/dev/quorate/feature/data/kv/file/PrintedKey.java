package dev.quorate.feature.data.kv.file;

import dev.quorate.adapter.etcd.Bytes;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The fields of a JSON object that may be one key as {@code get} prints it. With {@code -w json}, bytes are in Base64, and a
 * lease is a number. With {@code -w jsonl}, the fields are the cells of a table, and the lease is text or null.
 */
final class PrintedKey {
    private static final Set<String> NAMES =
            Set.of("key", "value", "version", "create_revision", "mod_revision", "lease");
    private static final Pattern HEXADECIMAL = Pattern.compile("(?:\\\\x\\p{XDigit}{2})++");

    private final Map<String, KeyEntry> fields = new LinkedHashMap<>();
    private final Set<String> numbers = new HashSet<>();
    private boolean inResponse;
    private boolean noLease;

    /** One of the keys in the whole output of {@code get -w json}. */
    static PrintedKey ofResponse() {
        PrintedKey key = new PrintedKey();
        key.inResponse = true;
        return key;
    }

    /** Returns false if {@code get} prints no such field, or if it occurs twice. */
    boolean add(KeyEntry field, boolean number) {
        String name = field.key().text();
        if (number) {
            numbers.add(name);
        }
        return NAMES.contains(name) && fields.putIfAbsent(name, field) == null;
    }

    /** Returns false unless a null in the field {@code name} says that this key has no lease. */
    boolean addNoLease(Bytes name, String source) {
        noLease = name.text().equals("lease") && isComplete(source);
        return noLease;
    }

    /** The two formats have the same names, so a key that was taken out of its response is known by its lease or the order of its fields. */
    private boolean isBase64() {
        if (inResponse || numbers.contains("lease")) {
            return true;
        }
        if (noLease || fields.containsKey("lease") || !numbers.contains("mod_revision")) {
            return false;
        }
        List<String> order = List.copyOf(fields.keySet());
        if (order.contains("create_revision") && order.indexOf("create_revision") < order.indexOf("version")) {
            return true;
        }
        throw new IllegalArgumentException(
                "some fields of get are missing, so it is not clear whether the keys are in Base64");
    }

    /** Passes on the fields as ordinary keys, which happen to have these names. */
    void release(Consumer<KeyEntry> entries) {
        fields.values().forEach(entries);
        fields.clear();
    }

    /** A file that ends in {@code .jsonl} may have only some of the columns. */
    boolean isComplete(String source) {
        return fields.containsKey("key") && (fields.containsKey("mod_revision") || source.endsWith(".jsonl"));
    }

    /** @throws IllegalArgumentException if the key is missing, or cannot be decoded */
    KeyEntry decoded() {
        KeyEntry key = fields.get("key");
        if (key == null || key.value().isEmpty()) {
            throw new IllegalArgumentException("an entry has no key");
        }
        Bytes value =
                Optional.ofNullable(fields.get("value")).map(KeyEntry::value).orElse(Bytes.EMPTY);
        return isBase64()
                ? new KeyEntry(fromBase64(key.value()), fromBase64(value), key.line(), lease())
                : new KeyEntry(keyCell(key.value()), valueCell(value), key.line(), lease());
    }

    /** A lease is a number, or hexadecimal text. */
    private long lease() {
        KeyEntry lease = fields.get("lease");
        if (lease == null || lease.value().isEmpty()) {
            return 0;
        }
        try {
            return numbers.contains("lease")
                    ? Long.parseLong(lease.value().text())
                    : Long.parseUnsignedLong(lease.value().text(), 16);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("the ID of the lease is not valid", e);
        }
    }

    private static Bytes fromBase64(Bytes text) {
        try {
            return Bytes.wrap(Base64.getDecoder().decode(text.unsafeArray()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the Base64 text is not valid", e);
        }
    }

    /** A table shows such keys for people, in a form that is not always reversible. */
    private static Bytes keyCell(Bytes cell) {
        if (cell.text().startsWith("$'") || HEXADECIMAL.matcher(cell.text()).matches()) {
            throw new IllegalArgumentException("the key is escaped, because it is binary or --hex was specified");
        }
        return cell;
    }

    /** Only a value that is not UTF-8 is printed in hexadecimal. */
    private static Bytes valueCell(Bytes cell) {
        if (!HEXADECIMAL.matcher(cell.text()).matches()) {
            return cell;
        }
        Bytes bytes = Bytes.wrap(HexFormat.of().withPrefix("\\x").parseHex(cell.text()));
        return Bytes.of(bytes.text()).equals(bytes) ? cell : bytes;
    }
}
