package dev.quorate.console.line;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.SettingValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.shell.core.command.CommandArgument;
import org.springframework.shell.core.command.CommandOption;
import org.springframework.shell.core.command.ParsedInput;

/**
 * A line whose command, flags and arguments are known and whose values are parsed. Values that depend on variables of a
 * script are missing until the line runs; asking for one throws {@link OpenValueException}.
 *
 * @param source what was typed
 * @param command what it runs
 * @param flags values of the flags on the line
 * @param flagWords the words that each flag was given, before references to secrets are resolved
 * @param arguments values of all arguments of the command
 * @param settings the session settings that its global options change
 * @param positionals the words of all arguments
 * @param wordsAfterDashes those after {@code --}
 * @param pipeline what happens to its output
 * @param remark a note for the operator, such as the current spelling of an old command
 */
public record ParsedCommand(
        SourceText source,
        CommandSpec command,
        Map<Flag<?>, Object> flags,
        Map<Flag<?>, List<String>> flagWords,
        Map<Argument<?>, Object> arguments,
        SettingValues settings,
        List<Word> positionals,
        List<String> wordsAfterDashes,
        Pipeline pipeline,
        Optional<String> remark)
        implements Values, PositionalWords {

    public ParsedCommand {
        flags = Collections.unmodifiableMap(flags);
        flagWords = Collections.unmodifiableMap(flagWords);
        arguments = Collections.unmodifiableMap(arguments);
        positionals = List.copyOf(positionals);
        wordsAfterDashes = List.copyOf(wordsAfterDashes);
    }

    /** The value of {@code flag}: from the line, otherwise the default. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> T get(Flag<T> flag) {
        Object value = flags.get(flag);
        if (value != null) {
            return (T) OpenValueException.requireKnown(value);
        }
        try {
            return flag.parse(List.of());
        } catch (BadValueException e) {
            throw new IllegalStateException("the default of " + flag + " is not a value of it", e);
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> T get(Argument<T> argument) {
        Object value = arguments.get(argument);
        if (value == null) {
            throw new IllegalArgumentException(command.words() + " declares no argument " + argument);
        }
        return (T) OpenValueException.requireKnown(value);
    }

    @Override
    public boolean given(Flag<?> flag) {
        return flags.containsKey(flag);
    }

    @Override
    public boolean endsWithDashes() {
        return wordsAfterDashes.isEmpty()
                && !source.words().isEmpty()
                && source.words().getLast().text().equals("--");
    }

    /** The command, its options and its arguments as text. A flag that was repeated is an option each time. */
    public ParsedInput parsedInput() {
        List<String> name = List.of(command.words().split(" "));
        List<CommandOption> options = new ArrayList<>();
        flagWords.forEach((flag, words) -> words.forEach(word -> options.add(QuorateCommand.option(flag, word))));
        List<CommandArgument> texts = new ArrayList<>();
        for (Word word : positionals) {
            texts.add(new CommandArgument(texts.size(), null, null, word.text(), String.class, false));
        }
        return new ParsedInput(name.getFirst(), name.subList(1, name.size()), options, texts);
    }

    /** The here-document below the line. */
    public Optional<String> input() {
        if (!source.openInput().isEmpty()) {
            throw new OpenValueException();
        }
        return source.input();
    }

    /** The same line with other values, of the same types. */
    public ParsedCommand with(Map<Flag<?>, Object> otherFlags, Map<Argument<?>, Object> others, SettingValues changed) {
        return new ParsedCommand(
                source,
                command,
                otherFlags,
                flagWords,
                others,
                changed,
                positionals,
                wordsAfterDashes,
                pipeline,
                remark);
    }

    /** The same line with the filters of {@code others} instead of its own. */
    public ParsedCommand filteredBy(Pipeline others) {
        return with(new Pipeline(others.filters(), Optional.empty()), remark);
    }

    ParsedCommand withRemark(String newRemark) {
        return with(pipeline, Optional.of(newRemark));
    }

    private ParsedCommand with(Pipeline after, Optional<String> note) {
        return new ParsedCommand(
                source, command, flags, flagWords, arguments, settings, positionals, wordsAfterDashes, after, note);
    }
}
