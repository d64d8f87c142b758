package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeProgram;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/** Names the present and the new version in the plan of a step that replaces a member's etcd. The host is asked once. */
final class VersionChange {

    private final Node node;
    private final boolean replacesEtcd;
    private volatile Optional<List<Change>> found = Optional.empty();

    VersionChange(Node node, List<NodeProgram> programs) {
        this.node = node;
        this.replacesEtcd = programs.stream()
                .anyMatch(program -> program.target().equals(node.program().etcd()));
    }

    /** The state of the step while this machine does not have the new binaries. */
    StepState untilFetched() throws InterruptedException {
        return new StepState.UnknownUntil(
                FetchBinaries.TITLE, "this machine does not have the new binaries", "", changes());
    }

    /** None if the version stays the same, or if there is no etcd that runs. */
    List<Change> changes() throws InterruptedException {
        if (found.isEmpty() && replacesEtcd) {
            found = Optional.of(
                    between(EtcdProgram.versionAt(node.host(), node.program().etcd()), node.version()));
        }
        return found.orElse(List.of());
    }

    static List<Change> between(Optional<EtcdVersion> present, EtcdVersion wanted) {
        if (present.isEmpty() || present.get().equals(wanted)) {
            return List.of();
        }
        String versions = "etcd from %s to %s".formatted(present.get(), wanted);
        return List.of(
                wanted.atLeast(present.get())
                        ? Change.of("upgrade " + versions)
                        : new Change.WarningChange("this is a downgrade of " + versions));
    }
}
