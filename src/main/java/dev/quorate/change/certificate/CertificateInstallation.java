package dev.quorate.change.certificate;

import dev.quorate.base.failure.Interruption;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.rolling.ReplaceCertificates;
import dev.quorate.change.rolling.RollingMember;
import dev.quorate.change.stages.CopyRevocationList;
import dev.quorate.change.step.certificate.DistributeCertificates;
import dev.quorate.change.step.certificate.HostCertificates;
import dev.quorate.change.step.certificate.RecordInstallations;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.RestartUnresponsiveMember;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.restart.AwaitedChanges;
import dev.quorate.cluster.restart.AwaitedChanges.Awaited;
import dev.quorate.cluster.restart.OutdatedProcess;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.RememberingStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The stages that install certificates on the hosts of a running cluster. etcd reads its own certificates again for each
 * connection, but the authorities it trusts only when it starts. So members are restarted, one at a time, if these have
 * changed.
 */
public final class CertificateInstallation {

    private final OperationContext cluster;
    private final PkiStore store;
    private final Function<NodeLayout, HostCertificates> files;
    private final Map<NodeLayout, RememberingStep> distributions = new LinkedHashMap<>();

    private CertificateInstallation(
            OperationContext cluster, Function<NodeLayout, HostCertificates> files, Supplier<Set<Path>> awaited) {
        MemberOwner.require(OwnerTask.REPLACE_CA, cluster.spec());
        this.cluster = cluster;
        this.store = cluster.pki();
        this.files = files;
        for (NodeLayout layout : cluster.current()) {
            if (wasReset(layout)) {
                continue;
            }
            Step distribution = new DistributeCertificates(files.apply(layout), awaited);
            distributions.put(layout, new RememberingStep(distribution));
        }
    }

    /** Such a host has no place for certificates. It gets them when its member is replaced, which may need a new CA first. */
    private static boolean wasReset(NodeLayout layout) {
        Path directory = new ClusterCertificates(layout.spec()).authority().resolveSibling("");
        try {
            return layout.adopted()
                    && layout.host()
                            .files()
                            .stats(List.of(directory, layout.node().data()))
                            .isEmpty();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /**
     * An installation of all certificates and keys of each member.
     *
     * @param authority the file with the certificates of the authorities that members must trust
     * @param awaited the files on this machine that an earlier stage has yet to write
     */
    public static CertificateInstallation ofAll(OperationContext cluster, Path authority, Supplier<Set<Path>> awaited) {
        return new CertificateInstallation(
                cluster, layout -> HostCertificates.of(layout, cluster.pki(), authority), awaited);
    }

    /** Like {@link #ofAll}, but also replaces peer certificates of a former CA, which no client sees. */
    public static CertificateInstallation ofRenewed(OperationContext cluster, Supplier<Set<Path>> awaited) {
        PkiStore store = cluster.pki();
        return new CertificateInstallation(
                cluster,
                layout -> HostCertificates.of(layout, store, store.authorityFile())
                        .replacingPeer(),
                awaited);
    }

    /** Like {@link #ofAll}, but of the certificates of the CAs only. */
    public static CertificateInstallation ofAuthority(
            OperationContext cluster, Path authority, Supplier<Set<Path>> awaited) {
        return new CertificateInstallation(
                cluster,
                layout -> HostCertificates.of(layout, cluster.pki(), authority).onlyAuthorities(),
                awaited);
    }

    /** Writes to all members at once. A cluster that works with its present certificates needs {@link #inTurn} for that. */
    public Stage distribute() {
        return Stage.parallel(distributions.values(), step -> step);
    }

    /**
     * Gives the members their files one after another. A member that serves gets a new CA only in the step that restarts it.
     *
     * @param beforeRestarts runs when the members that are down have their files
     */
    public List<Stage> inTurn(Stage beforeRestarts, RestartRules rules) {
        List<RollingMember> members = RollingMember.all(
                List.copyOf(distributions.keySet()),
                layout -> RollingMember.inspect(cluster, layout, List.of(change(layout))));
        List<RollingMember> waiting =
                members.stream().filter(RollingMember::waits).toList();
        return Stage.sequence(
                List.of(Stage.parallel(waiting, member -> member.check(distribution(member)))),
                ReplaceCertificates.inTurn(cluster, distribute(), members),
                List.of(beforeRestarts, Stage.oneByOne(members, member -> restart(member, rules))));
    }

    private List<Step> distribution(RollingMember member) {
        return List.of(Objects.requireNonNull(distributions.get(member.layout())));
    }

    private Step restart(RollingMember member, RestartRules rules) {
        NodeLayout layout = member.layout();
        return member.restart(distribution(member), restart(layout, causes(layout), rules), () -> targets(layout));
    }

    private List<Path> targets(NodeLayout layout) {
        return files.apply(layout).files().stream().map(NodeFile::target).toList();
    }

    /** For a repair: a member that has lost its list together with its certificates would refuse every connection. */
    public Stage copyRevocationLists() {
        return CopyRevocationList.of(cluster.only(List.copyOf(distributions.keySet())), true);
    }

    public Stage record() {
        return Stage.of(new RecordInstallations(
                cluster.name(),
                store,
                distributions.keySet().stream().map(files).toList()));
    }

    /** Starts members that are down, possibly because their certificates expired. */
    public Stage start() {
        return Stage.eachInTurn(distributions.keySet(), layout -> new StartMember(layout.node(), cluster.etcd()));
    }

    /** Restarts the members that {@link #distribute} has given another CA. There is no way back to the previous files. */
    public Stage restart(RestartRules rules) {
        return Stage.oneByOne(distributions.keySet(), layout -> restart(layout, causes(layout), rules));
    }

    /** Restarts the members that were started with another CA. A dry run counts no votes: it would wait for each member that is still broken. */
    public Stage restartAfterRepair() {
        return Stage.oneByOne(distributions.keySet(), layout -> {
            List<RestartCause> causes = causes(layout);
            RestartCause later = () -> causes.getFirst().inspect() instanceof StepState.Needed needed
                    ? StepState.waiting(needed.why(), "wait until healthy")
                    : StepState.done();
            return restart(layout, List.of(later, causes.getLast()), RestartRules.allowing(true));
        });
    }

    /**
     * Restarts at once the members that do not answer and were started with another CA. Other members are left alone: a firewall
     * may hide members that serve from this machine.
     */
    public Stage restartSilent() {
        return Stage.parallel(
                distributions.keySet(),
                layout -> new RestartUnresponsiveMember(
                        layout.node(), cluster.etcd(List.of(layout)), RestartCause.first(causes(layout))));
    }

    /** {@code stage}, which a dry run leaves open while files are to be distributed: it would wait for each broken member. */
    public Stage afterDistribution(Stage stage) {
        return stage.map(step -> Deferred.until(
                step,
                StepState.unknownUntil(DistributeCertificates.TITLE, "not all hosts have their certificates"),
                this::isDistributed));
    }

    private boolean isDistributed() {
        return distributions.values().stream().allMatch(step -> step.last() instanceof StepState.Done);
    }

    private RestartMember restart(NodeLayout layout, List<RestartCause> causes, RestartRules rules) {
        return new RestartMember(
                layout.node(),
                causes,
                cluster.etcd(),
                new ExpectedVotes(OperationContext.nodes(List.copyOf(distributions.keySet())), List.of()),
                rules);
    }

    /** That its CA will change, which only a dry run finds, and that it has changed. */
    private List<RestartCause> causes(NodeLayout layout) {
        Node node = layout.node();
        return List.of(new AwaitedChanges(node, List.of(change(layout))), new OutdatedProcess(node, trusted(layout)));
    }

    private Awaited change(NodeLayout layout) {
        return new Awaited(
                Objects.requireNonNull(distributions.get(layout)),
                "the trusted CA changes",
                each -> trusted(layout).stream().anyMatch(each::isOf));
    }

    private static List<Path> trusted(NodeLayout layout) {
        return ClusterAuthority.of(layout.spec()).stream()
                .map(ClusterAuthority::nodeFile)
                .toList();
    }

    /** Checks by TLS handshakes that members serve the certificates they were given. */
    public Stage check() {
        return Stage.parallel(
                distributions.keySet(),
                layout -> new CheckServed(
                        files.apply(layout),
                        cluster.tools().clients(),
                        cluster.tools().polling()));
    }
}
