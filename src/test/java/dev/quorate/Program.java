package dev.quorate;

import dev.quorate.console.run.StreamQuestions;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.output.Surface;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The program as a process starts it, within this one, with a home and an environment of its own. */
public final class Program {

    private final Map<String, String> environment = new HashMap<>();
    private Surface surface = Surface.PIPE;
    private Consumer<String> listener = note -> {};
    private Supplier<ByteArrayOutputStream> outputs = ByteArrayOutputStream::new;

    public Program(Path home) {
        environment.put("QUORATE_HOME", home.toString());
    }

    /** Tells {@code notes} at once what standard error gets. */
    public Program noting(List<String> notes) {
        return noting(notes::add);
    }

    /** The program waits until {@code notes} has taken each line of standard error. */
    public Program noting(Consumer<String> notes) {
        listener = notes;
        return this;
    }

    /** Writes standard output down here, where it can be read while the program runs. */
    public Program writing(ByteArrayOutputStream written) {
        outputs = () -> written;
        return this;
    }

    /** What a run came to. */
    public record Result(int status, String output, List<String> error) {}

    /** Writes results as for a terminal of 80 columns. */
    public Program atTerminal() {
        surface = Surface.terminal(80);
        return this;
    }

    public Program with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** With the variables by which it finds etcd. */
    public Program findingEtcd() {
        for (String variable : List.of("HOME", "PATH", "QUORATE_CACHE")) {
            Optional.ofNullable(System.getenv(variable)).ifPresent(value -> with(variable, value));
        }
        return this;
    }

    public Result run(String... words) {
        return runWith("", words);
    }

    /** Runs in the background, until it ends or is interrupted. */
    public Running start(String... words) {
        var output = new ByteArrayOutputStream();
        writing(output);
        var task = new FutureTask<>(() -> run(words));
        return new Running(task, output, Thread.ofPlatform().daemon().start(task));
    }

    /** A run that may not have ended. */
    public record Running(FutureTask<Result> task, ByteArrayOutputStream output, Thread thread) {

        public String written() {
            return output.toString(StandardCharsets.UTF_8);
        }

        public boolean done() {
            return task.isDone();
        }

        public void interrupt() {
            thread.interrupt();
        }

        public Result result() throws Exception {
            return task.get(30, TimeUnit.SECONDS);
        }
    }

    /** @param input what standard input holds */
    public Result runWith(String input, String... words) {
        var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream out = outputs.get();
        List<String> error = Collections.synchronizedList(new ArrayList<>());
        var streams = new Streams(
                in,
                out,
                line -> {
                    error.add(line);
                    listener.accept(line);
                },
                surface,
                new StreamQuestions(in, false));
        int status = QuorateApplication.run(new ProgramStart(List.of(words), environment, streams, false));
        return new Result(status, out.toString(StandardCharsets.UTF_8), error);
    }
}
