package dev.quorate.etcdctl;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/**
 * What a program made of a line.
 *
 * @param outcome how it ended
 * @param status it exited with
 * @param output standard output
 * @param error standard error, for the report only
 */
record DifferentialAnswer(Outcome outcome, int status, byte[] output, String error) {

    enum Outcome {
        SUCCESS,
        FAILURE,
        /** It ran until it was told to end. */
        ENDED
    }

    /** The number of complete lines. */
    static long lines(byte[] output) {
        return IntStream.range(0, output.length)
                .filter(index -> output[index] == '\n')
                .count();
    }

    String text() {
        return new String(output, StandardCharsets.ISO_8859_1);
    }
}
