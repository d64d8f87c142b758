package dev.quorate;

import static dev.quorate.testing.ProgramTexts.FILLED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.ProgramTexts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Binds the command lines within all texts of the program: hints, findings, advice, runbooks and help. A line in quotes is taken
 * whole, any other up to its first word of prose. What the program fills in counts as one word, of which the value is not known.
 */
class AdvisedLinesTest {

    private static final String VALUE = "[^ ,;')]*[^ ,;').:]";
    private static final String NOT_PROSE = "(?=[^ ,;')]*(?:[" + FILLED + "0-9=/]|[A-Z](?![a-z])))" + VALUE;
    private static final String FLAG = "--?[a-z][a-z-]*";

    /** Names of commands that are also words of English or of the shell: "use --all", "ended with status 1". */
    private static final Pattern PROSE = Pattern.compile("use (--|https:).*|(status|top) [1" + FILLED + "]+|set -\\w+");

    /** A text may name a command or a flag without what it needs, and the values that are filled in are not known. */
    private static final Pattern INCOMPLETE = Pattern.compile("invalid value .*|.* needs (a value|[<\\[].*)");

    private static Binder binder;
    private static Pattern bare;
    private static Pattern quoted;

    /** The texts that have command lines. Finding those takes most of the time. */
    private static List<ProgramTexts.Text> texts;

    @BeforeAll
    static void readTheCommandsAndTexts(@TempDir Path home) throws IOException {
        binder = new Binder(Catalogs.real(home));
        List<String> names = binder.catalog().commands().stream()
                .flatMap(command -> Stream.concat(Stream.of(command.words()), command.aliases().stream()))
                .filter(name -> name.matches("[a-z -]+"))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        String groups =
                names.stream().map(name -> name.split(" ")[0]).distinct().collect(Collectors.joining("|"));
        bare = Pattern.compile(
                "(?=(?:^ *|[:;,|] |\\(|\\b(?:run|then|with|or|by|see|quorate) )((?:%s)(?![\\w-])(?: (?:%s(?:=%s)?|%s|(?!(?:and|or|with) )[a-z][\\w.-]*(?= --)))*))"
                        .formatted(String.join("|", names), FLAG, VALUE, NOT_PROSE));
        quoted = Pattern.compile("(?<!\\w)'(?:quorate )?((?:%s)(?: [^']*)?)'".formatted(groups));
        texts = ProgramTexts.all().stream()
                .filter(text -> lines(text.line()).findAny().isPresent())
                .toList();
    }

    @Test
    void haveOnlyCommandsFlagsAndArgumentsThatExist() {
        assertThat(texts.stream().flatMap(text -> lines(text.line())).distinct())
                .hasSizeGreaterThan(500);
        assertThat(texts.stream()
                        .flatMap(text -> faults(text.line()).map(fault -> text.file() + ": " + fault))
                        .distinct())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host facts § says why",
                "its disk is full: run host facts cp2",
                "run 'cluster repair §' again",
                "fix it, then cluster up --without §",
                "snapshot list; member replace § --hots ADDRESS",
            })
    void thatCannotRunAreFound(String hint) {
        assertThat(faults(hint)).isNotEmpty();
    }

    /** A text that only mentions a command may leave out its arguments. One that says to run it may not. */
    @Test
    void thatAreToBeRunHaveAllTheyNeed() {
        assertThat(texts.stream()
                        .flatMap(text -> incomplete(text.line()).map(fault -> text.file() + ": " + fault))
                        .distinct())
                .isEmpty();
        assertThat(incomplete("to use the current revision, run compaction")).isNotEmpty();
        assertThat(incomplete("run 'member replace'; then check the status")).isNotEmpty();
    }

    private static Stream<String> incomplete(String text) {
        return lines(text)
                .filter(line -> Pattern.compile("\\b[Rr]un:? '?" + Pattern.quote(line) + "'?($|[;.)]|, then| to )")
                        .matcher(text)
                        .find())
                .filter(line -> !line.contains(FILLED))
                .flatMap(line -> missing(line).map(fault -> line + ": " + fault).stream());
    }

    private static Optional<String> missing(String line) {
        try {
            ParsedCommand bound = binder.bind(SourceText.ofArguments(List.of(line.split(" +"))));
            bound.command().scriptCheck().check(new FakeInvocation(bound, OutputFormat.SIMPLE));
            return Optional.empty();
        } catch (BindException | OperatorException e) {
            return Optional.of(e.getMessage()).filter(fault -> fault.matches(".* (needs|requires) .*"));
        }
    }

    private static Stream<String> lines(String text) {
        return Stream.of(bare, quoted)
                .flatMap(pattern -> pattern.matcher(text).results())
                .map(found -> found.group(1))
                .filter(line -> !PROSE.matcher(line).matches());
    }

    private static Stream<String> faults(String text) {
        return lines(text).flatMap(line -> fault(line).stream());
    }

    private static Optional<String> fault(String line) {
        try {
            binder.bind(SourceText.ofArguments(List.of(line.replaceAll("(?<=[a-z])" + FILLED, "")
                    .replace(FILLED, "1")
                    .split(" +"))));
            return Optional.empty();
        } catch (BindException e) {
            return Optional.of(e.getMessage())
                    .filter(fault -> !INCOMPLETE.matcher(fault).matches())
                    .map(fault -> line + ": " + fault);
        }
    }
}
