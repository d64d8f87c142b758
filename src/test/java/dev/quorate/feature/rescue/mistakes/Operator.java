package dev.quorate.feature.rescue.mistakes;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Types commands at a terminal, agrees to every plan, and answers other questions from what has really happened. */
final class Operator {

    private static final Duration TIMEOUT = Duration.ofSeconds(150);
    private static final Pattern NAME = Pattern.compile("Type the name '(.*)' to continue:");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    private final Story story;
    private final IntFunction<String> addresses;
    private final Path home;
    private final List<String> unknownQuestions = new ArrayList<>();

    Operator(Story story, IntFunction<String> addresses, Path home) {
        this.story = story;
        this.addresses = addresses;
        this.home = home;
    }

    Session type(String command) throws IOException, InterruptedException {
        try (TerminalDriver terminal = open(command)) {
            Instant end = Instant.now().plus(TIMEOUT);
            while (terminal.running() && Instant.now().isBefore(end)) {
                Thread.sleep(200);
                Optional<String> answer = answer(terminal.screen().cursorLine());
                if (answer.isPresent()) {
                    int asked = terminal.transcript().length();
                    terminal.enter(answer.get());
                    terminal.await(
                            "end of the answer", _ -> terminal.transcript().indexOf('\n', asked) >= 0);
                }
            }
            int status = terminal.running() ? Session.TIMED_OUT : terminal.awaitExit();
            return new Session(command, terminal.screen().everything(), status);
        }
    }

    /** The cache has etcd for a host that was reset, so nothing is downloaded. */
    private TerminalDriver open(String command) throws IOException {
        List<String> words = new ArrayList<>(List.of(BuiltProgram.PROGRAM));
        WORD.matcher(command).results().forEach(word -> words.add(word.group(word.group(1) == null ? 0 : 1)));
        Path cache =
                EtcdBinaries.etcd(story.cluster().version()).resolve("../../..").normalize();
        return TerminalDriver.program(words)
                .size(300, 50)
                .directory(home)
                .environment("HOME", home.toString())
                .environment("QUORATE_HOME", home.resolve("quorate").toString())
                .environment("QUORATE_CACHE", cache.toString())
                .environment("QUORATE_ETCD_RELEASES", "none")
                .environment("SSH_AUTH_SOCK", null)
                .start();
    }

    Optional<String> answer(String prompt) {
        Matcher name = NAME.matcher(prompt);
        if (name.matches()) {
            return Optional.of(name.group(1));
        }
        if (prompt.matches(".*Password for root.*:")) {
            return Optional.of(HandMadeCluster.PASSWORD);
        }
        return prompt.endsWith("(yes/no)") ? Optional.of(isTrue(prompt) ? "yes" : "no") : Optional.empty();
    }

    private boolean isTrue(String question) {
        if (question.startsWith("Continue") || question.startsWith("Go on without")) {
            return true;
        }
        if (question.matches("(Remove .* from the cluster|Will .* stay off|(Is|Are) the hosts? of).*")) {
            return isAbout(question, host -> host > story.wanted());
        }
        if (question.matches("Should .* be in the cluster.*")) {
            return isAbout(question, host -> host <= story.wanted());
        }
        if (question.matches("Is the (data|write-ahead log) of .*")) {
            return isAbout(question, host -> story.lostData(host) || story.has(Mistake.Kind.MEMBER_REMOVE, host));
        }
        if (question.endsWith("the data that the cluster should keep? (yes/no)")) {
            return isAbout(question, host -> !story.lostData(host));
        }
        if (question.matches(".*(never had keys|had keys before).*")) {
            return question.contains("never") == (story.moment() == Story.Moment.FIRST_START);
        }
        if (question.contains("by accident")) {
            return !story.about(Mistake.Subject.DATA).isEmpty();
        }
        if (!question.matches(
                ".*(Give up the|on purpose|password lost|failure fixed|client use HTTP|interrupted cluster up).*")) {
            unknownQuestions.add(question);
        }
        return false;
    }

    /** Whether the question names members, and only such members. */
    private boolean isAbout(String question, IntPredicate such) {
        List<Integer> named = IntStream.rangeClosed(1, story.hosts())
                .filter(host -> question.contains("node" + host) || question.contains(addresses.apply(host)))
                .boxed()
                .toList();
        return !named.isEmpty() && named.stream().allMatch(such::test);
    }

    /** The questions that got a no because this class does not know them. */
    List<String> unknownQuestions() {
        return List.copyOf(unknownQuestions);
    }
}
