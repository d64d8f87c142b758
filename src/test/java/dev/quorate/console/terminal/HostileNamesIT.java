package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.TerminalDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What names from outside do to the terminal and to the line, wherever they are shown or put in: nothing. */
class HostileNamesIT {

    /** What the console itself sends, as far as it looks like what names hold. */
    private static final String OWN = "\u001b\\[[0-9;?]*[A-Za-z]|\u001b[=>]|\u001b\\(B|[\r\n\b\t\u000f]";

    @TempDir
    private Path home;

    private TerminalDriver console;

    @BeforeEach
    void open() throws Exception {
        console = SharedConsole.console(home)
                .environment("FAKE_HOSTILE", "1")
                .size(120, 50)
                .start();
        console.await("L=a\\x0aecho owned\\x0a ›");
    }

    @AfterEach
    void close() throws Exception {
        console.close();
    }

    /** The names of all kinds take the same way to the line. */
    static Iterable<CompletionKind> firstKinds() {
        return HostileNames.KINDS.stream().limit(3).toList();
    }

    @ParameterizedTest
    @MethodSource("firstKinds")
    void completersPutInOneWordThatMeansTheName(CompletionKind kind) throws Exception {
        for (String name : HostileNames.NAMES) {
            String letter = name.substring(0, 1);
            console.type("name " + kind.name().toLowerCase(Locale.ROOT) + " k " + letter)
                    .press(Key.TAB, Key.ENTER);
            console.await("took " + Quoting.of(name));
            console.press(Key.CTRL_L);
        }
        console.type("name " + kind.name().toLowerCase(Locale.ROOT) + " k ").press(Key.TAB);
        console.await("c\\x1b]0;owned\\x07");
        console.press(Key.TAB, Key.TAB, Key.TAB).awaitSilence(Duration.ofMillis(300));

        assertNothingIsObeyed();
    }

    @Test
    void dataNotesQuestionsAndErrorsAreText() throws Exception {
        console.enter("raw");
        for (int index = 0; index < HostileNames.NAMES.size(); index++) {
            console.await("question " + HostileNames.NAMES.get(index).charAt(0));
            console.press(Key.ENTER);
        }
        console.await("Hint: ");

        assertNothingIsObeyed();
    }

    @Test
    void whatIsPastedIsShownAsTextAndStaysOnTheLine() throws Exception {
        console.paste("echo '\u001b]0;owned\u0007\u202ex\u009b66;6H'");
        console.await("echo '\\x1b]0;owned\\x07\\u202ex\\u009b66;6H'");
        console.press(Key.ENTER).await("[\\x1b]0;owned\\x07\\u202ex\\u009b66;6H]");
        console.press(Key.UP).awaitSilence(Duration.ofMillis(300));

        assertNothingIsObeyed();
    }

    private void assertNothingIsObeyed() {
        String transcript = console.transcript();
        assertThat(transcript).doesNotContain("\u001b[66;6H").doesNotContain("\u001b]");
        String rest = transcript.replaceAll(OWN, "");
        assertThat(rest.codePoints().filter(HostileNamesIT::isNotText).mapToObj(Integer::toHexString))
                .isEmpty();
    }

    private static boolean isNotText(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }
}
