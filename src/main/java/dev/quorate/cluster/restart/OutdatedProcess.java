package dev.quorate.cluster.restart;

import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;

/**
 * A process that is older than its program or files. Only the host is asked, so a pending restart is found no matter who
 * changed the files, and even if the console that changed them was interrupted. The wanted program is compared with the
 * running one, and the modification time of a file with the start time. Drop-ins that others added to the unit
 * (systemd.unit(5)) count too, whether the console knows them or not.
 *
 * <p>Certificates and keys do not count: since 3.2, etcd reads them again for each connection (etcd issue 7576). The CA
 * certificate does count.
 *
 * @param files files that are read only at the start
 */
public record OutdatedProcess(Node node, List<Path> files) implements RestartCause {

    public OutdatedProcess {
        files = List.copyOf(files);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> newer = node
                .services()
                .changedSinceStart(node.service(), node.program().etcd(), files)
                .stream()
                .map(Path::toString)
                .toList();
        return newer.isEmpty()
                ? StepState.done()
                : StepState.needed("etcd was started before %s changed".formatted(String.join(" and ", newer)));
    }
}
