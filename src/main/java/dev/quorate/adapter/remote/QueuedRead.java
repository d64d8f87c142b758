package dev.quorate.adapter.remote;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.concurrent.Survey;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A read that is sent to a host together with others, and has its own status and time limit. */
public final class QueuedRead {

    /** A read that takes longer is not repeated unasked, and nobody waits behind it. */
    private static final Duration SLOW = Duration.ofSeconds(2);

    private final ShellCommand command;
    private final long asked = ReadScope.now();
    private final CompletableFuture<Optional<CommandResult>> result = new CompletableFuture<>();
    private final Optional<Survey> survey = Survey.current();
    private volatile long progressed = asked;
    private volatile boolean begun;
    private volatile boolean quick;

    QueuedRead(ShellCommand command) {
        this.command = command;
    }

    public ShellCommand command() {
        return command;
    }

    long asked() {
        return asked;
    }

    /** Whether other reads are about to join this one. */
    public boolean expectsMore() {
        return survey.filter(Survey::isComputing).isPresent();
    }

    /** A read before this one has ended. */
    public void advance() {
        progressed = ReadScope.now();
    }

    /** It is this read's turn, and its own time limit applies. */
    public void begin() {
        advance();
        begun = true;
    }

    public void answer(CommandResult found) {
        quick = !isLate() && !command.isLong();
        result.complete(Optional.of(found));
    }

    public void fail(OperatorException failure) {
        result.completeExceptionally(failure);
    }

    /** Whoever needs the result must ask the host again. Has no effect after the read has ended. */
    public void abandon() {
        result.complete(Optional.empty());
    }

    /** Runs the read on the calling thread, so that an interruption ends it on the host. */
    void make(Pending.Work<CommandResult> work) throws InterruptedException {
        begin();
        try {
            answer(work.run());
        } finally {
            abandon();
        }
    }

    /** Empty if the read was abandoned, or is held up by a slow one. */
    Optional<CommandResult> await() throws InterruptedException {
        while (true) {
            try {
                return result.get(SLOW.toMillis() / 10, TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw ParallelWork.failure(e);
            } catch (TimeoutException _) {
                if (!begun && isLate()) {
                    return Optional.empty();
                }
            }
        }
    }

    private boolean isLate() {
        return ReadScope.now() - progressed > SLOW.toNanos();
    }

    boolean wasQuick() {
        return quick;
    }

    boolean hasFailed() {
        return result.isDone()
                && (result.isCompletedExceptionally() || result.resultNow().isEmpty());
    }
}
