package dev.quorate.console.terminal;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.console.run.Outcome;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;
import org.jspecify.annotations.Nullable;

/**
 * Runs one line on its own thread. The first Ctrl-C stops its output at once and interrupts the thread, which cancels the
 * call it is waiting for. If the line still does not end, the second Ctrl-C abandons it.
 */
final class Foreground {

    private static final Duration TIMEOUT = Duration.ofMillis(1500);
    private static final Duration NOTICE_INTERVAL = Duration.ofMillis(300);

    private final Terminal terminal;
    private final String text;
    private final CommandStreams streams;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final long begin = System.nanoTime();
    private int interruptions;

    /** @param outcome of the line, or {@code null} for Ctrl-C */
    private record Event(@Nullable Outcome outcome) {
        static final Event INTERRUPT = new Event(null);
    }

    Foreground(Terminal terminal, String text, CommandStreams streams) {
        this.terminal = terminal;
        this.text = text;
        this.streams = streams;
    }

    /** Runs {@code line} and waits until it ends or is abandoned. */
    Outcome run(Supplier<Outcome> line) {
        SignalHandler before = terminal.handle(Signal.INT, this::interrupted);
        Thread thread = Thread.ofPlatform().daemon().name("line").start(() -> execute(line));
        try {
            return await(thread);
        } catch (InterruptedException e) {
            end(thread);
            Thread.currentThread().interrupt();
            return leftBehind();
        } finally {
            terminal.handle(Signal.INT, before);
        }
    }

    /** Lets the line delete its temporary files and release its locks, because a signal ends the program. */
    private static void end(Thread line) {
        line.interrupt();
        try {
            line.join(TIMEOUT.toMillis());
        } catch (InterruptedException _) {
            return;
        }
    }

    /** Stops the output here, because more of it would pass if another thread had to do it. */
    private void interrupted(Signal signal) {
        streams.interrupt();
        events.add(Event.INTERRUPT);
    }

    private void execute(Supplier<Outcome> line) {
        Outcome outcome = new Outcome(ExitCode.ERROR.status(), false);
        try {
            outcome = line.get();
        } finally {
            events.add(new Event(outcome));
        }
    }

    private Outcome await(Thread thread) throws InterruptedException {
        while (true) {
            Event event = interruptions == 1 ? events.poll(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) : next();
            if (event == null) {
                sayHowToLeave();
                event = events.take();
            }
            if (event.outcome != null) {
                streams.showTyping();
                return event.outcome;
            }
            if (interruptions++ > 0) {
                streams.showTyping();
                return leftBehind();
            }
            thread.interrupt();
        }
    }

    /** Waits for the next event, and shows the elapsed time meanwhile. */
    private Event next() throws InterruptedException {
        while (true) {
            Event event = events.poll(NOTICE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            if (event != null) {
                streams.waiting().end();
                return event;
            }
            streams.waiting().show(Duration.ofNanos(System.nanoTime() - begin));
        }
    }

    private void sayHowToLeave() {
        TerminalText.line(terminal, "still waiting for \"" + shown() + "\"; press Ctrl-C again to abandon it");
    }

    private Outcome leftBehind() {
        streams.cutOff();
        long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
        TerminalText.line(
                terminal,
                "stopped waiting for \"" + shown() + "\" after " + seconds
                        + " s; the command may still complete on the server");
        return new Outcome(ExitCode.INTERRUPTED.status(), false);
    }

    private String shown() {
        return Excerpt.of(text.lines().findFirst().orElse(""), 40);
    }
}
