package dev.quorate.session.view;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.kernel.output.Compat;
import java.io.ByteArrayOutputStream;

/** Formats key ranges as etcdctl writes them in permissions. The keys are written byte by byte. */
public final class PermissionText {

    private static final Bytes OPEN = Bytes.wrap(new byte[] {0});

    private PermissionText() {}

    /**
     * {@code foo}, {@code [foo, fop) (prefix foo)} or {@code [foo, <open ended>}. Since 3.6 the range of all keys is
     * not marked as a prefix.
     */
    public static Bytes line(KeyRange range, Compat compat) {
        if (range.isSingle()) {
            return range.key();
        }
        Bytes shown = interval(range.key(), range.end());
        boolean nameless = range.key().isEmpty() && compat.since(Compat.V3_6);
        if (nameless || !isPrefix(range)) {
            return shown;
        }
        return joined(shown, Bytes.of(" (prefix "), range.key(), Bytes.of(")"));
    }

    /** The beginning of a sentence that says what was revoked. */
    public static Bytes revoked(Bytes key, KeyRange range) {
        if (range.isSingle()) {
            return joined(Bytes.of("Permission of key "), key);
        }
        return joined(Bytes.of("Permission of range "), interval(key, range.end()));
    }

    /** As {@link #line}, but for a table: keys that are not text are shown in hexadecimal. */
    public static String cell(KeyRange range) {
        if (range.equals(KeyRange.all())) {
            return "all keys";
        }
        if (range.isSingle()) {
            return cell(range.key());
        }
        if (isPrefix(range)) {
            return cell(range.key()) + " (prefix)";
        }
        String end = range.end().equals(OPEN) ? "<open ended>" : cell(range.end()) + ")";
        return "[" + cell(range.key()) + ", " + end;
    }

    private static String cell(Bytes key) {
        return KeyValueView.cell(key, key.equals(OPEN));
    }

    private static boolean isPrefix(KeyRange range) {
        return KeyRange.endOfPrefix(range.key()).equals(range.end());
    }

    private static Bytes interval(Bytes key, Bytes end) {
        Bytes closing = end.equals(OPEN) ? Bytes.of("<open ended>") : joined(end, Bytes.of(")"));
        return joined(Bytes.of("["), key, Bytes.of(", "), closing);
    }

    public static Bytes joined(Bytes... parts) {
        var joined = new ByteArrayOutputStream();
        for (Bytes part : parts) {
            joined.writeBytes(part.unsafeArray());
        }
        return Bytes.wrap(joined.toByteArray());
    }
}
