package dev.quorate.testing.fuzz;

import java.nio.file.Path;

/** Gives random input to one part of the program. */
public interface Fuzzer extends AutoCloseable {

    /** One word, as {@code scripts/dev/fuzz} takes it. */
    String name();

    /**
     * Makes what all rounds share, such as a server or the whole file that is damaged then. Whatever it throws ends the run.
     *
     * @param directory of the fuzzer, there until the last round
     */
    default void prepare(Path directory) throws Exception {}

    /**
     * Makes one input of {@link FuzzRound#random} alone, so that its seed repeats it, and gives it to the program. Says
     * what it tried by {@link FuzzRound#input} first, and hands all that is written for a terminal to {@link
     * FuzzRound#shown}.
     *
     * @throws dev.quorate.base.failure.OperatorException where the program refused the input, which is no fault
     * @throws AssertionError where the answer is wrong
     */
    void round(FuzzRound round) throws Exception;

    /** How many rounds the unit tests run, which may last two seconds in all. */
    default int briefRounds() {
        return 200;
    }

    /** Stops what {@link #prepare} started. */
    @Override
    default void close() {}
}
