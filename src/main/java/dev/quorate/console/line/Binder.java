package dev.quorate.console.line;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.TypedWords;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.shell.core.command.CommandParser;
import org.springframework.shell.core.command.ParsedInput;

/**
 * Binds the words of a line to a command and its values. Unknown, missing and surplus words and invalid values are refused
 * before anything runs. A group without a subcommand runs {@code help} for that group, and {@code --help} runs it for the
 * command it is given with.
 */
public record Binder(CommandCatalog catalog) implements CommandParser {

    /**
     * Splits {@code input} into words and binds them. Whoever has the words already, or needs the typed values, calls {@link #bind}.
     *
     * @throws OperatorException if it is not one valid command
     */
    @Override
    public ParsedInput parse(String input) {
        List<SourceText> lines = Lexer.lex(input).lines();
        if (lines.size() != 1) {
            throw OperatorException.of(ExitCode.BAD_ARGUMENTS, "expected one command, but found " + lines.size());
        }
        return bindOrFail(lines.getFirst()).parsedInput();
    }

    /** @throws BindException with the invalid word */
    public ParsedCommand bind(SourceText line) throws BindException {
        BindFaults.refuseIfMeantForShell(line, catalog.root());
        Optional<LegacySpellings.Rewritten> old = LegacySpellings.rewrite(line, catalog);
        ParsedCommand bound = old.isPresent()
                ? bindAsSpelled(old.get().line()).withRemark(old.get().remark())
                : bindAsSpelled(line);
        if (line.background()
                && (bound.command().foregroundOnly() || bound.command().changesSession())) {
            throw new BindException(
                    line.words().getFirst(), bound.command().words() + " cannot run in the background", "omit the &");
        }
        return bound;
    }

    /** Like {@link #bind}, for a line whose result a person reads. Flags of {@code get}, or a format, leave {@code ls} as it is. */
    public ParsedCommand bindAtTerminal(SourceText line) throws BindException {
        ParsedCommand standard = bind(line);
        Optional<SourceText> other = LegacySpellings.atTerminal(line);
        if (other.isEmpty() || standard.settings().find(SettingName.WRITE_OUT).isPresent()) {
            return standard;
        }
        try {
            return standard.command().words().equals("help") ? standard : bindAsSpelled(other.get());
        } catch (BindException _) {
            return standard;
        }
    }

    /** The options the program was started with, or empty if {@code line} contains more than options. */
    public Optional<ParsedCommand> bindStart(SourceText line) throws BindException {
        Scan scan = new Scan(catalog.root(), StartOptions.SPEC.flags(), UnknownWords.REFUSED);
        try {
            scan.all(line.words());
        } catch (BindException e) {
            return Optional.empty();
        }
        if (scan.node() != catalog.root() || asksForHelp(scan)) {
            return Optional.empty();
        }
        if (scan.awaiting().isPresent()) {
            throw BindFaults.missingValue(scan.awaiting().get());
        }
        return Optional.of(bind(line, StartOptions.SPEC, scan));
    }

    /**
     * Binds a line that is part of another line, by the same rules.
     *
     * @throws OperatorException if it is not a valid line for one of {@code commands}
     */
    public static ParsedCommand within(List<CommandSpec> commands, List<String> words) {
        return new Binder(new CommandCatalog(commands)).bindOrFail(SourceText.ofArguments(words));
    }

    /** Like {@link #bind}, for a line inside a command, whose fault is the failure of that command. */
    public ParsedCommand bindOrFail(SourceText line) {
        try {
            return bind(line);
        } catch (BindException e) {
            throw e.asFailure();
        }
    }

    private ParsedCommand bindAsSpelled(SourceText line) throws BindException {
        Scan scan = new Scan(catalog.root()).all(line.words());
        Optional<CommandSpec> help = catalog.find("help");
        if (help.isPresent() && asksForHelp(scan)) {
            return help(line, help.get(), scan);
        }
        if (scan.awaiting().isPresent()) {
            throw BindFaults.missingValue(scan.awaiting().get());
        }
        Optional<CommandSpec> command = scan.node().command();
        if (command.isPresent()) {
            return bind(line, command.get(), scan);
        }
        if (help.isEmpty() || scan.node() == catalog.root()) {
            throw BindFaults.noCommand(line.words().getFirst());
        }
        givenByFlag(List.of(), scan);
        return help(line, help.get(), scan);
    }

    private static ParsedCommand bind(SourceText line, CommandSpec command, Scan scan) throws BindException {
        Map<Flag<?>, Object> flags = new LinkedHashMap<>();
        Map<Flag<?>, List<String>> flagWords = new LinkedHashMap<>();
        SettingValues settings = SettingValues.NONE;
        for (Map.Entry<Flag<?>, List<Scan.Given>> entry :
                givenByFlag(command.flags(), scan).entrySet()) {
            List<String> words = values(entry.getValue());
            flagWords.put(entry.getKey(), words);
            if (entry.getKey() == GlobalOptions.AT && !command.answeredByMembers()) {
                throw BindFaults.notForMembers(entry.getValue().getLast().word(), command);
            }
            if (entry.getValue().stream().anyMatch(given -> given.holder().isOpen())) {
                flags.put(entry.getKey(), OpenValueException.UNKNOWN);
                continue;
            }
            flags.put(
                    entry.getKey(),
                    value(entry.getKey(), words, entry.getValue().getLast()));
            settings = GlobalOptions.add(settings, entry.getKey(), words);
        }
        if (line.input().isPresent() && !command.readsInput()) {
            throw BindFaults.readsNoInput(line.words().getFirst(), command);
        }
        Map<Argument<?>, Object> arguments =
                arguments(command, scan.positionals(), line.words().getLast());
        ParsedCommand parsed = new ParsedCommand(
                line,
                command,
                flags,
                flagWords,
                arguments,
                withNamedCluster(settings, command, scan.positionals()),
                scan.positionals(),
                scan.wordsAfterDashes(),
                pipeline(line),
                Optional.empty());
        checkOperators(parsed);
        checkVariables(parsed);
        return parsed;
    }

    /** {@code status prod} is {@code status --context prod}. */
    private static SettingValues withNamedCluster(SettingValues settings, CommandSpec command, List<Word> words)
            throws BindException {
        if (words.isEmpty() || words.getFirst().isOpen() || !command.arguments().contains(ConsoleFlags.CLUSTER)) {
            return settings;
        }
        Word name = words.getFirst();
        String byFlag = settings.find(SettingName.CONTEXT).orElse(name.text());
        if (!byFlag.equals(name.text())) {
            throw new BindException(
                    name, "two clusters are specified: " + name.text() + " and " + byFlag, "omit one of them");
        }
        return settings.with(SettingName.CONTEXT, name.text());
    }

    /** Refuses an operator inside an argument, and filters if the command changes something. What depends on variables is checked when the line runs. */
    private static void checkOperators(ParsedCommand parsed) throws BindException {
        ShellOperators.refuseInWord(parsed);
        Optional<LinePart> filter = parsed.source().parts().stream()
                .filter(part -> part.kind() == LinePart.Kind.FILTER)
                .findFirst();
        try {
            if (filter.isPresent() && parsed.command().effectOf().apply(parsed) != Effect.READS) {
                throw BindFaults.notForFilters(filter.get(), parsed.command());
            }
        } catch (OpenValueException _) {
            return;
        } catch (OperatorException e) {
            throw BindException.of(e, parsed.source().words().getFirst());
        }
    }

    /** Refuses values that could add a flag, a key or a command to a text that is parsed again. */
    private static void checkVariables(ParsedCommand parsed) throws BindException {
        if (!parsed.source().unsafeToReparse()) {
            return;
        }
        try {
            if (parsed.command().reparses().test(parsed)) {
                throw BindFaults.reshapingValue(parsed.source().words().getFirst(), parsed.command());
            }
        } catch (OpenValueException _) {
            return;
        }
    }

    private static Pipeline pipeline(SourceText line) throws BindException {
        boolean open =
                line.parts().stream().flatMap(part -> part.words().stream()).anyMatch(Word::isOpen);
        return open ? Pipeline.NONE : Pipeline.of(line.parts());
    }

    private static boolean asksForHelp(Scan scan) {
        return scan.given().stream()
                .anyMatch(given ->
                        given.flag() == GlobalOptions.HELP && given.value().equals("true"));
    }

    private ParsedCommand help(SourceText line, CommandSpec help, Scan scan) throws BindException {
        List<String> words = scan.node() == catalog.root()
                ? List.of()
                : List.of(scan.node().path().split(" "));
        Argument<?> topic = help.arguments().getFirst();
        return new ParsedCommand(
                line,
                help,
                Map.of(),
                Map.of(),
                Map.of(topic, words),
                SettingValues.NONE,
                List.of(),
                List.of(),
                Pipeline.of(line.parts()),
                Optional.empty());
    }

    private static Map<Flag<?>, List<Scan.Given>> givenByFlag(List<Flag<?>> own, Scan scan) throws BindException {
        Map<Flag<?>, List<Scan.Given>> given = new LinkedHashMap<>();
        for (Scan.Given one : scan.given()) {
            Flag<?> meant =
                    Scan.meant(own, one).orElseThrow(() -> BindFaults.unknownFlag(scan.node(), one.word(), one.name()));
            given.computeIfAbsent(meant, flag -> new ArrayList<>()).add(one);
        }
        return given;
    }

    private static List<String> values(List<Scan.Given> given) {
        List<String> words = new ArrayList<>();
        for (Scan.Given one : given) {
            words.add(
                    one.holder().text().equals(one.value())
                            ? one.holder().as(one.flag().type())
                            : one.value());
        }
        return words;
    }

    private static Object value(Flag<?> flag, List<String> words, Scan.Given last) throws BindException {
        boolean setting = GlobalOptions.setting(flag).isPresent();
        if (setting && last.value().isEmpty() && flag.type().equals(ValueTypes.FILE)) {
            throw BindFaults.badFlagValue(last, "the file name is empty");
        }
        try {
            return flag.parse(words);
        } catch (BadValueException e) {
            throw BindFaults.badFlagValue(last, e.getMessage());
        }
    }

    private static Map<Argument<?>, Object> arguments(CommandSpec command, List<Word> words, Word last)
            throws BindException {
        Map<Argument<?>, Object> values = new LinkedHashMap<>();
        int next = 0;
        for (Argument<?> argument : command.arguments()) {
            int end = next + argument.takes(words.size() - next);
            if (end - next < argument.min()) {
                throw BindFaults.missingArgument(last, command, argument);
            }
            List<Word> own = words.subList(next, end);
            values.put(argument, value(command, argument, own, typeOf(argument, command, words), last));
            next = end;
        }
        if (next < words.size()) {
            throw BindFaults.surplusArgument(words, next, command);
        }
        return values;
    }

    /** After the name of a setting, as in {@code set cacert ~/ca.pem}, a word is read like the value of that setting's flag. */
    private static ValueType<?> typeOf(Argument<?> argument, CommandSpec command, List<Word> words) {
        boolean afterSetting = command.arguments().indexOf(argument) == 1
                && command.arguments().getFirst().type().completes() == CompletionKind.SETTING;
        Optional<SettingName> setting =
                afterSetting ? SettingName.of(words.getFirst().text()) : Optional.empty();
        return setting.isPresent() ? setting.get().type() : argument.type();
    }

    private static Object value(
            CommandSpec command, Argument<?> argument, List<Word> words, ValueType<?> type, Word last)
            throws BindException {
        if (words.stream().anyMatch(Word::isOpen)) {
            return OpenValueException.UNKNOWN;
        }
        List<String> texts = words.stream().map(word -> word.as(type)).toList();
        try {
            return argument.parse(texts);
        } catch (BadValueException e) {
            throw BindFaults.badArgument(words.isEmpty() ? last : words.getLast(), command, argument, e.getMessage());
        }
    }

    /** The command's own flags on {@code parsed}, each with the words that it was given. */
    public Map<Flag<?>, List<String>> flagWords(ParsedCommand parsed) {
        try {
            Map<Flag<?>, List<String>> words = new LinkedHashMap<>();
            givenByFlag(
                            parsed.command().flags(),
                            new Scan(catalog.root()).all(parsed.source().words()))
                    .forEach((flag, given) -> words.put(flag, values(given)));
            words.keySet().retainAll(parsed.command().flags());
            return words;
        } catch (BindException e) {
            throw e.asFailure();
        }
    }

    /** The node of the command tree that {@code words} name. Abbreviations are allowed, as in any line. */
    public CommandNode place(List<String> words) {
        try {
            Scan scan =
                    new Scan(catalog.root()).all(SourceText.ofArguments(words).words());
            if (!scan.positionals().isEmpty()) {
                throw BindFaults.unknownCommand(scan.node(), scan.positionals().getFirst());
            }
            return scan.node();
        } catch (BindException e) {
            throw e.asFailure();
        }
    }

    /**
     * The session settings that the global options in {@code words}, the beginning of a line, make; none if the words are
     * invalid.
     */
    public SettingValues settings(List<Word> words) {
        try {
            Scan scan = new Scan(catalog.root()).all(words);
            List<Flag<?>> own = scan.node().command().map(CommandSpec::flags).orElse(List.of());
            SettingValues settings = SettingValues.NONE;
            for (Map.Entry<Flag<?>, List<Scan.Given>> entry :
                    givenByFlag(own, scan).entrySet()) {
                settings = GlobalOptions.add(settings, entry.getKey(), values(entry.getValue()));
            }
            return settings;
        } catch (BindException e) {
            return SettingValues.NONE;
        }
    }

    /**
     * What may follow {@code before}, the words to the left of the cursor, without the word being typed.
     *
     * @param typed the part of that word to the left of the cursor
     */
    public Expectation expect(List<Word> before, String typed) {
        try {
            Scan scan = new Scan(catalog.root()).all(before);
            return scan.inInnerLine() ? expect(scan.innerLine(), typed) : Expectation.of(scan, typed);
        } catch (BindException e) {
            return Expectation.nothing();
        }
    }

    /** The arguments and own flags in {@code before}, the beginning of a line; none if the words are invalid. */
    public TypedWords typed(List<Word> before) {
        try {
            Scan scan = new Scan(catalog.root()).all(before);
            return scan.inInnerLine() ? typed(scan.innerLine()) : scan.typed();
        } catch (BindException e) {
            return TypedWords.NONE;
        }
    }
}
