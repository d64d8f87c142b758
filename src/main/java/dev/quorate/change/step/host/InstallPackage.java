package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Installs the distribution's etcd package. Such a package starts an etcd of its own as soon as it is installed, so the unit
 * is masked meanwhile, until the next boot at most.
 */
public record InstallPackage(Node node, List<String> packages, CheckPackage check) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Path MASK = Path.of("/run/systemd/system/etcd.service");

    private static final ShellScript INSTALL = ShellScript.file("install-packages", "install the packages");

    public InstallPackage {
        packages = List.copyOf(packages);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("install package", node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Path etcd = node.program().etcd();
        EtcdVersion wanted = node.version();
        Optional<EtcdVersion> version = EtcdProgram.versionAt(node.host(), etcd);
        if (check.of(version) instanceof StepState.Blocked blocked) {
            return blocked;
        }
        if (version.isEmpty()) {
            return StepState.needed(
                    etcd + " does not exist",
                    List.of(mask().toString(), "install " + String.join(" ", names()), unmask().toString()));
        }

        if (node.files().exists(MASK)) {
            return StepState.needed("the unit is still masked", List.of(unmask().toString()));
        }
        return StepState.done("etcd " + wanted + " at " + etcd);
    }

    @Override
    public void apply() throws InterruptedException {
        if (EtcdProgram.versionAt(node.host(), node.program().etcd()).isEmpty()) {
            node.run(mask()).orThrow();
            install();
        }
        node.run(unmask()).orThrow();
    }

    private void install() throws InterruptedException {
        CommandResult result = node.run(installation());
        if (!result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot install %s: %s"
                            .formatted(
                                    String.join(" ", names()),
                                    lastLines(result.errorText().strip())));
        }
    }

    static String lastLines(String text) {
        List<String> lines = text.lines().toList();
        return String.join("; ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
    }

    private List<String> names() throws InterruptedException {
        return PackageNames.on(node.host(), packages);
    }

    ShellCommand installation() throws InterruptedException {
        return INSTALL.changes(Stream.concat(Stream.of(node.version().toString()), names().stream())
                        .toArray())
                .within(LIMIT);
    }

    private static ShellCommand mask() {
        return ShellCommand.changes("systemctl", "mask", "--runtime", "etcd.service");
    }

    private static ShellCommand unmask() {
        return ShellCommand.changes("systemctl", "unmask", "--runtime", "etcd.service");
    }
}
