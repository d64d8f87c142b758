package dev.quorate.console.help;

import dev.quorate.console.line.CommandCatalog;
import dev.quorate.kernel.command.CommandSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file of lines in which {@code = COMMAND} stands for the examples in the help of that command, {@code = COMMAND 1 3} for its
 * first and third, and {@code = COMMAND + WORDS} adds words to each.
 */
record ExampleScript(String name) {
    static final ExampleScript RUN = new ExampleScript("examples.txt");
    static final ExampleScript TYPED = new ExampleScript("typed-examples.txt");

    private static final Pattern EXAMPLES_OF = Pattern.compile("(?m)^= ([a-z -]*[a-z])((?: \\d)*)(?: \\+)?(.*)$");

    /** The commands of which it has examples. */
    List<String> commands() throws IOException {
        return references().results().map(line -> line.group(1)).toList();
    }

    /** @param local gives an example the names and addresses of the test */
    String text(CommandCatalog catalog, UnaryOperator<String> local) throws IOException {
        return references()
                .replaceAll(line -> Matcher.quoteReplacement(
                        examples(catalog.find(line.group(1)).orElseThrow(), line.group(2))
                                .map(example -> local.apply(example) + line.group(3))
                                .collect(Collectors.joining("\n"))));
    }

    private Matcher references() throws IOException {
        return EXAMPLES_OF.matcher(Files.readString(EveryStatement.SCRIPTS.resolve(name)));
    }

    private static Stream<String> examples(CommandSpec command, String numbers) {
        List<String> all = HelpExamples.of(command);
        return numbers.isEmpty()
                ? all.stream()
                : Stream.of(numbers.strip().split(" ")).map(number -> all.get(Integer.parseInt(number) - 1));
    }
}
