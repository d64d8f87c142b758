package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.util.Optional;

/** The arguments and flags that select the keys for {@code get} and {@code del}. */
record KeyRanges(Argument<String> key, Argument<Optional<String>> end, Flag<Boolean> prefix, Flag<Boolean> fromKey) {

    static KeyRanges named(String verb) {
        return new KeyRanges(
                Argument.required("key", ValueTypes.KEY, "the key, or the first key of a range"),
                Argument.optional("range_end", ValueTypes.KEY, "end of the range (exclusive)"),
                Flag.bool("prefix", verb + " all keys that begin with the key"),
                Flag.bool("from-key", verb + " all keys that are greater than or equal to the key, in byte order"));
    }

    KeyRange of(Values values) {
        Bytes first = Bytes.of(values.get(key));
        Optional<String> last = values.get(end);
        boolean byPrefix = values.get(prefix);
        boolean open = values.get(fromKey);
        Contradiction.refuseBoth(byPrefix, "--prefix", open, "--from-key");
        if (last.isPresent() && (byPrefix || open)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "a range end cannot be combined with --prefix or --from-key",
                    "omit either \"" + last.get() + "\" or the flag");
        }
        if (byPrefix) {
            return KeyRange.prefix(first);
        }
        if (open) {
            return KeyRange.from(first);
        }
        return last.map(word -> KeyRange.between(first, Bytes.of(word))).orElseGet(() -> KeyRange.single(first));
    }
}
