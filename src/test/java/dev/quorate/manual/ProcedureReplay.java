package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.terminal.Screen;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs the commands in the {@code console} blocks of a page on a terminal, and compares their output with the page.
 * {@code -Dgolden.update} writes the output into the page instead.
 */
public final class ProcedureReplay {

    /** A command and its output, which ends at the next command or at the end of the block. */
    private static final Pattern EXCHANGE = Pattern.compile("(?ms)^\\$ ([^\\n]+)\\n(.*?)(?=^\\$ |^```$)");

    private static final Pattern ASKS_FOR_NAME = Pattern.compile("name '([\\w-]+)'.*:$");
    private static final Pattern ASKS_FOR_YES = Pattern.compile("\\(yes/no[^)]*\\)$");
    private static final String FINISHED = "[command finished]";

    /** The program formats for this width. The screen is wider, so that the terminal never splits a word. */
    private static final int COLUMNS = 110;

    private final ManualPage page;
    private final Function<String, TerminalDriver.Builder> shell;
    private final List<Exchange> expected;
    private final List<Exchange> played = new ArrayList<>();
    private final Map<String, String> realByShown = new LinkedHashMap<>();

    private record Exchange(String command, String output) {
        String text() {
            return "$ " + command + "\n" + output;
        }
    }

    /** @param shell starts a shell command on a terminal */
    public ProcedureReplay(String name, Function<String, TerminalDriver.Builder> shell) {
        this.page = ManualPage.of(Path.of("docs/procedures", name).normalize());
        this.shell = shell;
        this.expected = EXCHANGE.matcher(page.text())
                .results()
                .map(match -> new Exchange(match.group(1), match.group(2)))
                .toList();
    }

    /** A replay for an operator on this machine, whose home directory appears as {@code ~}. */
    public static ProcedureReplay onThisMachine(String name, Path home) {
        String path = Path.of(BuiltProgram.PROGRAM).getParent() + ":" + System.getenv("PATH");
        return new ProcedureReplay(
                        name,
                        command -> TerminalDriver.program("sh", "-c", command)
                                .directory(home)
                                .environment("PATH", path)
                                .environment("HOME", home.toString())
                                .environment("QUORATE_HOME", null)
                                .environment("KUBECONFIG", null)
                                .environment("SSH_AUTH_SOCK", null))
                .showing("~", home.toString());
    }

    /** The page says {@code shown} for a path, address or time that is {@code real} in this run. */
    public ProcedureReplay showing(String shown, String real) {
        realByShown.put(shown, real);
        return this;
    }

    /** Runs the commands before the next one that begins with {@code command}, so that the test can cause a failure there. */
    public void runUntil(String command) throws IOException, InterruptedException {
        while (!nextCommand().startsWith(command)) {
            play(nextCommand());
        }
    }

    /** Runs the command that {@code recover} has just recommended, instead of the next one of the page, which must match it. */
    public void followAdvice() throws IOException, InterruptedException {
        String diagnosis = played.getLast().output();
        assertThat(diagnosis).contains("\nNext: ");
        play("quorate "
                + ManualPage.found("(?m)^Next: (.*)$", diagnosis).findFirst().orElseThrow());
    }

    public void runRestAndCompare() throws IOException, InterruptedException {
        runRestAndCompare(UnaryOperator.identity());
    }

    /** @param presentation changes the output before it is written into the page */
    public void runRestAndCompare(UnaryOperator<String> presentation) throws IOException, InterruptedException {
        while (played.size() < expected.size()) {
            play(nextCommand());
        }
        assertThat(played).as("commands in " + page).isNotEmpty();
        if (System.getProperty("golden.update") != null) {
            Iterator<String> texts =
                    played.stream().map(Exchange::text).map(presentation).iterator();
            Files.writeString(
                    page.file(),
                    EXCHANGE.matcher(page.text())
                            .replaceAll(shown -> Matcher.quoteReplacement(abridged(texts.next(), shown.group(2)))));
            return;
        }
        IntStream.range(0, played.size()).forEach(index -> compare(expected.get(index), played.get(index)));
    }

    /** Where a page shows output without its table, a rewrite omits the table too. */
    private static String abridged(String printed, String shown) {
        return shown.isEmpty() || shown.contains("+--") ? printed : printed.replaceAll("(?m)^(\\+--|\\| ).*\\n", "");
    }

    private void compare(Exchange shown, Exchange real) {
        assertThat(OutputComparison.differences(shown.text(), real.text()))
                .as("%s (rewrite with -Dgolden.update) differs from this run:%n%s", page, real.text())
                .isEmpty();
    }

    private String nextCommand() {
        return expected.get(played.size()).command();
    }

    private void play(String shownCommand) throws IOException, InterruptedException {
        String command = shownCommand;
        for (Map.Entry<String, String> alias : realByShown.entrySet()) {
            command = command.replace(alias.getKey(), alias.getValue());
        }
        String output = run(command);
        for (Map.Entry<String, String> alias : realByShown.entrySet()) {
            output = output.replace(alias.getValue(), alias.getKey());
        }
        played.add(new Exchange(shownCommand, OutputComparison.withoutIncidentalLines(output)));
    }

    /** Runs a shell command, confirms each of its questions, and returns what remains on the screen. */
    public String run(String command) throws IOException, InterruptedException {
        String script = "stty cols %d; export PAGER= TZ=UTC LC_ALL=C.UTF-8; %s; echo '%s'"
                .formatted(COLUMNS, command, FINISHED);
        try (TerminalDriver terminal = shell.apply(script)
                .size(400, 150)
                .timeout(Duration.ofMinutes(4))
                .start()) {
            int answeredRow = -1;
            while (true) {
                int previous = answeredRow;
                Screen screen = terminal.await(
                        "the end of " + command,
                        now -> now.contains(FINISHED)
                                || (now.cursorRow() > previous && !answer(now).isEmpty()));
                if (screen.contains(FINISHED)) {
                    return screen.everything().substring(0, screen.everything().indexOf(FINISHED));
                }
                answeredRow = screen.cursorRow();
                terminal.enter(answer(screen));
            }
        }
    }

    /** Starts a shell command on a terminal that the caller drives. */
    TerminalDriver open(String command) throws IOException {
        return shell.apply(command)
                .size(COLUMNS, 150)
                .timeout(Duration.ofMinutes(2))
                .start();
    }

    /** What confirms the question at the cursor; empty if there is no question. */
    static String answer(Screen screen) {
        Matcher name = ASKS_FOR_NAME.matcher(screen.cursorLine());
        if (name.find()) {
            return name.group(1);
        }
        return ASKS_FOR_YES.matcher(screen.cursorLine()).find() ? "yes" : "";
    }
}
