package dev.quorate.testing.fuzz;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * A round that ended badly.
 *
 * @param hang whether it did not end in time
 */
public record FuzzFault(String fuzzer, long seed, boolean hang, String what, String input) {

    private static final int FRAMES = 12;

    static FuzzFault of(Fuzzer fuzzer, FuzzRound round, Throwable thrown) {
        return new FuzzFault(
                fuzzer.name(),
                round.seed(),
                false,
                thrown + frames(root(thrown).getStackTrace()),
                round.inputForReport());
    }

    static FuzzFault hang(Fuzzer fuzzer, FuzzRound round, Duration limit, StackTraceElement[] stack) {
        return new FuzzFault(
                fuzzer.name(),
                round.seed(),
                true,
                "not done after " + limit.toSeconds() + " s" + frames(stack),
                round.inputForReport());
    }

    /** How to run this round, and no other. */
    public String again() {
        return "scripts/dev/fuzz " + fuzzer + " --seed " + seed + " --rounds 1";
    }

    @Override
    public String toString() {
        return fuzzer + ": " + what + "\n  input: " + input + "\n  again: " + again();
    }

    private static Throwable root(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static String frames(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .limit(FRAMES)
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining());
    }
}
