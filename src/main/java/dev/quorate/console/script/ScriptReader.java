package dev.quorate.console.script;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.ScriptFlags;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.output.RawText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Reads scripts. The whole text is read and checked, and all its errors are reported, before any line of it runs. */
public record ScriptReader(CommandChecker lines) {

    /** @throws OperatorException if the file cannot be read or has errors, which are listed on {@code error} */
    public Script readFile(Path file, ScriptVariables variables, Streams.Talk error) {
        return read(file.toString(), text(file), List.of(file), variables, error);
    }

    /** Like {@link #readFile}, for everything that {@code in} contains. */
    public Script readStandardInput(InputStream in, ScriptVariables variables, Streams.Talk error) {
        try {
            return read("stdin", ScriptBytes.of("stdin", in), variables, error);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read standard input: " + e.getMessage());
        }
    }

    /** Like {@link #readFile}, for the bytes of a text. */
    public Script read(String name, byte[] bytes, ScriptVariables variables, Streams.Talk error) {
        return read(name, text(name, bytes), variables, error);
    }

    /** Like {@link #readFile}, for a text. */
    public Script read(String name, String text, ScriptVariables variables, Streams.Talk error) {
        return read(name, text, List.of(), variables, error);
    }

    /** Like {@link #readFile}, for statements that are typed at the prompt, where the variables {@code set} have values. */
    Script readTyped(String text, Set<String> set, ScriptVariables variables, Streams.Talk error) {
        Scope scope = Scope.first();
        set.forEach(name -> scope.set(name, Scope.UNKNOWN));
        ScriptFaults faults = new ScriptFaults();
        Script script = new Reading(variables, faults, new ScriptLimits()).read("input", text, List.of());
        new ScriptChecker(lines, faults).check(script, scope);
        faults.refuse(script.name(), error);
        return script;
    }

    private Script read(String name, String text, List<Path> files, ScriptVariables variables, Streams.Talk error) {
        ScriptFaults faults = new ScriptFaults();
        Script script = new Reading(variables, faults, new ScriptLimits()).read(name, text, files);
        new ScriptChecker(lines, faults).check(script, Scope.first());
        faults.refuse(name, error);
        return script;
    }

    /**
     * The part of {@code script} that begins at line {@code number}, with what it needs of the part before.
     *
     * @throws OperatorException if it cannot begin there, or needs variables that are not set
     */
    Script startingFrom(int number, Script script, Streams.Talk error) {
        Script rest = new LaterStart(lines, number).of(script);
        ScriptFaults faults = new ScriptFaults();
        new ScriptChecker(lines, faults).check(rest, Scope.first());
        faults.refuse(script.name(), error);
        return rest;
    }

    ScriptOutline outline(Script script) {
        return new ScriptOutline(lines, script);
    }

    /** @throws OperatorException if {@code file} cannot be read, or is not text */
    public static String text(Path file) {
        return text(file.toString(), ScriptBytes.of(file));
    }

    private static String text(String name, byte[] bytes) {
        byte[] utf8 = TextFile.asUtf8(bytes);
        refuseNul(name, utf8);
        String text = RawText.of(utf8);
        if (text.indexOf('\n') < 0 && text.strip().indexOf('\r') >= 0) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the lines of script " + name + " end with carriage returns alone",
                    "save the script with Unix or Windows line endings");
        }
        return text;
    }

    private static void refuseNul(String name, byte[] bytes) {
        for (byte one : bytes) {
            if (one == 0) {
                throw OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "script " + name + " contains NUL bytes, so it is not UTF-8 text",
                        "save the script as UTF-8; write a NUL byte as $'\\x00'");
            }
        }
    }

    /** Reads one script with the files it includes. */
    private record Reading(ScriptVariables variables, ScriptFaults faults, ScriptLimits limits) {

        /** @param files the file {@code text} is from, after those that include it */
        Script read(String name, String text, List<Path> files) {
            limits.beforeLexing(name, text);
            Lexed lexed = lex(name, text);
            limits.afterLexing(name, lexed.lines().size());
            faults.addUnreadable(name, lexed.faults());
            StatementParser parser = new StatementParser(
                    lexed.lines(),
                    variables.given(),
                    file -> include(name + ":" + file.line(), file, files),
                    fault -> faults.add(name, fault),
                    new StatementParser.Nesting(name, limits));
            return new Script(name, parser.parse(), RecordedCluster.in(text, lexed.lines()));
        }

        private Lexed lex(String name, String text) {
            try {
                return Lexer.lex(text, variables);
            } catch (OperatorException e) {
                throw e.at(name);
            }
        }

        /** Reads the file called {@code word}, which is relative to the directory of the script that includes it. */
        private Script include(String place, Word word, List<Path> files) throws BindException {
            if (word.isOpen()) {
                throw new BindException(
                        word, "the name of an included file must be known before the script runs", "use run FILE");
            }
            limits.include(place);
            limits.enter(place);
            try {
                Path named = Path.of(word.text());
                Path file = files.isEmpty() ? named : files.getLast().resolveSibling(named);
                RunningScripts.refuseAgain(file, files);
                List<Path> more = new ArrayList<>(files);
                more.add(file);
                return read(file.toString(), text(file), more);
            } catch (OperatorException | java.nio.file.InvalidPathException e) {
                if (limits.exceeded()) {
                    throw e;
                }
                throw new BindException(word, String.valueOf(e.getMessage()), null);
            } finally {
                limits.leave();
            }
        }
    }

    /**
     * Leaves out the beginning of a script that has been checked: {@code run FILE --from LINE}. Of the statements before that
     * line, only those remain that the others may need and that change no cluster: {@code let}, {@code on-error}, and commands
     * for the session, such as {@code use}.
     *
     * @param number the line to start with
     */
    private record LaterStart(CommandChecker lines, int number) {

        /** @throws OperatorException if no statement outside a block begins at the line, or the state there is unknown */
        Script of(Script script) {
            Statement first = script.statements().stream()
                    .filter(statement -> statement.source().number() >= number)
                    .findFirst()
                    .orElseThrow(() -> refused(script, "no statement starts at or after that line"));
            if (first.source().number() != number) {
                int before = script.statements().stream()
                        .mapToInt(statement -> statement.source().number())
                        .filter(line -> line < number)
                        .max()
                        .orElse(first.source().number());
                throw refused(
                        script,
                        "no top-level statement starts at that line; the nearest ones start at lines " + before
                                + " and " + first.source().number());
            }
            int index = script.statements().indexOf(first);
            List<Statement> rest =
                    script.statements().subList(index, script.statements().size());
            Script before = script.with(script.statements().subList(0, index));
            List<Statement> statements =
                    new ArrayList<>(new SkippedLines(lines, refusal(script)).neededBy(rest, before));
            statements.addAll(rest);
            return script.with(statements);
        }

        private OperatorException refused(Script script, String why) {
            return OperatorException.of(ExitCode.BAD_ARGUMENTS, refusal(script) + why);
        }

        private String refusal(Script script) {
            return script.name() + " cannot start from line " + number + ": ";
        }
    }

    /** Lists the commands of a script, in all its branches and included files, with the worst that each can do. */
    record ScriptOutline(CommandChecker lines, Script script) {

        /** Such as {@code steps:4: del (destroys)}. Arguments are left out, because they may be secret. */
        Stream<String> commands() {
            return of(script.statements());
        }

        private Stream<String> of(List<Statement> block) {
            return block.stream().flatMap(this::of);
        }

        private Stream<String> of(Statement statement) {
            return switch (statement) {
                case Statement.Command(SourceText line) -> of(line);
                case Statement.Let let when let.value() instanceof Statement.Value.Answer(SourceText line) -> of(line);
                case Statement.OnError handler
                when handler.reaction() instanceof Statement.Reaction.Run(SourceText line) -> of(line);
                case Statement.Let _, Statement.OnError _ -> Stream.empty();
                case Statement.If branch -> Stream.concat(of(branch.then()), of(branch.otherwise()));
                case Statement.For loop -> of(loop.body());
                case Statement.Include include -> new ScriptOutline(lines, include.script()).commands();
            };
        }

        private Stream<String> of(SourceText line) {
            try {
                ParsedCommand bound = lines.check(line);
                String shell = line.forShell().isEmpty() ? "" : ", and runs a shell command";
                return Stream.of("%s: %s (%s%s)"
                        .formatted(script.place(line), bound.command().words(), effect(bound), shell));
            } catch (BindException e) {
                throw e.asFailure();
            }
        }

        private static String effect(ParsedCommand parsed) {
            if (parsed.command().changesSession()) {
                return "changes the session";
            }
            if (parsed.command().flags().contains(ScriptFlags.FROM)) {
                return "runs another script";
            }
            Effect effect = parsed.source().open().isEmpty()
                    ? parsed.command().effectOf().apply(parsed)
                    : parsed.command().effect();
            return effect.name().toLowerCase(Locale.ROOT);
        }
    }
}
