package dev.quorate.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.StartOptions;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every command, alias, flag and choice of a release is still accepted. A flag with {@code =} in the lists takes a value. */
class ReleasedCommandsTest {

    @TempDir
    private Path home;

    @ParameterizedTest
    @EnumSource
    void areStillAccepted(Release release) throws IOException {
        List<CommandSpec> commands = Catalogs.real(home).commands();
        List<String> lines = release.lines("commands.txt");
        List<String> missing = new ArrayList<>();

        for (String line : lines) {
            String words = line.substring(0, line.indexOf(':'));
            Optional<List<Flag<?>>> flags = flags(words, commands);
            if (flags.isEmpty()) {
                missing.add(words);
                continue;
            }
            Stream.of(line.substring(words.length() + 1).split(" "))
                    .filter(flag -> !flag.isEmpty() && flags.get().stream().noneMatch(each -> accepts(each, flag)))
                    .forEach(flag -> missing.add(words + " " + flag));
        }

        assertThat(lines).hasSizeGreaterThan(100);
        assertThat(missing).isEmpty();
    }

    /** Empty if there is no such command, and none that begins with these words. */
    private static Optional<List<Flag<?>>> flags(String words, List<CommandSpec> commands) {
        if (words.equals("options")) {
            return Optional.of(GlobalOptions.ALL);
        }
        if (words.equals("quorate")) {
            return Optional.of(StartOptions.flags());
        }
        boolean group =
                commands.stream().flatMap(ReleasedCommandsTest::names).anyMatch(name -> name.startsWith(words + " "));
        return commands.stream()
                .filter(command -> names(command).anyMatch(words::equals))
                .findFirst()
                .map(CommandSpec::flags)
                .or(() -> group ? Optional.of(List.of()) : Optional.empty());
    }

    private static Stream<String> names(CommandSpec command) {
        return Stream.concat(Stream.of(command.words()), command.aliases().stream());
    }

    private static boolean accepts(Flag<?> flag, String released) {
        String[] parts = released.split("=", -1);
        boolean named = parts[0].equals("--" + flag.name())
                || flag.shortName()
                        .filter(letter -> parts[0].equals("-" + letter))
                        .isPresent();
        List<String> choices = flag.type().choices();
        return named
                && flag.takesWord() == (parts.length > 1)
                && (parts.length == 1
                        || parts[1].isEmpty()
                        || choices.isEmpty()
                        || choices.containsAll(List.of(parts[1].split("\\|"))));
    }
}
