package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.Quoting;
import java.util.Optional;

/** The arguments and flags that say which keys a permission is for. */
record PermittedKeys(
        Argument<String> key, Argument<Optional<String>> end, Flag<Boolean> prefix, Flag<Boolean> fromKey) {

    /** The first possible key. It replaces an empty key, which a permission cannot have. */
    private static final Bytes FIRST = Bytes.wrap(new byte[] {0});

    static PermittedKeys named(String verb) {
        return new PermittedKeys(
                Argument.required("key", ValueTypes.KEY, "the key, or the first key of a range"),
                Argument.optional("endkey", ValueTypes.KEY, "end of the range (exclusive)"),
                Flag.bool("prefix", verb + " all keys that begin with the key"),
                Flag.bool("from-key", verb + " all keys that are greater than or equal to the key, in byte order"));
    }

    KeyRange of(Values values) {
        Bytes first = Bytes.of(values.get(key));
        Optional<String> last = values.get(end);
        boolean byPrefix = values.get(prefix);
        boolean open = values.get(fromKey);
        if (byPrefix && open) {
            throw refused("--from-key and --prefix flags are mutually exclusive", "use only one of the two flags");
        }
        if (last.isPresent() && (byPrefix || open)) {
            throw refused(
                    "unexpected endkey argument with --" + (open ? "from-key" : "prefix") + " flag",
                    "remove either the end key or the flag");
        }
        if (last.isPresent() && first.isEmpty()) {
            throw refused("a range cannot begin with an empty key", "to select all keys, use \"\" --prefix");
        }
        if (byPrefix || open) {
            return byPrefix ? KeyRange.prefix(first) : KeyRange.from(first);
        }
        return last.map(word -> KeyRange.between(first, Bytes.of(word)))
                .orElseGet(() -> KeyRange.single(first.isEmpty() ? FIRST : first));
    }

    /** A hint if the key looks like a pattern or a directory, neither of which etcd supports. */
    Optional<String> takenLiterally(Values values) {
        String word = values.get(key);
        boolean pattern = word.endsWith("*") || word.contains("/*/");
        boolean directory =
                word.endsWith("/") && KeyRange.single(Bytes.of(word)).equals(of(values));
        if (!pattern && !directory || values.get(end).isPresent()) {
            return Optional.empty();
        }
        String meant = pattern ? word.substring(0, word.indexOf('*')) : word;
        String taken = values.get(prefix) || values.get(fromKey)
                ? "the * in " + Quoting.of(word) + " is an ordinary character, not a wildcard"
                : Quoting.of(word) + " is a single key" + (pattern ? ", not a pattern" : "");
        String prefixed = Quoting.of(meant);
        return Optional.of(
                taken + "; specify " + prefixed + " --prefix to select all keys that begin with " + prefixed);
    }

    private static OperatorException refused(String what, String hint) {
        return OperatorException.of(ExitCode.BAD_ARGUMENTS, what, hint);
    }
}
