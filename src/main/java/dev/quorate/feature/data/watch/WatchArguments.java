package dev.quorate.feature.data.watch;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The arguments and flags of {@code watch}.
 *
 * @param keys the key and the range end if there is one, as written
 * @param command to run for each event; may be empty
 */
record WatchArguments(List<String> keys, WatchRequest request, List<String> command) {

    private static final String KEY_VARIABLE = "ETCDCTL_WATCH_KEY";
    private static final String END_VARIABLE = "ETCDCTL_WATCH_RANGE_END";

    private static final Argument<List<String>> WORDS = Argument.rest(
            "key",
            ValueTypes.KEY.keeping(Secrecy.PROGRAM),
            "key, prefix, or key and range end; after --, a command to run for each event");
    private static final Flag<Boolean> INTERACTIVE =
            Flag.bool("interactive", "read watches line by line").shortName('i');
    private static final Flag<Boolean> PREFIX = Flag.bool("prefix", "watch all keys that begin with the key");
    private static final Flag<Long> REVISION =
            Flag.value("rev", ValueTypes.INT64, 0L, "revision to start from (0 means the current revision)");
    private static final Flag<Boolean> PREVIOUS = Flag.bool("prev-kv", "also show the previous value");
    private static final Flag<Boolean> PROGRESS =
            Flag.bool("progress-notify", "report the revision periodically when there are no changes");

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("watch", "Watches keys and prints every change")
                .example("watch /app/ --prefix")
                .arguments(WORDS)
                .flags(INTERACTIVE, PREFIX, REVISION, PREVIOUS, PROGRESS)
                .effect(Effect.WRITES, WatchArguments::effect);
    }

    /** Watching only reads, but a command that runs for each event may change something. */
    private static Effect effect(Values values) {
        return values.wordsAfterDashes().isEmpty() ? Effect.READS : Effect.WRITES;
    }

    static boolean interactive(Values values) {
        return values.get(INTERACTIVE);
    }

    /** @param environment can have the keys instead of {@code values} */
    static WatchArguments of(Values values, Map<String, String> environment) {
        if (values.endsWithDashes()) {
            throw refused("there is no command after --", "add a command, or omit --");
        }
        List<String> command = values.wordsAfterDashes();
        List<String> words = values.get(WORDS);
        List<String> keys = words.subList(0, words.size() - command.size());
        List<String> named = named(environment);
        if (!named.isEmpty() && !keys.isEmpty()) {
            throw refused("a key is specified both in the command and in " + KEY_VARIABLE, "specify only one of them");
        }
        List<String> meant = named.isEmpty() ? keys : named;
        return new WatchArguments(meant, request(meant, values), command);
    }

    private static List<String> named(Map<String, String> environment) {
        String key = environment.getOrDefault(KEY_VARIABLE, "");
        String end = environment.getOrDefault(END_VARIABLE, "");
        List<String> named = new ArrayList<>();
        if (!key.isEmpty()) {
            named.add(key);
        }
        if (!end.isEmpty()) {
            if (key.isEmpty()) {
                throw refused(
                        END_VARIABLE + " is set but " + KEY_VARIABLE + " is not", "set both variables or neither");
            }
            named.add(end);
        }
        return named;
    }

    private static WatchRequest request(List<String> keys, Values values) {
        return new WatchRequest(
                range(keys, values.get(PREFIX)), values.get(REVISION), values.get(PREVIOUS), values.get(PROGRESS));
    }

    private static KeyRange range(List<String> keys, boolean prefix) {
        if (keys.isEmpty()) {
            throw refused("no key was specified", "run watch KEY, or watch \"\" --prefix to watch all keys");
        }
        Bytes first = Bytes.of(keys.getFirst());
        if (keys.size() > 2) {
            throw refused(
                    "unexpected argument \"" + keys.get(2) + "\"", "to run a command for each event, put it after --");
        }
        if (keys.size() == 2) {
            if (prefix) {
                throw refused("a range end cannot be combined with --prefix", "specify only one of them");
            }
            return KeyRange.between(first, Bytes.of(keys.get(1)));
        }
        return prefix ? KeyRange.prefix(first) : KeyRange.single(first);
    }

    private static OperatorException refused(String what, String hint) {
        return OperatorException.of(ExitCode.BAD_ARGUMENTS, what, hint);
    }
}
