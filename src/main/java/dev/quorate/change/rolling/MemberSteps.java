package dev.quorate.change.rolling;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.host.PrepareDirectories;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.IdentityGuard;
import dev.quorate.change.step.member.MoveData;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.RestartUnresponsiveMember;
import dev.quorate.change.step.member.RestartWithinQuorum;
import dev.quorate.change.step.member.UpdateMember;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeDirectory;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.restart.AwaitedChanges;
import dev.quorate.cluster.restart.AwaitedChanges.Awaited;
import dev.quorate.cluster.restart.OutdatedProcess;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.RememberingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterCertificates;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The steps that install what a member is started with, and the reasons they give for a restart. */
public record MemberSteps(
        NodeLayout layout,
        RememberingStep program,
        RememberingStep certificates,
        Optional<RememberingStep> configuration,
        Optional<RememberingStep> unit) {

    public static MemberSteps of(NodeLayout layout, Step program, Step certificates, String mark, EditScope scope) {
        return new MemberSteps(
                layout,
                new RememberingStep(program),
                new RememberingStep(certificates),
                layout.runtime()
                        .settings()
                        .writeConfiguration(layout, mark, scope)
                        .map(step -> new RememberingStep(new IdentityGuard(step, layout))),
                layout.runtime()
                        .settings()
                        .writeService(layout, scope)
                        .map(step -> new RememberingStep(new IdentityGuard(step, layout))));
    }

    /** Whether it gets another name, address, port or data directory. */
    public boolean moves() {
        return layout.move().isPresent();
    }

    /** The steps that write its configuration and its unit. */
    public List<Step> settings() {
        return Stream.<Step>concat(configuration.stream(), unit.stream()).toList();
    }

    /**
     * Moves the member to the addresses, ports and data directory of the cluster file. It is restarted even if it has been
     * stopped, because its data is moved while it is down.
     */
    public SwitchMember moving(OperationContext cluster, boolean outage) {
        Node node = layout.node();
        Node former = layout.former().orElse(node);
        RunningCluster etcd = cluster.etcd();
        List<NodeDirectory> data = layout.directories().stream()
                .filter(directory -> directory.path().equals(node.dataDirectory()))
                .map(directory -> layout.adopted() ? directory.asShared() : directory)
                .toList();
        List<RestartCause> causes = new ArrayList<>(restartCauses());
        causes.add(() -> node.status().alive() ? StepState.done() : StepState.needed("the member is stopped"));
        List<Step> steps = new ArrayList<>(List.of(
                program,
                new UpdateMember(new JoiningMember(node), etcd),
                new PrepareDirectories(node.host(), data),
                new MoveData(former, node, etcd, outage, cluster.timestamp())));
        steps.addAll(settings());
        var restart = new RestartMember(
                layout.withoutData().node(), causes, etcd, ExpectedVotes.NONE, RestartRules.allowing(outage));
        if (!former.stateDirectories().equals(node.stateDirectories())) {
            // the previous files would not find the data
            return new SwitchMember(SwitchMember.MOVE, node.name(), steps, restart);
        }
        List<Step> undo = List.of(new UpdateMember(new JoiningMember(former), etcd));
        return new SwitchMember(SwitchMember.MOVE, node.name(), steps, new WayBack(restart, this::changedFiles, undo));
    }

    /** The files and directories that its steps may change, according to their last inspection. */
    public Set<Path> changedFiles() throws InterruptedException {
        Set<Path> files = new LinkedHashSet<>();
        if (program.last() instanceof StepState.Needed) {
            files.add(layout.node().program().etcd());
        }
        if (certificates.last() instanceof StepState.Needed) {
            files.addAll(certificateFiles(layout));
        }
        if (Stream.concat(configuration.stream(), unit.stream())
                .anyMatch(step -> step.last() instanceof StepState.Needed)) {
            files.addAll(layout.runtime().settings().files(layout));
            layout.directories().forEach(directory -> files.add(directory.path()));
            files.addAll(layout.node().stateDirectories());
        }
        return files;
    }

    static List<Path> certificateFiles(NodeLayout layout) {
        var places = new ClusterCertificates(layout.spec());
        return Stream.concat(places.targets(layout.member()).stream(), places.authorityCopy(layout.member()).stream())
                .toList();
    }

    /** Whether its binary will be replaced, or must be fetched before that can be known. */
    boolean changesProgram() throws InterruptedException {
        Awaited change = ofProgram();
        change.inspect();
        return change.isOpen() || program.last() instanceof StepState.UnknownUntil;
    }

    /** Whether lines of its configuration or unit will change. */
    boolean changesSettings() throws InterruptedException {
        for (Awaited change : ofSettings()) {
            change.inspect();
            if (change.isOpen()) {
                return true;
            }
        }
        return false;
    }

    /** Restarts the member if it is outdated and does not answer. */
    public Step restartIfSilent(OperationContext cluster, boolean outage) {
        RestartCause outdated = () -> RestartCause.first(restartCauses()).inspect();
        var expected = new ExpectedVotes(OperationContext.nodes(cluster.current()), List.of());
        return new RestartUnresponsiveMember(
                layout.node(),
                cluster.etcd(List.of(layout)),
                outage ? outdated : new RestartWithinQuorum(outdated, layout.node(), cluster.etcd(), expected));
    }

    /**
     * The reasons to restart a running member: its process does not match the cluster file, or will not match it once
     * the other steps are done.
     */
    List<RestartCause> restartCauses() {
        return causes(changes());
    }

    /** The changes by its steps for which a running member must be restarted. */
    List<Awaited> changes() {
        if (!layout.spec().tls().needsAuthority()) {
            return ofVersion();
        }
        List<Path> trusted = new ClusterCertificates(layout.spec()).trusted();
        var authority = new Awaited(
                certificates,
                "the trusted CA changes",
                change -> trusted.stream().anyMatch(change::isOf));
        return Stream.concat(Stream.of(authority), ofVersion().stream()).toList();
    }

    /** Like {@link #restartCauses}, for a plan that does not change certificates. */
    public List<RestartCause> causesButCertificates() {
        return causes(ofVersion());
    }

    private List<Awaited> ofVersion() {
        return Stream.concat(Stream.of(ofProgram()), ofSettings().stream()).toList();
    }

    private Awaited ofProgram() {
        return new Awaited(
                program,
                "the etcd binary changes",
                change -> change.isOf(layout.node().program().etcd()));
    }

    private List<Awaited> ofSettings() {
        return Stream.of(
                        configuration.map(step ->
                                new Awaited(step, "the configuration changes", Change.LineChange.class::isInstance)),
                        unit.map(step ->
                                new Awaited(step, "the service file changes", Change.LineChange.class::isInstance)))
                .flatMap(Optional::stream)
                .toList();
    }

    private List<RestartCause> causes(List<Awaited> changes) {
        Node node = layout.node();
        return List.of(new AwaitedChanges(node, changes), () -> new OutdatedProcess(node, files()).inspect());
    }

    private List<Path> files() throws InterruptedException {
        Set<Path> files = new LinkedHashSet<>();
        layout.configurationFile().ifPresent(file -> files.add(file.path()));
        files.addAll(layout.spec().service().startedFrom());
        files.addAll(new ClusterCertificates(layout.spec()).trusted());
        files.addAll(layout.runtime().installation().otherSources(layout));
        return List.copyOf(files);
    }
}
