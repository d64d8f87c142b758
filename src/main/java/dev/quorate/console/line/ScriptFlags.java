package dev.quorate.console.line;

import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;

/** The flags of {@code run FILE}, which {@code quorate -c} and {@code quorate < FILE} take too. */
public final class ScriptFlags {

    /** The value of a variable is as secret as that of a key with the same name. */
    private static final Secrecy VARIABLE = new Secrecy("variable", ScriptFlags::shown);

    private static final ValueType<Entry<String, String>> NAME_AND_VALUE =
            ValueType.of("name=value", ScriptFlags::nameAndValue).ofAnyBytes().keeping(VARIABLE);

    public static final Flag<List<Entry<String, String>>> SET =
            Flag.repeated("set", NAME_AND_VALUE, "sets the variable $name; can be repeated");
    public static final Flag<Boolean> KEEP_GOING = Flag.bool("keep-going", "continues after a command fails");
    public static final Flag<Boolean> ECHO = Flag.bool("echo", "prints each command before running it");
    public static final Flag<Boolean> STEP = Flag.bool("step", "asks before running each command");
    public static final Flag<Optional<Integer>> FROM = Flag.optional(
            "from",
            ValueTypes.INT32.named("line"),
            "starts at this line number; earlier lines are skipped, except let, on-error, use, set and"
                    + " similar commands");

    private ScriptFlags() {}

    private static Entry<String, String> nameAndValue(String word) throws BadValueException {
        int equals = word.indexOf('=');
        if (equals <= 0) {
            throw new BadValueException("expected name=value");
        }
        return Map.entry(word.substring(0, equals), word.substring(equals + 1));
    }

    private static String shown(String word, Secrecy.Line line) {
        int value = word.indexOf('=') + 1;
        return value == 0
                ? word
                : word.substring(0, value) + line.value(word.substring(0, value - 1), word.substring(value));
    }

    /** The variables set with {@code --set}. */
    public static Map<String, String> given(Values given) {
        Map<String, String> values = new HashMap<>();
        for (Entry<String, String> entry : given.get(SET)) {
            values.put(entry.getKey(), entry.getValue());
        }
        return values;
    }

    public static ScriptVariables variables(Values values, Map<String, String> environment) {
        return new ScriptVariables(given(values), environment);
    }
}
