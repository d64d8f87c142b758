package dev.quorate.feature.data.kv.file;

import dev.quorate.adapter.etcd.Bytes;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The fields of a JSON object that may be one key as {@code get} prints it. With {@code -w json}, revisions are numbers and bytes are in
 * Base64. With {@code -w jsonl}, all fields are the cells of a table.
 */
final class PrintedKey {
    private static final Set<String> NAMES =
            Set.of("key", "value", "version", "create_revision", "mod_revision", "lease");
    private static final Pattern HEXADECIMAL = Pattern.compile("(?:\\\\x\\p{XDigit}{2})++");

    private final Map<String, KeyEntry> fields = new LinkedHashMap<>();
    private boolean base64;
    private boolean decimalLease;

    /** Returns false if {@code get} prints no such field, or if it occurs twice. */
    boolean add(KeyEntry field, boolean number) {
        String name = field.key().text();
        base64 |= number && name.equals("mod_revision");
        decimalLease |= number && name.equals("lease");
        return NAMES.contains(name) && fields.putIfAbsent(name, field) == null;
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
        return base64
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
            return decimalLease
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
