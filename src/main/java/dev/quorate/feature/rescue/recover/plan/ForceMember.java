package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.DatabaseWait;
import dev.quorate.cluster.node.LogReason;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.ServiceUnit;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes a stopped member the only one of its cluster, by starting it once with {@code force-new-cluster}. If that option stayed,
 * every restart would remove the other members again. So it is only in files below {@code /run}, which a reboot deletes, and the
 * step is not done while systemd still has the drop-in.
 *
 * @param mark a timestamp, part of the name of the copy of its data
 */
record ForceMember(Node node, String mark, Polling patience, HostRestoreTools tools) implements Step {
    private static final String OPTION = "force-new-cluster";
    private static final ShellScript START = ShellScript.file("start-once", "start the member with force-new-cluster");

    @Override
    public StepLabel label() {
        return new StepLabel("start once with " + OPTION, node.name());
    }

    /** The last by name, so that it overrides other drop-ins. */
    private Path dropIn() {
        return Path.of("/run/systemd/system", node.service() + ".d", "zz-" + OPTION + ".conf");
    }

    /** With a configuration file, etcd ignores the flags and variables of the unit. */
    private Path configuration() {
        return Path.of("/run", node.service() + "-" + OPTION + ".yml");
    }

    private Path copy() throws InterruptedException {
        return MemberStorage.of(node, mark).getFirst().parked();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (isAlone() && !hasRemains()) {
            return StepState.done("it is the only member" + (node.isPod() ? "" : ", and the drop-in has been removed"));
        }
        return StepState.needed(
                "writes that only the other members have are lost",
                node.isPod()
                        ? List.of(
                                "copy the member's data to " + copy(),
                                "run etcd from the pod's image once on that data, outside the pod")
                        : List.of(
                                "copy the member's data to " + copy(),
                                "start the member with " + dropIn(),
                                "delete that file and stop the member"));
    }

    private boolean isAlone() throws InterruptedException {
        return Survivors.look(node)
                .flatMap(found -> found.data().database())
                .filter(database -> database.cluster().members().size() == 1)
                .isPresent();
    }

    private boolean hasRemains() throws InterruptedException {
        if (node.isPod()) {
            return node.host().files().stat(DataSalvage.workDirectory(node)).isPresent();
        }
        String loaded = node.host()
                .run(ShellCommand.reads("systemctl", "show", "-p", "DropInPaths", "--", node.service()))
                .orThrow()
                .text();
        return loaded.contains(dropIn().toString())
                || !node.host()
                        .files()
                        .stats(List.of(dropIn(), configuration()))
                        .isEmpty();
    }

    @Override
    public void apply() throws InterruptedException {
        Host host = node.host();
        host.services().stop(node.service()); // systemd may be about to restart one that has died
        host.run(DataSalvage.COPY
                        .changes(node.data(), node.logDirectory(), copy())
                        .within(DataSalvage.LIMIT))
                .orThrow();
        new DataSalvage(Survivors.look(node).orElseThrow(), tools).commit(host, node.logDirectory());
        if (node.isPod()) {
            runOutsideOfPod(host);
        } else {
            start(host);
        }
        boolean alone = DatabaseWait.toLoad(List.of(node), patience).until(this::isAlone);
        host.services().stop(node.service());
        host.files().delete(configuration());
        if (!alone) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcd did not remove the other members: " + LogReason.of(node),
                    "a copy of the original data is in " + copy());
        }
    }

    /** A manifest outlives a reboot, and the kubelet would start the pod with the option again and again. */
    private void runOutsideOfPod(Host host) throws InterruptedException {
        Path directory = DataSalvage.workDirectory(node);
        host.run(DataSalvage.COPY.changes("", "", directory)).orThrow();
        host.run(ShellCommand.changes("ln", "-s", "--", node.dataDirectory(), directory.resolve("data")))
                .orThrow();
        DataSalvage.applyLog(node, directory, tools);
        host.files().delete(directory);
    }

    private void start(Host host) throws InterruptedException {
        NodeSettings forced = node.settings().with(Setting.ofFlag(OPTION).orElseThrow(), true);
        host.files()
                .write(
                        configuration(),
                        ConfigurationForm.YAML_FILE
                                .render(forced, node.program().version())
                                .getBytes(StandardCharsets.UTF_8),
                        node.access(FileAccess.PRIVATE));
        String text = "[Service]\nRestart=no\nTimeoutStartSec=0\nExecStart=\nExecStart=%s --config-file %s\n"
                .formatted(
                        ServiceUnit.word(node.program().etcd().toString()),
                        ServiceUnit.word(configuration().toString()));
        host.run(START.changes(node.service(), dropIn())
                        .withInput(text.getBytes(StandardCharsets.UTF_8))
                        .within(DataSalvage.LIMIT))
                .orThrow();
    }
}
