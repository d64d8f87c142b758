package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.console.run.Questions;
import dev.quorate.console.run.StreamQuestions;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.output.Surface;
import dev.quorate.session.ContextStore;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.DefaultAfterScript;
import dev.quorate.testing.Waits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;

/** The program as a process starts it, within this one, with a home and an environment of its own. */
public final class Program {

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> leadingOptions = new ArrayList<>();
    private final List<String> trailingOptions = new ArrayList<>();
    private Optional<Clock> clock = Optional.empty();
    private Surface surface = Surface.PIPE;
    private Consumer<String> listener = note -> {};
    private Supplier<ByteArrayOutputStream> outputs = ByteArrayOutputStream::new;

    private Optional<Questions> person = Optional.empty();

    public Program(Path home) {
        environment.put("QUORATE_HOME", home.toString());
        environment.put("QUORATE_ETCD_RELEASES", "none");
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
    public record Result(int status, String output, List<String> error) {

        public String errorText() {
            return String.join("\n", error);
        }

        /** Standard output, followed by standard error. */
        public String text() {
            return output + errorText();
        }
    }

    /** {@code operator} answers the questions, in place of standard input. */
    public Program asking(Questions operator) {
        person = Optional.of(operator);
        return this;
    }

    /** Writes results as for a terminal of 80 columns. */
    public Program atTerminal() {
        surface = Surface.terminal(80);
        return this;
    }

    /** Writes results as for a terminal of 80 columns and 24 rows. */
    public Program atSmallTerminal() {
        surface = Surface.terminal(() -> 80, () -> 24);
        return this;
    }

    public Program with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Uses {@code other} in place of the system's clock. */
    public Program withClock(Clock other) {
        clock = Optional.of(other);
        return this;
    }

    /** Puts {@code options} before the arguments of every run. */
    public Program withLeadingOptions(List<String> options) {
        leadingOptions.addAll(options);
        return this;
    }

    /** Puts {@code options} after the arguments of every run. */
    public Program withTrailingOptions(List<String> options) {
        trailingOptions.addAll(options);
        return this;
    }

    public Program withEndpoints(String endpoints) {
        return with("ETCDCTL_ENDPOINTS", endpoints);
    }

    /** Both timeouts have a unit, as in {@code 20s}. */
    public Program withTimeouts(String dial, String command) {
        return with("ETCDCTL_DIAL_TIMEOUT", dial).with("ETCDCTL_COMMAND_TIMEOUT", command);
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

    /** Runs one command whose arguments are separated by spaces. Quotes have no meaning. */
    public Result runCommand(String command) {
        return run(words(command));
    }

    /** Runs commands of the console's language, as {@code -c} does. */
    public Result runScript(String script) {
        return run("-c", script);
    }

    /** Runs the program and asserts that its exit status is 0. */
    public Result succeeds(String... words) {
        Result result = run(words);
        assertThat(result.status())
                .as("%s%n%s", String.join(" ", words), result.text())
                .isZero();
        return result;
    }

    /** Runs the program and asserts that its exit status is not 0. */
    public Result fails(String... words) {
        Result result = run(words);
        assertThat(result.status())
                .as("%s%n%s", String.join(" ", words), result.text())
                .isNotZero();
        return result;
    }

    public Result commandSucceeds(String command) {
        return succeeds(words(command));
    }

    public Result commandFails(String command) {
        return fails(words(command));
    }

    public Result scriptSucceeds(String script) {
        return succeeds("-c", script);
    }

    public Result scriptFails(String script) {
        return fails("-c", script);
    }

    private static String[] words(String command) {
        return command.strip().split(" +");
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

        /** A wait that fails at once, with the exit status and the output, if the program has exited. */
        public ConditionFactory await(String what) {
            return Waits.await(what, () -> done() ? Optional.of(describeExit()) : Optional.empty());
        }

        private String describeExit() {
            if (task.state() == Future.State.FAILED) {
                return "threw " + task.exceptionNow();
            }
            Result result = task.resultNow();
            return "exited with status %d:%n%s".formatted(result.status(), result.text());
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
                person.orElseGet(() -> new StreamQuestions(in, false)));
        List<String> arguments = new ArrayList<>(leadingOptions);
        arguments.addAll(List.of(words));
        arguments.addAll(trailingOptions);
        Optional<DefaultAfterScript> after = arguments.contains("-c") || arguments.contains("run")
                ? Optional.of(new DefaultAfterScript(new ContextStore(StateDirectory.of(environment))))
                : Optional.empty();
        int status = run(new ProgramStart(List.copyOf(arguments), environment, streams, false));
        after.ifPresent(script -> script.select(String.join("\n", List.copyOf(error))));
        return new Result(status, out.toString(StandardCharsets.UTF_8), error);
    }

    private int run(ProgramStart start) {
        if (clock.isEmpty()) {
            return QuorateApplication.run(start);
        }
        try (QuorateWiring parts = QuorateWiring.of(start, new GrpcClients(), clock.get())) {
            return QuorateApplication.run(start, parts);
        }
    }
}
