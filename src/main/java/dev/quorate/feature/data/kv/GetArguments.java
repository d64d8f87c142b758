package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeRequest.ModificationBounds;
import dev.quorate.adapter.etcd.RangeRequest.SortOrder;
import dev.quorate.adapter.etcd.RangeRequest.SortTarget;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.view.RangeView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The arguments and flags of {@code get}. */
final class GetArguments {

    private static final String NO_MATCH = "no key or value contains the search text";

    private static final KeyRanges RANGES = KeyRanges.named("get");

    private static final Flag<Optional<Order>> ORDER =
            Flag.optional("order", upperCase(Order.class), "sort order (default ASCEND)");
    private static final Flag<Optional<SortTarget>> SORT_BY =
            Flag.optional("sort-by", upperCase(SortTarget.class), "the field to sort the results by");
    private static final Flag<Consistency> CONSISTENCY = Flag.value(
            "consistency",
            ValueTypes.choice(Consistency.class),
            Consistency.L,
            "l: linearizable (confirmed by a quorum); s: serializable (read from one member, and" + " possibly stale)");
    private static final Flag<Long> LIMIT =
            Flag.value("limit", ValueTypes.INT64, 0L, "maximum number of results (0: all)");
    private static final Flag<Long> REVISION =
            Flag.value("rev", ValueTypes.INT64, 0L, "the revision to read; 0 means the current revision");
    private static final Flag<Boolean> KEYS_ONLY = Flag.bool("keys-only", "get the keys without their values");
    private static final Flag<Boolean> COUNT_ONLY = Flag.bool("count-only", "get only the number of keys");
    private static final Flag<Boolean> VALUE_ONLY =
            Flag.bool("print-value-only", "write values without their keys, in the simple format");
    private static final Flag<Long> MIN_CREATE =
            Flag.value("min-create-rev", ValueTypes.INT64, 0L, "only keys created at this revision or later");
    private static final Flag<Long> MAX_CREATE =
            Flag.value("max-create-rev", ValueTypes.INT64, 0L, "only keys created at this revision or earlier");
    private static final Flag<Long> MIN_MODIFY =
            Flag.value("min-mod-rev", ValueTypes.INT64, 0L, "only keys last changed at this revision or later");
    private static final Flag<Long> MAX_MODIFY =
            Flag.value("max-mod-rev", ValueTypes.INT64, 0L, "only keys last changed at this revision or earlier");

    private static final Flag<Boolean> STREAM =
            Flag.bool("stream", "read through a stream, as etcdctl 3.7 does; the output is the same");

    private static final Flag<Boolean> FAIL_MISSING =
            Flag.bool("fail-missing", "set the exit status to 7 if no key is found");

    private static final Flag<Optional<String>> SEARCH = Flag.optional(
            "search",
            ValueTypes.DATA.named("text"),
            "get only the keys whose name or value contains this text, ignoring case; the key is used as a prefix");

    private enum Order {
        ASCEND,
        DESCEND
    }

    private enum Consistency {
        L,
        S
    }

    private GetArguments() {}

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("get", "Gets a key or a range of keys")
                .example("get /app/limit")
                .example("get /app/ --prefix --keys-only")
                .example("get /app/limit --rev 41")
                .example("get /app/ --search timeout")
                .arguments(RANGES.key(), RANGES.end())
                .flags(RANGES.prefix(), RANGES.fromKey(), SEARCH, KEYS_ONLY, COUNT_ONLY, VALUE_ONLY)
                .flags(LIMIT, REVISION, SORT_BY, ORDER, CONSISTENCY, FAIL_MISSING)
                .flags(MIN_CREATE, MAX_CREATE, MIN_MODIFY, MAX_MODIFY, STREAM);
    }

    static RangeRequest request(Values values) {
        Contradiction.refuseBoth(values.get(KEYS_ONLY), "--keys-only", values.get(COUNT_ONLY), "--count-only");
        SortTarget target = values.get(SORT_BY).orElse(SortTarget.KEY);
        return new RangeRequest(
                RANGES.of(values),
                Math.max(0, values.get(LIMIT)),
                Math.max(0, values.get(REVISION)),
                target,
                order(target, values.get(ORDER)),
                values.get(CONSISTENCY) == Consistency.S,
                values.get(KEYS_ONLY),
                values.get(COUNT_ONLY),
                bounds(values));
    }

    /** Like {@link #request}, for a request in a transaction. */
    static RangeRequest requestWithin(Values values) {
        if (values.given(SEARCH)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--search cannot be used in a transaction",
                    "run the search as a separate command");
        }
        if (values.get(FAIL_MISSING)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--fail-missing cannot be used in a transaction",
                    "write a comparison instead: version(\"KEY\") != \"0\"");
        }
        return request(values);
    }

    /** @throws OperatorException if no key was found and {@code --fail-missing} is given */
    static void requireFound(Values values, RangePages found) {
        if (values.get(FAIL_MISSING) && found.count() == 0) {
            String key = Quoting.of(values.get(RANGES.key()));
            if (values.given(SEARCH)) {
                throw OperatorException.of(ExitCode.MISSING, NO_MATCH);
            }
            throw OperatorException.of(
                    ExitCode.MISSING,
                    RANGES.of(values).isSingle()
                            ? "key " + key + " does not exist"
                            : "there are no keys in the range that starts at " + key);
        }
    }

    static Optional<String> search(Values values) {
        return values.get(SEARCH);
    }

    /** The note for an empty result. There is none if the output or an error already says it. */
    static Optional<String> nothingFound(Values values) {
        if (values.get(COUNT_ONLY) || values.get(FAIL_MISSING)) {
            return Optional.empty();
        }
        if (values.given(SEARCH)) {
            return Optional.of(NO_MATCH);
        }
        String when = values.get(REVISION) > 0 ? " at revision " + values.get(REVISION) : "";
        return Optional.of(
                RANGES.of(values).isSingle()
                        ? "key " + Quoting.of(values.get(RANGES.key())) + " does not exist" + when
                        : "no keys found" + when);
    }

    /** What the simple format shows. */
    static RangeView.Lines lines(Values values, OutputFormat format) {
        if (values.get(COUNT_ONLY)) {
            return RangeView.Lines.COUNT;
        }
        if (!values.get(VALUE_ONLY)) {
            return RangeView.Lines.KEYS_AND_VALUES;
        }
        if (format != OutputFormat.SIMPLE && format != OutputFormat.AUTO) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--print-value-only works only with the simple output format",
                    "omit --write-out");
        }
        return RangeView.Lines.VALUES;
    }

    /** Keys are in ascending order by default. If that order were requested, etcd would read all keys before it responds. */
    private static SortOrder order(SortTarget target, Optional<Order> order) {
        if (order.isEmpty() || (target == SortTarget.KEY && order.get() == Order.ASCEND)) {
            return SortOrder.NONE;
        }
        return order.get() == Order.ASCEND ? SortOrder.ASCEND : SortOrder.DESCEND;
    }

    private static ModificationBounds bounds(Values values) {
        requireOrder(values, MIN_CREATE, MAX_CREATE);
        requireOrder(values, MIN_MODIFY, MAX_MODIFY);
        return new ModificationBounds(
                values.get(MIN_MODIFY), values.get(MAX_MODIFY), values.get(MIN_CREATE), values.get(MAX_CREATE));
    }

    private static void requireOrder(Values values, Flag<Long> min, Flag<Long> max) {
        if (values.get(max) > 0 && values.get(min) > values.get(max)) {
            throw OperatorException.of(
                    ExitCode.BAD_FEATURE,
                    "--%s %d is larger than --%s %d"
                            .formatted(min.name(), values.get(min), max.name(), values.get(max)),
                    "no revision is within these limits; swap the two values");
        }
    }

    /** A choice of constants in upper case, as in etcdctl; any case is accepted. */
    private static <E extends Enum<E>> ValueType<E> upperCase(Class<E> type) {
        ValueType<E> choice = ValueTypes.choice(type);
        List<String> words = choice.choices().stream()
                .map(word -> word.toUpperCase(Locale.ROOT))
                .toList();
        return new ValueType<>(String.join("|", words), words, choice.completes(), word -> {
            try {
                return choice.parse(word);
            } catch (BadValueException e) {
                throw new BadValueException("must be one of " + String.join(", ", words));
            }
        });
    }
}
