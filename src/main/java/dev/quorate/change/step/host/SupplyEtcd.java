package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.HostRelease;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeProgram;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * For a cluster whose etcd was already on its hosts: installs the release of the same version on a host that has none. An etcd
 * that is there is only checked, because something else may use it.
 *
 * @param releases by architecture
 */
public record SupplyEtcd(Node node, List<NodeProgram> programs, Function<String, HostRelease> releases)
        implements Step {

    public SupplyEtcd {
        programs = List.copyOf(programs);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check binaries", node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Path etcd = node.program().etcd();
        if (node.files().exists(etcd)) {
            return new CheckBinaries(node).inspect();
        }
        List<Change> changes = new ArrayList<>();
        changes.add(Change.file(etcd, "(from the etcd %s release)".formatted(node.version())));
        FetchBinaries.source(release(), node.host()).ifPresent(changes::add);
        return StepState.needed(etcd + " does not exist", changes);
    }

    /** Installs etcd itself last, so that an interrupted run is repeated. */
    @Override
    public void apply() throws InterruptedException {
        release().provide("etcd", node.host());
        Map<Path, FileFacts> present =
                node.files().stats(programs.stream().map(NodeProgram::target).toList());
        Step install = InstallBinaries.of(
                node,
                programs.stream()
                        .filter(program -> !present.containsKey(program.target()))
                        .sorted(Comparator.comparing(program ->
                                program.target().equals(node.program().etcd())))
                        .toList());
        switch (install.inspect()) {
            case StepState.Needed _ -> install.apply();
            case StepState.Done _ -> {}
            case StepState.Blocked blocked -> throw blocked.failure();
            case StepState.UnknownUntil _ ->
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the etcd %s release on this machine does not contain all binaries that etcd.programs lists"
                                .formatted(node.version()),
                        "remove the missing binary from etcd.programs in the cluster file, or install etcd on the"
                                + " host manually");
        }
    }

    private HostRelease release() throws InterruptedException {
        return releases.apply(node.host().facts().releaseArchitecture());
    }
}
