package dev.quorate.adapter.kubernetes;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.JobScope;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user's kubectl, pinned to one namespace of one context. Its output passes through pipes and never through a file, because it
 * can contain Secrets. {@link KubectlProblem#of(Throwable)} tells the failures apart.
 *
 * @param kubeconfig kubectl's default if empty
 */
public record Kubectl(String program, Optional<Path> kubeconfig, String context, String namespace) {

    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_ERROR_LENGTH = 400;
    private static final String INSTALL = "install kubectl, and add its directory to PATH";

    public Kubectl(Optional<Path> kubeconfig, String context, String namespace) {
        this("kubectl", kubeconfig, context, namespace);
    }

    /** @param context the current context of the kubeconfig if empty; it is looked up only now */
    public static Kubectl pinned(Optional<Path> kubeconfig, Optional<String> context, String namespace)
            throws InterruptedException {
        if (context.isPresent()) {
            return new Kubectl(kubeconfig, context.get(), namespace);
        }
        CommandResult current =
                new Kubectl(kubeconfig, "", namespace).run(List.of("config", "current-context"), new byte[0], TIMEOUT);
        if (!current.succeeded() || current.text().isBlank()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot determine the current context of kubectl: "
                            + Excerpt.of(current.errorText().strip(), MAX_ERROR_LENGTH),
                    "specify the kubeconfig with --kubeconfig, or a context with --kube-context");
        }
        return new Kubectl(kubeconfig, current.text().strip(), namespace);
    }

    /** For messages: {@code namespace milvus of context prod}. */
    public String place() {
        return "namespace %s of context %s".formatted(namespace, context);
    }

    /** The whole command line for {@code arguments}. */
    public List<String> words(List<String> arguments) {
        List<String> words = new ArrayList<>(List.of(program));
        kubeconfig.ifPresent(file -> words.add("--kubeconfig=" + file));
        words.add("--context=" + context);
        words.add("--namespace=" + namespace);
        words.addAll(arguments);
        return words;
    }

    /** The command as the operator can type it. */
    public String line(String... arguments) {
        return command(List.of(arguments)).line();
    }

    /** The object; empty only if the API server says that it does not exist. */
    public Optional<PlainValue> get(String kind, String name) throws InterruptedException {
        return json(text(kind, name));
    }

    /** Like {@link #get}, as JSON or the empty string. */
    public String text(String kind, String name) throws InterruptedException {
        Optional<String> quick = ApiProxy.get(this, kind, name);
        return quick.isPresent()
                ? quick.get()
                : read(
                        "read %s %s".formatted(kind, name),
                        List.of("get", kind, "--ignore-not-found", "--output=json", "--", name));
    }

    private String read(String purpose, List<String> arguments) throws InterruptedException {
        String text = require(purpose, arguments, new byte[0], TIMEOUT).text();
        ApiProxy.start(this);
        return text;
    }

    /** @param options such as {@code --selector=app=etcd} */
    public List<PlainValue> list(String kinds, String... options) throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("get", kinds, "--output=json"));
        arguments.addAll(List.of(options));
        Optional<String> quick = ApiProxy.list(this, kinds, options);
        return json(quick.isPresent() ? quick.get() : read("list " + kinds, arguments))
                .map(list -> list.get("items").items())
                .orElse(List.of());
    }

    /** Like {@link #list}, but empty if the user may not list them. */
    public List<PlainValue> listIfPermitted(String kinds, String... options) throws InterruptedException {
        return tryList(kinds, options).orElse(List.of());
    }

    /** Empty if the user may not list them. */
    public Optional<List<PlainValue>> tryList(String kinds, String... options) throws InterruptedException {
        try {
            return Optional.of(list(kinds, options));
        } catch (OperatorException e) {
            if (!KubectlProblem.of(e).equals(Optional.of(KubectlProblem.FORBIDDEN))) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Like {@link #get}, but also empty if the user may not list such objects. */
    public Optional<PlainValue> getIfPermitted(String kinds, String name) throws InterruptedException {
        return listIfPermitted(kinds, "--field-selector=metadata.name=" + name).stream()
                .findFirst();
    }

    private Optional<PlainValue> json(String text) {
        return JsonReader.values(
                        text,
                        fault -> failure(
                                "read the output of kubectl",
                                KubectlProblem.OTHER,
                                "invalid JSON in line " + fault.line()))
                .stream()
                .findFirst();
    }

    public CommandResult require(String purpose, String... arguments) throws InterruptedException {
        return require(purpose, List.of(arguments), new byte[0], TIMEOUT);
    }

    /**
     * @param purpose completes "cannot": {@code delete pod etcd-0}
     * @throws OperatorException unless kubectl succeeds
     */
    public CommandResult require(String purpose, List<String> arguments, byte[] input, Duration timeout)
            throws InterruptedException {
        CommandResult result = run(arguments, input, timeout);
        if (!result.succeeded()) {
            throw failure(purpose, result.errorText());
        }
        return result;
    }

    /**
     * Runs kubectl, whatever its exit status.
     *
     * @throws OperatorException if it cannot be started, or does not finish within {@code timeout}
     */
    public CommandResult run(List<String> arguments, byte[] input, Duration timeout) throws InterruptedException {
        return execute(command(arguments).withInput(input).within(timeout));
    }

    private ShellCommand command(List<String> arguments) {
        return new ShellCommand(words(arguments), ShellCommand.Access.READS, new byte[0], TIMEOUT, Optional.empty());
    }

    CommandResult execute(ShellCommand command) throws InterruptedException {
        Process process = launch(command.words());
        try {
            FutureTask<byte[]> output = drain(process.getInputStream());
            FutureTask<byte[]> errors = drain(process.getErrorStream());
            Daemons.start("kubectl input", () -> feed(process, command.input()));
            long timeout = command.limit().toMillis();
            if (!process.waitFor(timeout, TimeUnit.MILLISECONDS)) {
                throw new TimeoutException();
            }
            return new CommandResult(
                    context,
                    command,
                    process.exitValue(),
                    output.get(timeout, TimeUnit.MILLISECONDS),
                    errors.get(timeout, TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            throw failure(
                    "reach Kubernetes",
                    KubectlProblem.UNREACHABLE,
                    "kubectl did not finish within %d s"
                            .formatted(command.limit().toSeconds()));
        } catch (ExecutionException e) {
            throw failure("read the output of kubectl", KubectlProblem.OTHER, String.valueOf(e.getMessage()));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    Process launch(List<String> words) {
        try {
            return new ProcessBuilder(JobScope.commandLine(words)).start();
        } catch (IOException e) {
            throw new OperatorException(
                    new Failure(
                            "cannot start " + words.getFirst() + ", which Quorate uses to reach Kubernetes",
                            INSTALL,
                            ExitCode.ERROR),
                    KubectlProblem.NOT_INSTALLED.asCause());
        }
    }

    private static FutureTask<byte[]> drain(InputStream stream) {
        FutureTask<byte[]> content = new FutureTask<>(stream::readAllBytes);
        Daemons.start("kubectl output", content);
        return content;
    }

    private static void feed(Process process, byte[] input) {
        try (OutputStream stream = process.getOutputStream()) {
            stream.write(input);
        } catch (IOException _) {
            // the exit status shows whether the unread input matters
        }
    }

    /** The failure of a kubectl that has printed {@code errorOutput}. Its last line is the error; those before are retries. */
    public OperatorException failure(String purpose, String errorOutput) {
        List<String> lines = errorOutput.strip().lines().toList();
        String reason = lines.isEmpty() ? "kubectl failed without a message" : lines.getLast();
        return failure(purpose, KubectlProblem.of(errorOutput), Excerpt.of(reason, MAX_ERROR_LENGTH));
    }

    private OperatorException failure(String purpose, KubectlProblem problem, String reason) {
        String hint = switch (problem) {
            case NO_CONTEXT -> "check the kubeconfig; 'kubectl config get-contexts' lists its contexts";
            case NOT_LOGGED_IN -> "log in to Kubernetes again, and check with: " + line("get", "pods");
            case QUOTA ->
                "raise that ResourceQuota, or free some of it; to see its use, run: " + line("describe", "quota");
            case LIMIT_RANGE ->
                "make the LimitRange and the resources in the template agree; to see it, run: "
                        + line("describe", "limits");
            case POLICY -> "ask for an exception from that policy for the pods of this namespace";
            case FORBIDDEN ->
                "ask for %s (the role edit has all that a repair needs); to list yours, run: %s"
                        .formatted(permission(reason), line("auth", "can-i", "--list"));
            case UNREACHABLE -> "check the connection with: " + line("get", "pods");
            case NOT_INSTALLED -> INSTALL;
            case NOT_FOUND, ALREADY_EXISTS, CONFLICT, OTHER -> null;
        };
        ExitCode code = problem == KubectlProblem.UNREACHABLE ? ExitCode.BAD_CONNECTION : ExitCode.ERROR;
        Refusal refusal = problem.isDenial() ? Refusal.KUBERNETES_DENIES : Refusal.NONE;
        return new OperatorException(
                new Failure("cannot %s in %s: %s".formatted(purpose, place(), reason), hint, code, refusal),
                problem.asCause());
    }

    private static String permission(String reason) {
        Matcher denied = Pattern.compile("cannot (\\w+) resource \"([\\w/]+)\"").matcher(reason);
        return denied.find()
                ? "the permission to %s %s".formatted(denied.group(1), denied.group(2))
                : "this permission";
    }
}
