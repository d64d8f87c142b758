package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.Program;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.run.SecretReferences;
import dev.quorate.console.script.CommandChecker;
import dev.quorate.console.script.Script;
import dev.quorate.console.script.ScriptReader;
import dev.quorate.model.spec.file.Example;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of the tutorials, and the lines in them that are for the operator's own hands, are lines of the console. */
class TutorialScriptsTest {

    private static final String BY_HAND = "#   ";
    private static final ScriptVariables VARIABLES =
            new ScriptVariables(Map.of("file", "cluster.yaml"), Map.of("HOME", "/root"));

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"000", "001", "002", "003", "004"})
    void whatIsToBeDoneByHandCanBeTyped(String tutorial) throws IOException {
        String text = Files.readString(Path.of("scripts/tutorials", tutorial, "tutorial.quorate"));

        int lines = read(tutorial, text).statements().size();
        int withThoseByHand = read(tutorial, typed(text)).statements().size();

        assertThat(withThoseByHand).isGreaterThan(lines);
    }

    private static String typed(String text) {
        return text.lines()
                .map(line -> line.startsWith(BY_HAND) && !line.startsWith(BY_HAND + "quorate run")
                        ? line.substring(BY_HAND.length())
                        : line)
                .collect(Collectors.joining("\n"));
    }

    private Script read(String name, String text) {
        List<String> faults = new ArrayList<>();
        try {
            return new ScriptReader(new CommandChecker(
                            new Binder(Catalogs.real(home)), () -> false, SecretReferences.in(Map.of())))
                    .read(name, text, VARIABLES, faults::add);
        } finally {
            assertThat(faults).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tutorial", "tutorials", "example", "examples"})
    void theHelpListsThem(String word) {
        String help = new Program(home).commandSucceeds("help " + word).output();

        assertThat(Example.values()).allSatisfy(example -> assertThat(help).contains(example.label(), example.word()));
        assertThat(help).contains("share/quorate/examples");
    }
}
