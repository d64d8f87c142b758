package dev.quorate.change.runtime.process;

import dev.quorate.adapter.remote.PodLogLine;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.change.runtime.ForceFlag;
import dev.quorate.change.runtime.InstalledRuntime;
import dev.quorate.change.step.host.ContentComparison;
import dev.quorate.change.step.host.OwnContent;
import dev.quorate.change.step.host.WantedFile;
import dev.quorate.change.step.member.AdoptedFileGuard;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.log.LogLine;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.HostInstallation;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberOwner.Reservation;
import dev.quorate.cluster.node.MemberSite;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.ServiceUnit;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Members as processes of this machine, each started by a script and watched by Quorate's own supervisor. */
public final class ProcessRuntime extends InstalledRuntime implements HostInstallation {

    private static final Reservation NO_HOST = new Reservation(
            "{member} of {cluster} is a process on this machine, not a host",
            "its files are in {directory}, and its log is {directory}/log");

    private static final MemberOwner OWNER = MemberOwner.none(
            "local process",
            Map.of(
                    OwnerTask.LOG_IN,
                    NO_HOST,
                    OwnerTask.FORCE_IN_PLACE,
                    Reservation.NO_START_IN_PLACE,
                    OwnerTask.KEEP_SNAPSHOTS,
                    Reservation.NO_HOST_FOR_SNAPSHOTS,
                    OwnerTask.SCHEDULE,
                    new Reservation(
                            "{cluster} runs on this machine without systemd, so a timer cannot be installed",
                            "to save snapshots while the console is open, run: every 1h snapshot save")));

    @Override
    public ServiceSpec.Manager manager() {
        return ServiceSpec.Manager.PROCESS;
    }

    @Override
    public MachineAdvice advice(ClusterSpec cluster, AdviceTarget target, RunReports reports) {
        return new ProcessAdvice(target, cluster.name());
    }

    @Override
    public MemberOwner owner() {
        return OWNER;
    }

    @Override
    public MemberSite site() {
        return new LocalSite();
    }

    @Override
    public Optional<String> caption(ClusterSpec cluster) {
        return Optional.of(("%s: etcd %s as processes on this machine; the program, data and log of each member are in"
                        + " clusters/%1$s/members in Quorate's state directory")
                .formatted(cluster.name(), cluster.etcd().version()));
    }

    /** A line without a time, such as one of a stack trace, gets that of the line before it. */
    @Override
    public Optional<ServiceLog> log(ClusterSpec cluster, NodeSpec member) {
        return Optional.of((host, count) -> {
            List<PodLogLine> lines = new ArrayList<>();
            Instant time = Instant.EPOCH;
            ShellCommand tail = ShellCommand.reads("tail", "-n", count, MemberProcesses.log(host.root()));
            for (String line : host.run(tail).orThrow().lines()) {
                time = LogLine.of(line).time().orElse(time);
                lines.add(new PodLogLine(time, line));
            }
            return lines;
        });
    }

    @Override
    public HostInstallation installation() {
        return this;
    }

    @Override
    public List<Function<NodeLayout, Step>> removeService() {
        return List.of(layout ->
                new RemoveStartScript(layout.node(), layout.spec().service().file()));
    }

    @Override
    public SettingRisks risks(NodeLayout layout) throws InterruptedException {
        return ForceFlag.in(layout, "");
    }

    @Override
    public Optional<Step> writeService(NodeLayout layout, EditScope scope) {
        RenderedFile script = layout.unit().rendered();
        ContentComparison meaning = new OwnContent(layout, Optional.of(script));
        return Optional.of(AdoptedFileGuard.around(
                new WriteStartScript(new WantedFile(layout.host(), script, layout.joined(), meaning)), layout));
    }

    @Override
    public Optional<RenderedFile> render(ServiceUnit unit) {
        return Optional.of(new StartScript(unit.service(), unit.environmentFile(), unit.command()).rendered());
    }

    private record WriteStartScript(WantedFile file) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel("write unit", file.host().name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            return file.judge(file.find());
        }

        @Override
        public void apply() throws InterruptedException {
            file.write(file.find());
        }
    }

    private record RemoveStartScript(Node node, Path file) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel("remove service", node.host().name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            if (!node.files().exists(file)) {
                return StepState.done(file + " does not exist");
            }
            List<String> removal = List.of("delete " + file);
            return node.status().inactive()
                    ? StepState.needed(file + " exists", removal)
                    : StopMember.awaited(Change.all(removal));
        }

        @Override
        public void apply() throws InterruptedException {
            node.files().delete(file);
        }
    }
}
