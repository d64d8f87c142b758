package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.SourceText;
import dev.quorate.kernel.command.CommandSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Binds the command lines within the hints, findings and advice of the commands that diagnose and rescue. A line is taken from
 * a text up to its first word of prose; what the program fills in counts as one word.
 */
class AdvisedLinesTest {

    private static final Path MAIN = Path.of("src/main");
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]|\\\\.)*)\"");
    private static final Pattern JOINT = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final String FILLED = "X";

    @Test
    void haveOnlyFlagsAndArgumentsThatTheirCommandsTake(@TempDir Path home) throws IOException {
        Binder binder = new Binder(Catalogs.real(home));
        String commands = binder.catalog().commands().stream()
                .map(CommandSpec::words)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .collect(Collectors.joining("|"));
        Pattern line = Pattern.compile(
                "(?:^|[:;,] |'|run |then )((?:" + commands + ")(?: (?:--[a-z-]+(?: [A-Z0-9]\\w*)?|[A-Z]+\\b))+)");
        List<String> lines = texts().stream()
                .flatMap(text -> line.matcher(text).results())
                .map(found -> found.group(1))
                .distinct()
                .toList();

        assertThat(lines).hasSizeGreaterThan(30);
        assertThat(lines.stream().flatMap(each -> fault(binder, each).stream())).isEmpty();
    }

    /** Values are not known here, and the rest of a line may be filled in. */
    private static Optional<String> fault(Binder binder, String line) {
        try {
            binder.bind(SourceText.ofArguments(List.of(line.split(" "))));
            return Optional.empty();
        } catch (BindException e) {
            return Optional.of(line + ": " + e.getMessage())
                    .filter(fault -> fault.contains(": unknown ") || fault.contains(": unexpected "));
        }
    }

    private static List<String> texts() throws IOException {
        List<String> texts = new ArrayList<>();
        for (String folder : List.of(
                "feature/observe/doctor", "feature/observe/status", "feature/rescue", "format", "change/snapshot")) {
            try (Stream<Path> files =
                    Files.walk(MAIN.resolve("java/dev/quorate").resolve(folder))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    LITERAL.matcher(JOINT.matcher(Files.readString(file)).replaceAll(""))
                            .results()
                            .forEach(found -> texts.add(found.group(1)
                                    .replaceAll("%(\\d\\$)?[sdx]", FILLED)
                                    .replaceFirst(" $", " " + FILLED)));
                }
            }
        }
        KnownLogLine.all().forEach(known -> texts.add(known.remedy()));
        return texts;
    }
}
