package dev.quorate.change.step.host;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeProgram;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives a member that is a process of this machine its own etcd program, as a hard link if the file system allows it, else as
 * a copy. So each member can be upgraded on its own, as on real hosts.
 */
record LinkBinaries(String title, Node node, List<NodeProgram> programs, VersionChange version) implements Step {

    LinkBinaries {
        programs = List.copyOf(programs);
    }

    @Override
    public Optional<StepState.Blocked> missingInput() throws InterruptedException {
        return InstallBinaries.missingSource(node, programs);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(title, node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<Change> changes = new ArrayList<>();
        for (NodeProgram program : programs) {
            Path source = source(program);
            if (!Files.exists(source)) {
                return version.untilFetched();
            }
            if (!isRight(program)) {
                if (program.target().equals(node.program().etcd())) {
                    changes.addAll(version.changes());
                }
                changes.add(Change.file(program.target(), "(" + program.access() + ")"));
            }
        }
        return changes.isEmpty()
                ? InstallBinaries.theRightOne(node, programs)
                : StepState.needed("binaries are missing or different", changes);
    }

    private Path source(NodeProgram program) throws InterruptedException {
        return program.source().of(node.host().facts().releaseArchitecture()).file();
    }

    private boolean isRight(NodeProgram program) throws InterruptedException {
        var installed = new InstalledBuild(node, program);
        return isSame(source(program), program.target())
                || (Files.isExecutable(program.target())
                        && installed.hasVersion()
                        && installed.isIntact(PresentFiles.of(node, List.of(program.target()))));
    }

    private static boolean isSame(Path source, Path target) {
        try {
            return Files.exists(target) && Files.mismatch(source, target) < 0;
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.IO, "cannot compare %s with %s: %s".formatted(target, source, e.getMessage()), e);
        }
    }

    @Override
    public void apply() throws InterruptedException {
        for (NodeProgram program : programs) {
            Path source = source(program);
            if (!isRight(program)) {
                node.files().link(source, program.target());
            }
        }
    }
}
