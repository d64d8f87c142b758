package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.completion.CompletionSource;
import dev.quorate.console.completion.LineCompletion;
import dev.quorate.console.completion.LineContext;
import dev.quorate.console.completion.LineHints;
import dev.quorate.console.completion.NameSource;
import dev.quorate.console.completion.TypedLine;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.LinePart;
import dev.quorate.console.line.SafeText;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.console.run.DebugLog;
import dev.quorate.console.run.SecretReferences;
import dev.quorate.console.script.CommandChecker;
import dev.quorate.console.script.ScriptReader;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.output.Palette;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Visible;
import dev.quorate.session.audit.SecretRule;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jline.reader.EOFError;
import org.jline.reader.Parser.ParseContext;
import org.springframework.shell.core.command.completion.CompletionProposal;

/**
 * Lines as nobody would type them are lexed, bound, hinted, highlighted and completed, in front of a cluster whose names are
 * meant to do harm. Each name that is completed must be read back as that one word.
 */
public final class LineFuzzer implements Fuzzer {

    private static final List<String> HOSTILE = List.of(
            "a\nhost exec all -- rm",
            "\u001b]0;x\u0007",
            "it's",
            "$(touch x)",
            "`x`",
            ">out",
            "a b",
            "#x",
            "-x",
            "\u202eabc",
            "\\",
            "${x}",
            "a\u0000b",
            RawText.of(new byte[] {'a', (byte) 0xfd}),
            "");

    private static final List<String> PIECES = List.of(
            "'",
            "\"",
            "$'",
            "\\",
            "\\\n",
            "\n",
            "\r\n",
            ";",
            "#",
            " ",
            "  ",
            "\t",
            ">",
            ">>",
            "2>&1",
            "<<",
            "<<END",
            "\nEND\n",
            "<<<",
            "|",
            "||",
            "&",
            "&&",
            "`",
            "$(",
            ")",
            "(",
            "-",
            "--",
            "-=",
            "--=",
            "=",
            "-w",
            "-w=",
            "@",
            "@a,",
            ",",
            "/",
            "${",
            "${x}",
            "${env:HOME}",
            "}",
            "\\x",
            "\\u00",
            "\u0000",
            "\u001b[A",
            "\u007f",
            "\u2038",
            "\ufffd",
            "\ud83d",
            "\ude00",
            "\udcfd",
            "\u202e",
            "\u00e9",
            "\ud83d\ude00",
            "0",
            "-1",
            "9223372036854775808",
            "1h",
            "true",
            "k",
            "*",
            "$x",
            "\nif healthy\n",
            "\nelse if $x == 'y' and not quorum\n",
            "\nelse\n",
            "\nend\n",
            "\nfor x in ",
            "\nlet x = ",
            "\non-error ",
            "\ninclude ",
            "assert revision >= ",
            "wait healthy ");

    private final List<String> words = new ArrayList<>();
    private Path thrown;
    private Fence fence;
    private LineParser parser;
    private Binder binder;
    private SafeText text;
    private LineHints hints;
    private LineCompletion completion;

    @Override
    public String name() {
        return "lines";
    }

    @Override
    public void prepare(Path directory) {
        thrown = directory.resolve("thrown");
        fence = new Fence(new DebugLog(thrown, Clock.systemUTC()));
        parser = new LineParser(fence);
        binder = new Binder(Catalogs.real(directory));
        text = new SafeText(binder.catalog());
        hints = new LineHints(binder);
        List<CompletionSource> sources = new ArrayList<>();
        for (CompletionKind kind : CompletionKind.values()) {
            sources.add(new NameSource(kind, () -> HOSTILE));
        }
        completion = new LineCompletion(binder, sources);
        binder.catalog().commands().forEach(command -> {
            words.add(command.words());
            command.flags().forEach(flag -> words.add("--" + flag.name()));
        });
    }

    @Override
    public void round(FuzzRound round) throws Exception {
        String line = line(round.random());
        round.input(line);
        int cursor = round.random().nextInt(line.length() + 1);

        lexAndBind(line, round);
        highlight(line);
        hints.missing(line.substring(0, cursor));
        complete(line, cursor);
        accept(line);
        assertThat(text.of(line, SecretRule.DEFAULT)).isNotNull();
        read(line, round);
        assertThat(Files.deleteIfExists(thrown))
                .as("the fence caught something")
                .isFalse();
    }

    private String line(Random random) {
        var line = new StringBuilder();
        if (random.nextInt(4) > 0) {
            line.append(words.get(random.nextInt(words.size()))).append(' ');
        }
        for (int left = random.nextInt(12); left > 0; left--) {
            switch (random.nextInt(6)) {
                case 0 -> line.append(words.get(random.nextInt(words.size()))).append(' ');
                case 1 -> line.append((char) random.nextInt(0x10000));
                case 2 -> line.append((char) random.nextInt(0x80));
                default -> line.append(PIECES.get(random.nextInt(PIECES.size())));
            }
        }
        return line.toString();
    }

    private void lexAndBind(String line, FuzzRound round) {
        Lexed lexed = Lexer.lexTyped(line);
        lexed.faults().forEach(fault -> show(fault, round));
        for (SourceText each : lexed.lines()) {
            for (Word word : each.words()) {
                assertThat(word.start()).isBetween(0, word.end());
                assertThat(word.end()).isLessThanOrEqualTo(line.length());
            }
            bind(each, round);
            bind(SourceText.ofArguments(each.texts()), round);
            binder.settings(each.words());
        }
    }

    private void bind(SourceText line, FuzzRound round) {
        try {
            binder.bind(line);
        } catch (BindException e) {
            show(e.fault(), round);
        }
    }

    private static void show(Finding fault, FuzzRound round) {
        assertThat(fault.position().line()).isPositive();
        assertThat(fault.position().column()).isPositive();
        round.shown(Visible.text(fault.message() + " " + fault.remedy()));
    }

    private void highlight(String line) {
        var highlighter = new LineHighlighter(hints, fence, new TerminalStyle(true, Palette.BASIC));

        assertThat(highlighter.highlight(null, line).toString()).isEqualTo(line);
    }

    private void complete(String line, int cursor) {
        parser.parse(line, cursor, ParseContext.COMPLETE);
        TypedLine typed = TypedLine.of(line.substring(0, cursor)).orElse(null);
        // The text after ! is the shell's: it is not unquoted, and the program has no source of proposals for it.
        if (typed == null
                || typed.before().stream().limit(1).anyMatch(word -> word.text().equals("!"))) {
            return;
        }
        String before = line.substring(0, typed.start());
        for (CompletionProposal proposal : completion.apply(new LineContext(typed))) {
            String whole = before + typed.written(proposal.value(), true);
            String expected = RawText.normal(proposal.value());
            SourceText last = Lexer.lex(whole).lines().getLast();
            List<Word> read = last.parts().isEmpty()
                    ? last.words()
                    : last.parts().getLast().words();
            List<Word> complete = typed.part().map(LinePart::words).orElse(typed.before());
            assertThat(read.getLast().text()).isEqualTo(expected);
            assertThat(read.subList(0, read.size() - 1).stream().map(Word::text))
                    .isEqualTo(complete.stream().map(Word::text).toList());
        }
    }

    private void accept(String line) {
        try {
            parser.parse(line, line.length(), ParseContext.ACCEPT_LINE);
        } catch (EOFError e) {
            boolean block = Lexer.lex(line).lines().stream()
                    .anyMatch(one -> one.texts().getFirst().matches("if|for"));
            if (!block) {
                assertThat(Lexer.lex(line).unfinished()).isPresent();
            }
        }
    }

    private void read(String line, FuzzRound round) {
        ScriptVariables variables = new ScriptVariables(Map.of("x", "a b;>'"), Map.of());
        try {
            new ScriptReader(new CommandChecker(binder, () -> false, SecretReferences.in(Map.of())))
                    .read("-c", line, variables, fault -> round.shown(Visible.text(fault)));
        } catch (OperatorException e) {
            round.shown(Visible.text(String.valueOf(e.getMessage())));
        }
    }
}
