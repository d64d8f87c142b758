package dev.quorate;

import dev.quorate.console.run.Streams;
import java.util.List;
import java.util.Map;

/**
 * How the program was started.
 *
 * @param inputIsTerminal whether standard input is a terminal, not a pipe or file
 */
public record ProgramStart(
        List<String> arguments, Map<String, String> environment, Streams streams, boolean inputIsTerminal) {

    public ProgramStart {
        arguments = List.copyOf(arguments);
    }
}
