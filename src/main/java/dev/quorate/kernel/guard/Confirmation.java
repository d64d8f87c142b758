package dev.quorate.kernel.guard;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Asks the operator to confirm a change. {@code --yes} confirms without a question. Without a terminal to ask on, the
 * change is refused. A dry run only shows the question.
 */
public record Confirmation(Invocation invocation) {

    private static final String PLAN_REFUSED = "the plan was not run";
    private static final Duration TO_RELEASE_TERMINAL = Duration.ofMillis(500);

    /**
     * Returns when the operator agrees.
     *
     * @throws OperatorException if the operator does not agree, or cannot be asked
     */
    public void of(Risk risk) {
        of(risk, "nothing was changed");
    }

    /** Asks only an operator at a terminal. Without one, the command goes on, as it does in etcdctl. */
    public void atTerminal(Risk risk) {
        if (invocation.interactive()) {
            ReplayNotes.unnoted(() -> {
                of(risk);
                return risk;
            });
        }
    }

    /** @param refusal the message if the operator does not agree */
    public void of(Risk risk, String refusal) {
        of(risk, refusal, Optional.empty(), () -> stateAndAsk(risk));
    }

    /**
     * Asks about a plan, which may be one of several in a command. The answer {@code ?} runs {@code details} and asks again.
     */
    public void offering(Runnable details, Risk risk) {
        of(risk, PLAN_REFUSED, Optional.of(details), () -> stateAndAsk(risk));
    }

    /** Like {@link #offering}, if the summary above the question has stated the risk. */
    public void belowSummary(Runnable details, Risk risk) {
        of(risk, PLAN_REFUSED, Optional.of(details), () -> ask(risk));
    }

    private void of(Risk risk, String refusal, Optional<Runnable> details, Supplier<String> question) {
        if (invocation.assumeYes()) {
            return;
        }
        if (invocation.dryRun()) {
            invocation.note("dry run: would ask for confirmation: " + risk.consequence());
            return;
        }
        if (!invocation.interactive()) {
            throw new OperatorException(new Failure(
                    "confirmation is required, but there is no terminal (add --yes to confirm): " + risk.consequence(),
                    "add --yes to confirm",
                    ExitCode.INVALID_INPUT,
                    Refusal.NOT_ASKED));
        }
        ReplayNotes.current().warn("it asks for confirmation; without a terminal, run the script with --yes");
        String answer = ReplayNotes.unnoted(question);
        while (answer.equals("?") && details.isPresent()) {
            details.get().run();
            answer = ReplayNotes.unnoted(question);
        }
        if (!agrees(answer, risk)) {
            throw new OperatorException(
                    new Failure(refusal, expected(answer, risk), ExitCode.INTERRUPTED, Refusal.NOT_CONFIRMED));
        }
    }

    /**
     * Whether the operator answers {@code question} with yes before {@code limit} is over. Ctrl-C and the end of the input
     * count as no.
     */
    public boolean within(Duration limit, String question) throws InterruptedException {
        FutureTask<String> answer = new FutureTask<>(() -> invocation.readLine(question));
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

    private String stateAndAsk(Risk risk) {
        if (!risk.equals(Risk.Disruption.AS_SHOWN)) {
            invocation.note(risk.consequence());
        }
        return ask(risk);
    }

    private String ask(Risk risk) {
        String question = switch (risk) {
            case Risk.Disruption _ -> "Continue? (yes/no) ";
            case Risk.Loss loss -> "Type the name '" + loss.name() + "' to continue: ";
        };
        return invocation.readLine(question).strip();
    }

    private static boolean agrees(String answer, Risk risk) {
        return switch (risk) {
            case Risk.Disruption _ -> isYes(answer);
            case Risk.Loss loss -> answer.equals(loss.name());
        };
    }

    /** The hint for an answer that may have been meant as a yes. It is not repeated, because it may be a password. */
    private static Hint expected(String answer, Risk risk) {
        if (answer.toLowerCase(Locale.ROOT).matches("|n|no")) {
            return Hint.NONE;
        }
        return switch (risk) {
            case Risk.Disruption _ -> Hint.repeat("the answer must be yes or no; to continue, run the command again");
            case Risk.Loss loss ->
                Hint.repeat("the answer must be the name '%s'%s; to continue, run the command again and type that name"
                        .formatted(loss.name(), isYes(answer) ? ", not yes" : ""));
        };
    }

    /** Whether {@code answer} is {@code y} or {@code yes}, in upper or lower case. */
    public static boolean isYes(String answer) {
        return answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    }
}
