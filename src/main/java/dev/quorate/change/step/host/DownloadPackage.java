package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Downloads the packages of the member's version of etcd on its host, where the package manager verifies them. */
public record DownloadPackage(Node node, List<String> packages) implements Step {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final ShellScript CHANGE = ShellScript.file("change-packages", "change the version of the packages");

    public DownloadPackage {
        packages = List.copyOf(packages);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("download package", node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return node.run(CHANGE.reads(arguments("downloaded")).within(LIMIT)).succeeded()
                ? StepState.done()
                : StepState.needed(
                        "not downloaded yet",
                        List.of("download %s %s".formatted(String.join(" ", names()), node.version())));
    }

    @Override
    public void apply() throws InterruptedException {
        run("download");
    }

    /** Runs the package manager: {@code download} or {@code install}. */
    void run(String action) throws InterruptedException {
        CommandResult result = node.run(CHANGE.changes(arguments(action)).within(LIMIT));
        if (!result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    InstallPackage.lastLines(result.errorText().strip()),
                    "choose a version that the hosts can install, or set \"source: release\" and \"directory:"
                            + " /usr/local/bin\" under etcd in the cluster file and run 'cluster up'");
        }
    }

    List<String> names() throws InterruptedException {
        return PackageNames.on(node.host(), packages);
    }

    private Object[] arguments(String action) throws InterruptedException {
        return Stream.concat(Stream.of(action, node.version().toString()), names().stream())
                .toArray();
    }
}
