package dev.quorate.console.script;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.ScriptSyntax;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.Word;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.output.RawText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads scripts. The whole text is read and checked, and all its errors are reported, before any line of it runs. */
public final class ScriptReader {

    private final CommandChecker lines;
    private final ScriptSyntax syntax;

    public ScriptReader(CommandChecker lines) {
        this(lines, ScriptSyntax.CURRENT);
    }

    private ScriptReader(CommandChecker lines, ScriptSyntax syntax) {
        this.lines = lines;
        this.syntax = syntax;
    }

    /** A reader for scripts in {@code other}. */
    public ScriptReader in(ScriptSyntax other) {
        return new ScriptReader(lines, other);
    }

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
        Script script = new Reading(syntax, variables, faults, new ScriptLimits()).read("input", text, List.of());
        new ScriptChecker(lines, faults).check(script, scope);
        faults.refuse(script.name(), error);
        return script;
    }

    private Script read(String name, String text, List<Path> files, ScriptVariables variables, Streams.Talk error) {
        ScriptFaults faults = new ScriptFaults();
        Script script = new Reading(syntax, variables, faults, new ScriptLimits()).read(name, text, files);
        new ScriptChecker(lines, faults).check(script, Scope.first());
        faults.refuse(name, error);
        faults.showWarnings(error);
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

    private static String text(Path file) {
        return text(file.toString(), ScriptBytes.of(file));
    }

    private static String text(String name, byte[] bytes) {
        byte[] utf8 = TextFile.asUtf8(bytes);
        refuseNul(name, utf8);
        return TextFile.withLineFeeds(RawText.of(utf8));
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
    private record Reading(ScriptSyntax syntax, ScriptVariables variables, ScriptFaults faults, ScriptLimits limits) {

        /** @param files the file {@code text} is from, after those that include it */
        Script read(String name, String text, List<Path> files) {
            limits.beforeLexing(name, text);
            Lexed lexed = lex(name, text);
            limits.afterLexing(name, lexed.lines().size());
            faults.addUnreadable(name, lexed.faults());
            if (syntax == ScriptSyntax.FIRST) {
                return new Script(
                        name,
                        lexed.lines().stream()
                                .<Statement>map(Statement.Command::new)
                                .toList(),
                        RecordedCluster.in(text));
            }
            StatementParser parser = new StatementParser(
                    lexed.lines(),
                    variables.given(),
                    file -> include(name + ":" + file.line(), file, files),
                    fault -> faults.add(name, fault),
                    new StatementParser.Nesting(name, limits));
            return new Script(name, parser.parse(), RecordedCluster.in(text));
        }

        private Lexed lex(String name, String text) {
            try {
                return syntax.lex(text, variables);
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
}
