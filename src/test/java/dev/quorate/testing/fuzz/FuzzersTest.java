package dev.quorate.testing.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs each fuzzer for a tenth of the rounds of {@link FuzzersIT}, and checks which outcomes count as a failure. */
class FuzzersTest {

    private static final long SEED = 1;

    @TestFactory
    Stream<DynamicTest> findNoFaultInAFewRounds() {
        return findNoFault(10);
    }

    /** Runs one of {@code parts} equal parts of the brief rounds. */
    static Stream<DynamicTest> findNoFault(int parts) {
        return Fuzzers.all().stream()
                .map(fuzzer -> DynamicTest.dynamicTest(fuzzer.name(), () -> {
                    try (fuzzer) {
                        var runner = new FuzzRunner(
                                SEED,
                                Math.ceilDiv(fuzzer.briefRounds(), parts),
                                Duration.ofSeconds(2).dividedBy(parts));
                        assertThat(runner.run(fuzzer).faults()).isEmpty();
                    }
                }));
    }

    @Test
    void haveNamesOfTheirOwn() {
        assertThat(Fuzzers.all()).extracting(Fuzzer::name).doesNotHaveDuplicates();
    }

    @Test
    void doNotRunWithoutWhatTheyPrepare() {
        Fuzzer unprepared = new Fuzzer() {
            @Override
            public String name() {
                return "unprepared";
            }

            @Override
            public void prepare(Path directory) {
                throw OperatorException.of(ExitCode.ERROR, "no server");
            }

            @Override
            public void round(FuzzRound round) {}
        };

        assertThatThrownBy(() -> new FuzzRunner(SEED, 1, Duration.ofSeconds(1)).run(unprepared))
                .hasMessage("cannot prepare the fuzzer unprepared");
    }

    @Test
    void takeARefusalForAnAnswer() {
        FuzzReport report = run(round -> {
            throw OperatorException.of(ExitCode.INVALID_INPUT, "refused");
        });

        assertThat(report.clean()).isTrue();
    }

    @Test
    void tellWhichInputEndedInAnErrorAndHowToRunItAgain() {
        FuzzReport report = run(round -> {
            round.input("a\u001b[2J");
            throw new StackOverflowError();
        });

        assertThat(report.faultCount()).isEqualTo(1);
        assertThat(report.faults().getFirst().toString())
                .contains("java.lang.StackOverflowError")
                .contains("input: a\\u001b[2J")
                .endsWith("again: scripts/dev/fuzz sample --seed 1 --rounds 1");
    }

    @Test
    void takeControlCharactersInternalErrorsAndStackTracesForFaults() {
        for (String bad : List.of(
                "a\u001b[2J", "a\r", "\u009b", "\u202e", "Error: internal error: x", "x\n\tat a.B.c(D.java:1)")) {
            assertThat(run(round -> round.shown(bad)).faultCount()).as(bad).isEqualTo(1);
        }
        assertThat(run(round -> round.shown("Error: no such file\n\tx\n")).clean())
                .isTrue();
    }

    @Test
    void endARoundThatHangs() {
        FuzzReport report = new FuzzRunner(SEED, 1, Duration.ofSeconds(10), Duration.ofSeconds(1))
                .run(new Sample(round -> new CountDownLatch(1).await()));

        assertThat(report.hangCount()).isEqualTo(1);
        assertThat(report.faults().getFirst().what())
                .startsWith("not done after 1 s")
                .contains("await");
    }

    @Test
    void giveARoundTheSameNumbersForTheSameSeed() {
        long[] first = new long[1];
        run(round -> first[0] = round.random().nextLong());

        FuzzReport again = run(round -> assertThat(round.random().nextLong()).isEqualTo(first[0]));

        assertThat(again.faults()).isEmpty();
    }

    @Test
    void giveNeighbouringSeedsOtherNumbers() {
        Set<Integer> choices = new TreeSet<>();

        new FuzzRunner(SEED, 100, Duration.ofSeconds(10))
                .run(new Sample(round -> choices.add(round.random().nextInt(16))));

        assertThat(choices).hasSizeGreaterThan(12);
    }

    @Test
    void areChosenByName() {
        assertThat(FuzzOptions.of("sample", "--rounds", "3", "--seed", "-7", "--minutes", "1"))
                .isEqualTo(new FuzzOptions(List.of("sample"), 3, -7, Duration.ofMinutes(1)));
        assertThatThrownBy(() -> FuzzOptions.of("other").fuzzers(List.of(new Sample(round -> {}))))
                .hasMessage("no fuzzer other; there are sample");
    }

    private static FuzzReport run(Round round) {
        return new FuzzRunner(SEED, 1, Duration.ofSeconds(10)).run(new Sample(round));
    }

    private interface Round {
        void run(FuzzRound round) throws Exception;
    }

    private record Sample(Round body) implements Fuzzer {
        @Override
        public String name() {
            return "sample";
        }

        @Override
        public void round(FuzzRound round) throws Exception {
            body.run(round);
        }
    }
}
