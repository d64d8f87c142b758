package dev.quorate.kernel.guard;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.kernel.command.Invocation;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks the operator to confirm a change. {@code --yes} confirms without a question. Without a terminal to ask on, the
 * change is refused. A dry run only shows the question.
 */
public final class Confirmation {

    private static final Duration TO_RELEASE_TERMINAL = Duration.ofMillis(500);

    private final Invocation line;

    public Confirmation(Invocation line) {
        this.line = line;
    }

    /**
     * Returns when the operator agrees.
     *
     * @throws OperatorException if the operator does not agree, or cannot be asked
     */
    public void of(Risk risk) {
        of(risk, "nothing was changed");
    }

    /** @param refusal the error message if the operator does not agree */
    public void of(Risk risk, String refusal) {
        if (line.assumeYes()) {
            return;
        }
        if (line.dryRun()) {
            line.note("dry run: would ask to confirm: " + risk.consequence());
            return;
        }
        if (!line.interactive()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "this needs confirmation, but there is no terminal (add --yes to confirm): " + risk.consequence(),
                    "add --yes to confirm");
        }
        line.note(risk.consequence());
        if (!agreed(risk)) {
            throw new OperatorException(new Failure(refusal, null, ExitCode.INTERRUPTED, Refusal.NOT_CONFIRMED));
        }
    }

    /**
     * Whether the operator answers {@code question} with yes before {@code limit} is over. Ctrl-C and the end of the input
     * count as no.
     */
    public boolean within(Duration limit, String question) throws InterruptedException {
        FutureTask<String> answer = new FutureTask<>(() -> line.readLine(question));
        Thread reader = Daemons.start("question", answer);
        try {
            return isYes(answer.get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } finally {
            reader.interrupt();
            reader.join(TO_RELEASE_TERMINAL);
        }
    }

    private boolean agreed(Risk risk) {
        return switch (risk) {
            case Risk.Disruption disruption -> isYes(line.readLine("Continue? (yes/no) "));
            case Risk.Loss loss ->
                line.readLine("Type the name '" + loss.name() + "' to continue: ")
                        .strip()
                        .equals(loss.name());
        };
    }

    /** Whether {@code answer} is {@code y} or {@code yes}, in upper or lower case. */
    public static boolean isYes(String answer) {
        return answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    }
}
