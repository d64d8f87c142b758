package dev.quorate.console.script;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.finding.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the errors of a script and of the files it includes. */
final class ScriptFaults {

    private static final int MAX_SHOWN = 100;

    private final Map<String, List<Finding>> byFile = new LinkedHashMap<>();
    private final Map<String, Set<Integer>> unreadable = new LinkedHashMap<>();

    /** Adds errors that make a line unreadable. Further errors of that line would only be their consequences. */
    void addUnreadable(String file, List<Finding> found) {
        byFile.computeIfAbsent(file, _ -> new ArrayList<>()).addAll(found);
        Set<Integer> lines = unreadable.computeIfAbsent(file, _ -> new HashSet<>());
        found.forEach(fault -> lines.add(fault.position().line()));
    }

    void add(String file, Finding fault) {
        if (!makeUnreadable(file, fault.position().line())) {
            byFile.computeIfAbsent(file, _ -> new ArrayList<>()).add(fault);
        }
    }

    /** Whether line {@code number} of {@code file} has errors that make it unreadable. */
    boolean makeUnreadable(String file, int number) {
        return unreadable.getOrDefault(file, Set.of()).contains(number);
    }

    /** @throws OperatorException if there are any, after listing them on {@code error} */
    void refuse(String script, Streams.Talk error) {
        List<String> lines = new ArrayList<>();
        int count = 0;
        for (Map.Entry<String, List<Finding>> entry : byFile.entrySet()) {
            count += entry.getValue().size();
            entry.getValue().stream()
                    .sorted(Comparator.comparing(Finding::position))
                    .limit(MAX_SHOWN - lines.size())
                    .map(fault -> line(entry.getKey(), fault))
                    .forEach(lines::add);
        }
        if (count == 0) {
            return;
        }
        lines.forEach(error::line);
        if (count > lines.size()) {
            error.line("... and " + (count - lines.size()) + " more");
        }
        String shown = count == 1 ? "an error" : count + " errors";
        throw OperatorException.of(ExitCode.BAD_ARGUMENTS, script + " has " + shown + "; nothing was run");
    }

    private static String line(String file, Finding fault) {
        String hint = fault.remedy().isEmpty() ? "" : " (" + fault.remedy() + ")";
        return file + ":" + fault.position() + ": " + fault.message() + hint;
    }
}
