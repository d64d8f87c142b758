package dev.quorate.etcdctl;

import static org.assertj.core.api.Assertions.fail;

import dev.quorate.etcdctl.DifferentialAnswer.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs lines through etcdctl and through this program and compares what they answer. Sections run side by side, as most of
 * their time is waiting: for events that do not come, for endpoints that are dead.
 */
final class Differential {

    private static final String KILL = "! kill ";
    private static final Duration AFTERTHOUGHT = Duration.ofMillis(500);
    private static final int SECTIONS_AT_ONCE = 6;
    private static final ExecutorService SECTIONS = Executors.newFixedThreadPool(
            SECTIONS_AT_ONCE, Thread.ofPlatform().daemon().factory());

    private final String version;
    private final Function<DifferentialCluster, DifferentialSide> quorate;
    private final List<String> differences = Collections.synchronizedList(new ArrayList<>());
    private final List<String> statuses = Collections.synchronizedList(new ArrayList<>());
    private final List<String> durations = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger compared = new AtomicInteger();

    /**
     * @param version of etcdctl, and of the etcd it asks
     * @param quorate this program, on a cluster of its own of that kind
     */
    Differential(String version, Function<DifferentialCluster, DifferentialSide> quorate) {
        this.version = version;
        this.quorate = quorate;
    }

    /** One test per line. The section begins at once, on fresh etcds; each test waits for its line. */
    DynamicContainer tests(String section, List<DifferentialCase> lines) {
        List<CompletableFuture<Optional<String>>> found = lines.stream()
                .map(line -> new CompletableFuture<Optional<String>>())
                .toList();
        Future<?> end = SECTIONS.submit(() -> run(section, lines, found));
        Stream<DynamicTest> compare = IntStream.range(0, lines.size())
                .mapToObj(i -> DynamicTest.dynamicTest(
                        lines.get(i).text(), () -> found.get(i).get().ifPresent(difference -> fail(difference))));
        // The etcds are closed by then, and do not outlive this process.
        return DynamicContainer.dynamicContainer(
                section, Stream.concat(compare, Stream.of(DynamicTest.dynamicTest("end", end::get))));
    }

    private void run(String section, List<DifferentialCase> lines, List<CompletableFuture<Optional<String>>> found) {
        DifferentialCluster cluster = DifferentialCluster.of(section);
        long start = System.nanoTime();
        try (DifferentialSide etcdctl = new DifferentialSide.Etcdctl(version, cluster);
                DifferentialSide ours = quorate.apply(cluster)) {
            for (int i = 0; i < lines.size(); i++) {
                found.get(i).complete(difference(lines.get(i), etcdctl, ours));
            }
            durations.add(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start) + " s: " + section);
        } catch (Exception | Error e) {
            found.forEach(each -> each.completeExceptionally(e));
        }
    }

    private Optional<String> difference(DifferentialCase line, DifferentialSide etcdctl, DifferentialSide ours)
            throws Exception {
        if (line.text().startsWith(KILL)) {
            int number = Integer.parseInt(line.text().substring(KILL.length()));
            etcdctl.kill(number);
            ours.kill(number);
            return Optional.empty();
        }
        DifferentialAnswer theirs = etcdctl.answer(line, AFTERTHOUGHT, 0);
        boolean goesOn = theirs.outcome() == Outcome.ENDED;
        long expected = goesOn && line.expectation() == DifferentialCase.Expectation.SAME
                ? DifferentialAnswer.lines(theirs.output())
                : 0;
        DifferentialAnswer answer = ours.answer(line, goesOn ? Duration.ZERO : Duration.ofSeconds(20), expected);
        compared.incrementAndGet();
        if (theirs.status() != answer.status()) {
            statuses.add(theirs.status() + " " + answer.status() + ": " + line.text());
        }
        if (asExpected(line, theirs, answer)) {
            return Optional.empty();
        }
        String difference = difference(line, theirs, answer);
        differences.add(difference);
        return Optional.of(difference);
    }

    private static boolean asExpected(DifferentialCase line, DifferentialAnswer etcdctl, DifferentialAnswer ours) {
        return switch (line.expectation()) {
            case SAME -> etcdctl.outcome() == ours.outcome() && etcdctl.text().equals(ours.text());
            case WORKS_INSTEAD -> etcdctl.outcome() == Outcome.FAILURE && ours.outcome() == Outcome.SUCCESS;
            case HELP ->
                etcdctl.text().isEmpty() && etcdctl.outcome() == Outcome.SUCCESS && ours.outcome() == Outcome.SUCCESS;
            case REFUSED_INSTEAD ->
                etcdctl.outcome() != Outcome.FAILURE
                        && ours.outcome() == Outcome.FAILURE
                        && ours.text().isEmpty();
        };
    }

    private static String difference(DifferentialCase line, DifferentialAnswer etcdctl, DifferentialAnswer ours) {
        return line.text() + "\n" + shown("--- etcdctl: ", etcdctl) + shown("+++ quorate: ", ours);
    }

    private static String shown(String program, DifferentialAnswer answer) {
        return program
                + answer.outcome()
                + "\n"
                + new String(answer.output(), StandardCharsets.UTF_8).indent(4)
                + answer.error().indent(8);
    }

    /** Writes the share of lines that are as expected, how long sections took, what differs, and other exit statuses. */
    void report(Path file) throws IOException {
        int good = compared.get() - differences.size();
        String share = String.format(Locale.ROOT, "%.1f %%", compared.get() == 0 ? 0 : 100.0 * good / compared.get());
        String head = good + " of " + compared + " lines as expected: " + share + "\n" + String.join("\n", durations)
                + "\n\n";
        Files.createDirectories(file.toAbsolutePath().getParent());
        String others = "\n\nExit statuses of etcdctl that are others here:\n" + String.join("\n", statuses);
        Files.writeString(file, head + String.join("\n", differences) + others + "\n");
    }
}
