package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.quorate.Catalogs;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.SourceText;
import dev.quorate.kernel.command.CommandSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands, flags, files and classes that the manual names exist. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManualTest {

    private Binder binder;

    @BeforeAll
    void readTheCommands(@TempDir Path home) {
        binder = new Binder(Catalogs.real(home));
    }

    static List<ManualPage> pages() {
        return ManualPage.all();
    }

    @Test
    void readmeIsShortAndLinksToAnIndexOfEveryPage() {
        ManualPage readme = ManualPage.of(Path.of("README.md"));
        ManualPage index = ManualPage.of(Path.of("docs/README.md"));

        assertThat(readme.text().lines().count()).isLessThanOrEqualTo(100);
        assertThat(readme.links()).contains(index.toString());
        assertThat(pages().stream()
                        .filter(page -> !page.equals(readme) && !page.equals(index))
                        .map(ManualPage::toString))
                .isNotEmpty()
                .isSubsetOf(index.links()
                        .map(link ->
                                index.file().resolveSibling(link).normalize().toString())
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("pages")
    void linksResolve(ManualPage page) {
        assertThat(page.links()).allSatisfy(link -> {
            String[] parts = link.split("#", 2);
            Path target = parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]);
            assertThat(target).exists();
            if (parts.length == 2) {
                assertThat(ManualPage.of(target).anchors()).contains(parts[1]);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("pages")
    void namedScriptsExist(ManualPage page) {
        assertThat(ManualPage.found("(?<![\\w/])(scripts/[\\w/-]+)", page.text()))
                .allSatisfy(script -> assertThat(Path.of(script)).exists());
    }

    @ParameterizedTest
    @MethodSource("pages")
    void examplesAreValidLines(ManualPage page) {
        Stream<String> typed = page.blocks("text").flatMap(block -> ManualPage.found("› (.+)", block));
        Stream<String> inShell = page.blocks("sh").flatMap(block -> ManualPage.found("(?m)^quorate ([^>\\n]+)", block));
        Stream<String> replayed =
                page.blocks("console").flatMap(block -> ManualPage.found("(?m)^\\$ quorate (.+)", block));

        assertThat(page.blocks("")).as("blocks that do not say what they are").isEmpty();
        assertThat(Stream.of(page.indentedLines(), typed, inShell, replayed).flatMap(lines -> lines))
                .allSatisfy(this::requireValid);
    }

    /** A mention may lack arguments or have placeholders, so it cannot be bound like an example. */
    @ParameterizedTest
    @MethodSource("pages")
    void mentionedCommandsAndTheirFlagsExist(ManualPage page) {
        assertThat(page.spans().map(span -> span.replaceFirst("^quorate ", "").replaceFirst(" \\| .*", "")))
                .allSatisfy(span -> commandOf(span)
                        .ifPresentOrElse(command -> requireFlags(command, span), () -> requireNoSubcommand(span)));
    }

    @Test
    void architectureNamesTheLayersAndExistingClasses() throws IOException {
        ManualPage page = ManualPage.of(Path.of("docs/architecture.md"));
        try (Stream<Path> sources = Files.walk(Path.of("src"));
                Stream<Path> root = Files.list(Path.of("src/main/java/dev/quorate"))) {
            List<String> files =
                    sources.map(file -> file.getFileName().toString()).toList();

            assertThat(page.spans())
                    .containsAll(root.filter(Files::isDirectory)
                            .map(layer -> layer.getFileName().toString())
                            .toList());
            assertThat(page.spans().filter(span -> span.matches("[A-Z][a-z]\\w+")))
                    .isNotEmpty()
                    .filteredOn(name -> !files.contains(name + ".java") && !isOfSpringShell(name))
                    .as("classes that do not exist")
                    .isEmpty();
        }
    }

    private static boolean isOfSpringShell(String name) {
        return Stream.of("", "command/", "command/completion/", "command/exit/")
                .map(directory -> "/org/springframework/shell/core/" + directory + name + ".class")
                .anyMatch(file -> ManualTest.class.getResource(file) != null);
    }

    @Test
    void listsExactlyTheEnvironmentVariablesThatAreUsed() throws IOException {
        ManualPage page = ManualPage.of(Path.of("docs/reference/environment.md"));
        Stream<String> firstCells = ManualPage.found("(?m)^\\| ([^|]+) \\|", page.text());

        assertThat(firstCells.flatMap(cell -> ManualPage.found("`([^`]+)`", cell)))
                .as("the variables in %s; a word that is no variable belongs in UsedVariables.OTHER_WORDS", page)
                .containsExactlyInAnyOrderElementsOf(UsedVariables.all());
    }

    private void requireValid(String example) {
        Lexed lexed = Lexer.lex(example + "\n");
        assertThat(lexed.faults()).isEmpty();
        for (SourceText line : lexed.lines()) {
            assertThatNoException().isThrownBy(() -> binder.bind(line));
        }
    }

    private Optional<CommandSpec> commandOf(String span) {
        return binder.catalog().commands().stream()
                .filter(command -> (span + " ").startsWith(command.words() + " "))
                .max(Comparator.comparingInt(command -> command.words().length()));
    }

    private static void requireFlags(CommandSpec command, String span) {
        assertThat(ManualPage.found(" --([a-z][a-z-]*)", span))
                .isSubsetOf(Stream.concat(command.flags().stream(), GlobalOptions.ALL.stream())
                        .map(flag -> flag.name())
                        .toList());
    }

    /** Refuses {@code cluster frobnicate}: the first word of some commands, and a second word that none of them has. */
    private void requireNoSubcommand(String span) {
        if (span.matches("[a-z-]+ [a-z-]+( .*)?")) {
            String first = span.substring(0, span.indexOf(' ') + 1);
            assertThat(binder.catalog().commands().stream().map(CommandSpec::words))
                    .noneMatch(words -> words.startsWith(first));
        }
    }
}
