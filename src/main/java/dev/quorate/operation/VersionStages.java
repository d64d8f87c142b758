package dev.quorate.operation;

import dev.quorate.etcd.EtcdVersion;
import dev.quorate.failure.ExitCode;
import dev.quorate.failure.OperatorException;
import dev.quorate.plan.Stage;
import dev.quorate.plan.Step;
import dev.quorate.provision.found.CompareCertificates;
import dev.quorate.provision.node.Node;
import dev.quorate.provision.node.NodeLayout;
import dev.quorate.provision.step.member.ExpectedVotes;
import dev.quorate.provision.step.member.RestartMember;
import dev.quorate.provision.step.member.RestartRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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
     * @throws OperatorException if quorate did not install etcd on the hosts, and so cannot replace it; or if the cluster file
     *     moves members, which {@link ClusterUp} does
     */
    public VersionStages(OperationContext cluster, RestartRules rules) {
        this.cluster = cluster;
        this.rules = rules;
        this.source = new EtcdSource(cluster.spec().etcd(), cluster.tools());
        this.members = cluster.current();
        if (!source.areOurs()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "etcd of %s is not installed by quorate, but by its hosts"
                            .formatted(cluster.spec().name()),
                    ("upgrade the package on one host after the other, the leader last, and go on only when status shows all"
                                    + " members healthy; then write \"version: %s\" under etcd in the cluster file. Or"
                                    + " write \"source: release\" and \"directory: /usr/local/bin\" there instead, run 'cluster up',"
                                    + " and run this again")
                            .formatted(cluster.spec().etcd().version()));
        }
        requireInPlace(members);
    }

    /** Members that got new addresses or directories with the new version would not find each other or their data. */
    private static void requireInPlace(List<NodeLayout> members) {
        List<String> moving = members.stream()
                .filter(layout -> layout.move().isPresent())
                .map(layout -> layout.member().name())
                .toList();
        if (!moving.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the cluster file has new names, addresses, ports or directories for " + String.join(", ", moving),
                    "run 'cluster up' first, which moves them, then run this again");
        }
    }

    /** Downloads or unpacks the new version on this machine. */
    public Stage fetchPrograms() {
        return source.preparation(members.stream().map(NodeLayout::host).toList());
    }

    /** Puts the new etcd next to the running one. */
    public Stage preparePrograms() {
        return Stage.parallel(
                members, layout -> new PrepareProgram(source.stepFor(layout), source.stepFor(layout, aside(layout))));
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
        MemberSteps steps = MemberSteps.of(
                layout,
                new ReplaceProgram(
                        layout.host(), aside(layout), layout.spec().etcd().program(), source.stepFor(layout)),
                new CompareCertificates(layout, cluster.tools().clock()),
                cluster.timestamp(),
                cluster.home().isAdopted());
        Node node = layout.node();
        return new SwitchMember(
                SwitchMember.TITLE,
                node.name(),
                List.of(steps.program(), steps.configuration(), steps.unit()),
                new RestartMember(node, steps.causesButCertificates(), cluster.etcd(), expected, rules));
    }

    /** Installs etcdctl and etcdutl. */
    public Stage installTools() {
        List<Step> tools =
                members.stream().map(source::toolsFor).flatMap(Optional::stream).toList();
        return Stage.parallel(tools, tool -> tool);
    }
}
