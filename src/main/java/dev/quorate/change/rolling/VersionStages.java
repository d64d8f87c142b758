package dev.quorate.change.rolling;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adoption.CompareCertificates;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.program.EtcdSource;
import dev.quorate.change.program.PrepareProgram;
import dev.quorate.change.program.ReplaceProgram;
import dev.quorate.change.step.host.ChangePackage;
import dev.quorate.change.step.host.DownloadPackage;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.TrialStart;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.TrialProgram;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.EtcdSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stages that change the members of a running cluster to the etcd version in its file. The new programs are put
 * next to the old ones and checked there before the first member is changed. A member that crashes meanwhile restarts
 * with its old program.
 */
public final class VersionStages {

    private final OperationContext cluster;
    private final RestartRules rules;
    private final EtcdSource source;
    private final List<NodeLayout> members;

    /**
     * @throws OperatorException if the cluster file does not say where etcd comes from; or if the cluster file
     *     moves members, which {@code ClusterUp} does
     */
    public VersionStages(OperationContext cluster, RestartRules rules) {
        MemberOwner.require(OwnerTask.CHANGE_VERSION, cluster.spec());
        cluster.cluster().requireSameTls();
        this.cluster = cluster;
        this.rules = rules;
        this.source = new EtcdSource(cluster.spec().etcd(), cluster.tools());
        this.members = cluster.current();
        if (cluster.spec().etcd().source() instanceof EtcdSpec.Source.Present) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the cluster file of %s does not specify where to get etcd %s"
                            .formatted(cluster.name(), cluster.spec().etcd().version()),
                    Hint.fix("set source under etcd in the cluster file to release, package or a path")
                            .plus(", then ", Hint.repeat("run this command again")));
        }
        requireInPlace(members);
    }

    /** Members that got new addresses or directories with the new version would not find each other or their data. */
    private static void requireInPlace(List<NodeLayout> members) {
        List<String> moving = members.stream()
                .filter(layout -> layout.move().isPresent())
                .map(NodeLayout::name)
                .toList();
        if (!moving.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the cluster file has new names, addresses, ports or directories for " + String.join(", ", moving),
                    Hint.fix("run 'cluster up' first to apply these changes")
                            .plus(", then ", Hint.repeat("run this command again")));
        }
    }

    /** Downloads or unpacks the new version on this machine. */
    public Stage fetchPrograms() {
        return source.preparation(members);
    }

    /** Puts the new etcd next to the running one, or downloads its packages. */
    public Stage preparePrograms() {
        return Stage.parallel(
                members,
                layout -> packages(layout)
                        .map(download -> new PrepareProgram(new ChangePackage(download), download))
                        .orElseGet(() ->
                                new PrepareProgram(source.stepFor(layout), source.stepFor(layout, aside(layout)))));
    }

    /** Starts one of the prepared programs with the settings of its member. */
    public Stage trialStart() {
        return Stage.of(new TrialStart(cluster.name(), this::candidate));
    }

    private Optional<TrialStart.Candidate> candidate() throws InterruptedException {
        for (NodeLayout layout : members) {
            if (steps(layout).changesProgram()) {
                TrialProgram program = packages(layout).isPresent()
                        ? new TrialProgram.Unavailable("the new etcd is in a package that is not installed yet")
                        : new TrialProgram.OnHost(aside(layout));
                return Optional.of(new TrialStart.Candidate(layout, program, List.of()));
            }
        }
        return Optional.empty();
    }

    private Step replaceProgram(NodeLayout layout) {
        return packages(layout)
                .<Step>map(ChangePackage::new)
                .orElseGet(() -> new ReplaceProgram(
                        layout.node(), aside(layout), source.stepFor(layout, aside(layout)), source.stepFor(layout)));
    }

    private static Optional<DownloadPackage> packages(NodeLayout layout) {
        return layout.spec().etcd().source() instanceof EtcdSpec.Source.Package(List<String> names)
                ? Optional.of(new DownloadPackage(layout.node(), names))
                : Optional.empty();
    }

    /** The path of the new etcd until it replaces the old one. */
    private static Path aside(NodeLayout layout) {
        EtcdVersion version = layout.spec().etcd().version();
        Path program = layout.spec().etcd().program();
        return program.resolveSibling(program.getFileName() + "-" + version);
    }

    /** Gives each member its new program and the configuration for it, the leader last. */
    public Stage switchMembers() {
        ExpectedVotes expected = new ExpectedVotes(OperationContext.nodes(members), List.of());
        return Stage.oneByOne(members, layout -> switchMember(layout, expected));
    }

    private Step switchMember(NodeLayout layout, ExpectedVotes expected) {
        MemberSteps steps = steps(layout);
        Node node = layout.node();
        List<Step> files = Stream.concat(Stream.of(steps.program()), steps.settings().stream())
                .toList();
        var restart = new RestartMember(node, steps.causesButCertificates(), cluster.etcd(), expected, rules);
        // The files of a package belong to the package manager.
        return packages(layout).isPresent()
                ? new SwitchMember(SwitchMember.TITLE, node.name(), files, restart)
                : new SwitchMember(SwitchMember.TITLE, node.name(), files, new WayBack(restart, steps::changedFiles));
    }

    private MemberSteps steps(NodeLayout layout) {
        return MemberSteps.of(
                layout,
                replaceProgram(layout),
                new CompareCertificates(layout, cluster.tools().clock()),
                cluster.timestamp(),
                EditScope.ESSENTIALS);
    }

    /** Installs etcdctl and etcdutl. */
    public Stage installTools() {
        List<Step> tools =
                members.stream().map(source::toolsFor).flatMap(Optional::stream).toList();
        return Stage.parallel(tools, tool -> tool);
    }
}
