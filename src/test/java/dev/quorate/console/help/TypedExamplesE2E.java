package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.Screen;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The examples in help that need hosts or a terminal, typed at one prompt. Every question is answered as an operator would. */
@Tag("hosts")
@Tag("long")
@Timeout(1500)
class TypedExamplesE2E {
    private static final String PASSWORD = TestHosts.password("root");
    private static final Pattern NAME = Pattern.compile("Type the name '(.*)' to continue:");
    private static final Pattern SECRET = Pattern.compile("(?i).*(password|passphrase|again).*:");
    private static final Pattern ADDRESS = Pattern.compile("\\b10\\.0\\.0\\.([1-5])");

    /** The console turns bracketed paste off when it has read a line. */
    private static final String LINE_READ = "\033[?2004l";

    @TempDir
    private Path home;

    private final TestHosts hosts = TestHosts.fresh(5);

    @Test
    void examplesRun() throws Exception {
        BuiltProgram quorate = new BuiltProgram(home);
        prepare(quorate);
        String script = local(ExampleScript.TYPED.text(Catalogs.real(home.resolve("catalog")), example -> example));
        List<String> failed = new ArrayList<>();

        try (TerminalDriver console = quorate.console()
                .size(240, 60)
                .environment(
                        "QUORATE_CACHE",
                        EtcdBinaries.etcd(EtcdBinaries.V3_5)
                                .getParent()
                                .getParent()
                                .getParent()
                                .toString())
                .timeout(Duration.ofMinutes(5))
                .start()) {
            console.await("the prompt", TypedExamplesE2E::atPrompt);
            for (String line :
                    script.lines().filter(line -> !line.startsWith("#")).toList()) {
                String shown = type(console, line);
                if (shown.contains("Error:")) {
                    failed.add(shown);
                }
            }
        }

        assertThat(failed).isEmpty();
    }

    private void prepare(BuiltProgram quorate) throws IOException {
        quorate.sshConfig("User root\n");
        Files.copy(hosts.key(), home.resolve(".ssh/id_ed25519"));
        Files.copy(Path.of(hosts.key() + ".pub"), home.resolve(".ssh/id_ed25519.pub"));
        Files.copy(hosts.knownHosts(), home.resolve(".ssh/known_hosts"));
        Files.writeString(home.resolve("hosts.txt"), local("etcd1 10.0.0.1\netcd2 10.0.0.2\netcd3 10.0.0.3\n"));
        Files.writeString(home.resolve("prod.yaml"), local("""
            name: prod
            token: examples
            members:
              - {name: etcd1, address: 10.0.0.1}
              - {name: etcd2, address: 10.0.0.2}
              - {name: etcd3, address: 10.0.0.3}
            etcd: {version: 3.5.37}
            """));
    }

    /** The text with the addresses of the test hosts, and the versions that tests have. */
    private String local(String text) {
        String known = text.replace("10.0.1.1", "10.0.0.5")
                .replace("10.0.0.9", "10.0.0.1")
                .replaceAll("10\\.1\\.0\\.\\d:2379", "10.0.0.4:12379")
                .replace("stop 1", "stop 2")
                .replace("etcd5", "etcd4")
                .replace("--period 30s", "--period 1s")
                .replace("3.5.37", EtcdBinaries.V3_5)
                .replace("3.6.18", EtcdBinaries.V3_6);
        return ADDRESS.matcher(known).replaceAll(address -> hosts.address("etcd" + address.group(1)));
    }

    /** Types a line of the script, and returns what was shown until its end or its interruption. */
    static String type(TerminalDriver console, String line) throws InterruptedException {
        String[] parts = line.split(" ~ ", 2);
        int begin = console.transcript().length();
        console.enter(parts[0]);
        console.await("start of " + line, _ -> console.transcript().indexOf(LINE_READ, begin) >= 0);
        int read = console.transcript().indexOf(LINE_READ, begin);
        Supplier<String> shown = () -> console.transcript().substring(read).replaceAll("\\e\\[[?\\d;]*[a-zA-Z]", "");
        BooleanSupplier interrupt = () -> parts.length > 1 && shown.get().contains(parts[1]);

        answerUntil(console, screen -> atPrompt(screen) || interrupt.getAsBoolean());

        String result = line + "\n" + shown.get();
        if (interrupt.getAsBoolean()) {
            console.press(Key.CTRL_C).await("the prompt", TypedExamplesE2E::atPrompt);
        }
        return result;
    }

    private static void answerUntil(TerminalDriver console, Predicate<Screen> end) throws InterruptedException {
        while (true) {
            Screen screen = console.await(
                    "prompt or question", end.or(now -> answer(now).isPresent()));
            if (end.test(screen)) {
                return;
            }
            int asked = console.transcript().length();
            console.enter(answer(screen).orElseThrow());
            console.await("end of the answer", _ -> console.transcript().indexOf('\n', asked) >= 0);
        }
    }

    static boolean atPrompt(Screen screen) {
        return screen.cursorLine().endsWith("›");
    }

    private static Optional<String> answer(Screen screen) {
        String question = screen.cursorLine();
        Matcher name = NAME.matcher(question);
        if (name.matches()) {
            return Optional.of(name.group(1));
        }
        if (question.endsWith("(yes/no)")) {
            return Optional.of("yes");
        }
        return Optional.of(PASSWORD).filter(_ -> SECRET.matcher(question).matches());
    }
}
