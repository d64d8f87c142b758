package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.ShellCommand;
import java.time.Duration;
import java.util.List;

/**
 * A command typed by an operator: a single word is a command line for the host's shell, several words are a program and its
 * arguments.
 */
record HostCommandLine(List<String> words) {

    private static final Duration MAX_DURATION = Duration.ofHours(24);

    HostCommandLine {
        words = List.copyOf(words);
    }

    boolean onlyInspects() {
        return HostQuery.only(words);
    }

    ShellCommand command() {
        List<String> whole = words.size() == 1 ? List.of("sh", "-c", words.getFirst()) : words;
        Object[] arguments = whole.subList(1, whole.size()).toArray();
        ShellCommand command = onlyInspects()
                ? ShellCommand.reads(whole.getFirst(), arguments)
                : ShellCommand.changes(whole.getFirst(), arguments);
        return command.within(MAX_DURATION).called(toString());
    }

    @Override
    public String toString() {
        return words.size() == 1
                ? words.getFirst()
                : ShellCommand.reads(
                                words.getFirst(), words.subList(1, words.size()).toArray())
                        .line();
    }
}
