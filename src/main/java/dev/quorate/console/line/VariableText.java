package dev.quorate.console.line;

import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Replaces {@code $name} and {@code ${name}} in a script. A variable that the script sets itself stays open until its line
 * runs.
 */
final class VariableText {

    private static final Pattern PLAIN = Pattern.compile("(?!-)(?:[\\w./:@%+,=-]++|[\\p{L}\\p{N}]++)++");

    private final Cursor cursor;
    private final ScriptVariables variables;
    private final List<Finding> faults;
    private final List<OpenVariable> open = new ArrayList<>();
    private boolean unsafeToReparse;

    VariableText(Cursor cursor, ScriptVariables variables, List<Finding> faults) {
        this.cursor = cursor;
        this.variables = variables;
        this.faults = faults;
    }

    /** The open variables since the last call. */
    List<OpenVariable> takeOpen() {
        List<OpenVariable> taken = List.copyOf(open);
        open.clear();
        return taken;
    }

    /** Whether a value since the last call {@linkplain #isPlain was not plain}. */
    boolean takeUnsafeToReparse() {
        boolean taken = unsafeToReparse;
        unsafeToReparse = false;
        return taken;
    }

    /** Whether {@code value} is one word, and the same, wherever it is parsed again: by a shell or in a transaction. */
    static boolean isPlain(String value) {
        return PLAIN.matcher(value).matches();
    }

    /** Replaces the variable that begins here. Returns false if the dollar sign is an ordinary character. */
    boolean fill(StringBuilder text) {
        boolean braces = cursor.sees("${");
        int begin = cursor.position() + (braces ? 2 : 1);
        int end = braces ? cursor.source().indexOf('}', begin) : endOfName(begin);
        if (end < 0) {
            faults.add(cursor.fault("missing } after ${", null));
            cursor.skipTo(cursor.source().length());
            return true;
        }
        if (!braces && end == begin) {
            return false;
        }
        fill(cursor.source().substring(begin, end), text);
        cursor.skipTo(braces ? end + 1 : end);
        return true;
    }

    private int endOfName(int begin) {
        int end = begin;
        while (end < cursor.source().length() && ScriptVariables.isOfName(cursor.source(), end, begin)) {
            end++;
        }
        return end;
    }

    private void fill(String name, StringBuilder text) {
        Optional<String> value = variables.value(name);
        if (value.isPresent()) {
            text.append(value.get());
            unsafeToReparse |= !isPlain(value.get());
        } else if (ScriptVariables.isName(name)) {
            open.add(new OpenVariable(name, text.length(), new Position(cursor.line(), cursor.column())));
            text.append(OpenVariable.placeholder(name));
        } else {
            faults.add(ScriptVariables.unknown(name, new Position(cursor.line(), cursor.column())));
        }
    }
}
