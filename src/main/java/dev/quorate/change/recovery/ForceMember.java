package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.salvage.LogReplay;
import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.change.step.member.DestructiveStep;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.data.DatabaseWait;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.ForcedStart;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes a stopped member the only one of its cluster, by starting it once with {@code force-new-cluster}. See {@link ForcedStart}.
 *
 * @param mark a timestamp, part of the name of the copy of its data
 */
record ForceMember(Node node, String mark, Polling polling, HostRestoreTools tools) implements DestructiveStep {
    private static final String OPTION = "force-new-cluster";

    @Override
    public Optional<Node> affected() {
        return Optional.of(node);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("start once with " + OPTION, node.name());
    }

    private Path copy() throws InterruptedException {
        return MemberStorage.of(node, mark).getFirst().parked();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (isAlone() && !forced().hasRemains()) {
            return StepState.done(forced().result());
        }
        List<String> changes = new ArrayList<>(List.of("copy the member's data to " + copy()));
        changes.addAll(forced().changes());
        return StepState.needed(Loss.of(Loss.Kind.OTHER_MEMBERS).text(node.name()), changes);
    }

    private boolean isAlone() throws InterruptedException {
        return MemberData.of(node)
                .flatMap(DataDirectory::database)
                .filter(database -> database.cluster().members().size() == 1)
                .isPresent();
    }

    @Override
    public void apply() throws InterruptedException {
        Host host = node.host();
        node.services().stop(node.service()); // systemd may be about to restart one that has died
        host.run(LogReplay.COPY
                        .changes(node.data(), node.logDirectory(), copy())
                        .within(LogReplay.TIMEOUT))
                .orThrow();
        LogReplay.commit(host, MemberData.of(node).orElseThrow(), node.logDirectory());
        forced().start(directory -> LogReplay.applyLog(host, tools.etcd(node, directory), directory));
        boolean alone = DatabaseWait.toLoad(List.of(node), polling).until(this::isAlone);
        node.services().stop(node.service());
        forced().removeRemains();
        if (!alone) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcd did not remove the other members: " + LogReason.of(node),
                    "a copy of the original data is in " + copy());
        }
    }

    private ForcedStart forced() {
        return node.runtime().lifeCycle().forcedStart(node).orElseThrow();
    }
}
