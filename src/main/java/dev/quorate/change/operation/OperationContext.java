package dev.quorate.change.operation;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adoption.CheckAuthority;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.change.step.member.AwaitHealthy;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.node.MemberAliases;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.records.LearnedRecord;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.file.ClusterText;
import java.nio.file.Files;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What an operation makes its steps from: the members on their hosts, the cluster's etcd client, and the tools of this
 * machine. In a dry run, none of them can change anything.
 *
 * @param all members of the cluster file, whether their hosts can be worked on or not
 * @param reached members whose hosts can be worked on
 * @param hosts returns the host of a member, which is connected when it is first used; also for members that are not in
 *     the cluster file
 * @param timestamp for the names of files that are moved aside; the same in the dry run and in the real run
 */
public record OperationContext(
        KnownCluster cluster,
        List<NodeLayout> all,
        List<NodeLayout> reached,
        Function<NodeSpec, Host> hosts,
        OperationTools tools,
        SavedConnection saved,
        String timestamp) {

    static final String REMEMBER_MEMBERS = "record joined members";

    public OperationContext {
        all = List.copyOf(all);
        reached = List.copyOf(reached);
    }

    /** The same cluster with {@code member} as a joining member, and with its host as the only one to work on. */
    public OperationContext joining(NodeLayout member) {
        List<NodeLayout> members = all.stream()
                .map(each -> each.name().equals(member.name()) ? member : each)
                .toList();
        return new OperationContext(cluster, members, List.of(member), hosts, tools, saved, timestamp);
    }

    /** The same cluster with {@code members} as the only ones to work on. */
    public OperationContext only(List<NodeLayout> members) {
        return new OperationContext(cluster, all, members, hosts, tools, saved, timestamp);
    }

    /**
     * The same cluster without the hosts that were reinstalled or cleared, for updates that follow the change of another member.
     * Such a host lacks the directories and the user for those files. It gets them all when its own member is replaced.
     */
    public OperationContext withoutBareHosts() {
        if (!MemberOwner.of(spec()).allows(OwnerTask.CREATE)) {
            return this;
        }
        try {
            List<Boolean> bare = ParallelWork.onHosts(reached, OperationContext::isBare);
            return only(IntStream.range(0, reached.size())
                    .filter(each -> !bare.get(each))
                    .mapToObj(reached::get)
                    .toList());
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private static boolean isBare(NodeLayout member) throws InterruptedException {
        try {
            return !member.node().status().alive()
                    && !member.host().files().exists(member.spec().service().file());
        } catch (OperatorException e) {
            Tolerated.failure("check the service of " + member.name(), e);
            return false;
        }
    }

    /** The same hosts, with {@code change} made to the cluster file. */
    public OperationContext with(UnaryOperator<ClusterText> change) {
        KnownCluster changed = cluster.with(change);
        List<NodeLayout> members = changed.layouts(hosts);
        List<String> fit =
                reached.stream().map(layout -> layout.member().address()).toList();
        List<String> names = reached.stream().map(NodeLayout::name).toList();
        return new OperationContext(
                changed,
                members,
                members.stream()
                        .filter(layout -> names.contains(layout.name())
                                && fit.contains(layout.member().address()))
                        .toList(),
                hosts,
                tools,
                saved,
                timestamp);
    }

    /** The same cluster after all members have moved to the places of the cluster file. */
    public OperationContext moved() {
        return new OperationContext(cluster, moved(all), moved(reached), hosts, tools, saved, timestamp);
    }

    private static List<NodeLayout> moved(List<NodeLayout> members) {
        return members.stream().map(member -> member.after(Optional.empty())).toList();
    }

    /** {@code stages} as {@link Stage#independent} ones, if the hosts are far enough away to make up for the additional shells. */
    public List<Stage> inspectedTogether(List<Stage> stages) {
        return stages.stream().map(stage -> stage.independentIf(isDistant())).toList();
    }

    public boolean isDistant() {
        return reached.stream().anyMatch(layout -> layout.host().isDistant());
    }

    /** The name of the cluster. */
    public String name() {
        return cluster.name();
    }

    public ClusterSpec spec() {
        return cluster.spec();
    }

    public ClusterDirectory clusterDirectory() {
        return cluster.clusterDirectory();
    }

    /** The cluster's certificates and keys on this machine. */
    public PkiStore pki() {
        return cluster.pki(tools.clock());
    }

    /** The members of {@link #reached} that are already in the cluster or that start a new one. */
    public List<NodeLayout> current() {
        return current(reached());
    }

    /** The members of {@link #reached} that are to join the running cluster. */
    public List<NodeLayout> joining() {
        return reached().stream().filter(NodeLayout::joins).toList();
    }

    /** The members that are already in the cluster, reachable or not, except the one called {@code name}. */
    public List<NodeLayout> currentBut(String name) {
        return current(all()).stream()
                .filter(member -> !member.name().equals(name))
                .toList();
    }

    public static List<NodeLayout> current(List<NodeLayout> members) {
        return members.stream().filter(member -> !member.joins()).toList();
    }

    public static List<Node> nodes(List<NodeLayout> members) {
        return members.stream().map(NodeLayout::node).toList();
    }

    /** The layout of {@code member} with a host or a state that differs from the cluster file. */
    public NodeLayout layout(NodeSpec member, State state) {
        return new NodeLayout(spec(), member, hosts.apply(member), state, false)
                .withUnverified(cluster.unverified(member))
                .withAdopted(clusterDirectory().isAdopted());
    }

    /** The running cluster through its etcd API, for steps that change members, move the leader or check the quorum. */
    public RunningCluster etcd() {
        return etcd(current(all()));
    }

    /**
     * Like {@link #etcd}, but uses only the endpoints of {@code members}: those of the cluster file, and those at which they
     * serve until the hosts match it.
     */
    public RunningCluster etcd(List<NodeLayout> members) {
        EtcdSettings settings = settings(members);
        Set<Endpoint> endpoints = new LinkedHashSet<>(settings.endpoints());
        members.stream()
                .flatMap(member -> member.move().stream())
                .flatMap(move -> move.formerClientUrls().stream())
                .map(Endpoint::new)
                .forEach(endpoints::add);
        return new RunningCluster(
                spec().name(),
                tools.clients(),
                settings.withEndpoints(List.copyOf(endpoints)),
                tools.polling(),
                member -> LearnedRecord.excludes(cluster, nodes(reached), member),
                this::currentNode,
                this::rootLogin,
                new MemberAliases(Optional.of(spec())));
    }

    private Optional<Node> currentNode(String name) {
        return current(all).stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .map(NodeLayout::asInstalled);
    }

    private Optional<String> rootLogin() {
        try {
            return MemberRuntime.of(spec()).lifeCycle().rootLogin(spec());
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** How a client on this machine connects to {@code members}. */
    public EtcdSettings settings(List<NodeLayout> members) {
        List<NodeSpec> served = members.stream().map(NodeLayout::member).toList();
        ClusterSpec serving = served.isEmpty() ? spec() : spec().withMembers(served);
        EtcdSettings known = ClientSettings.of(serving, clusterDirectory(), pki(), saved);
        EtcdSettings settings =
                known.withEndpoints(MemberRuntime.of(spec()).isolation().endpoints(spec(), serving, known.endpoints()));
        return saved.login(spec()).map(settings::withCredentials).orElse(settings);
    }

    /**
     * Whether the hosts keep the certificates they have. This is so if they need none or have kubeadm's or those of their containers, and in an adopted or a colleague's cluster for which no certificate was issued
     * here, unless a member that is new, renamed or has a new address needs one and there is a CA to sign it.
     */
    public boolean keepsCertificates() {
        if (!spec().tls().needsCertificates() || !MemberOwner.of(spec()).allows(OwnerTask.REPLACE_CA)) {
            return true;
        }
        if (!clusterDirectory().hasCertificatesFromElsewhere()
                || cluster.applied().isWithoutCertificates()) {
            return false;
        }
        boolean needed = all.stream()
                .anyMatch(member -> member.joins()
                        || member.move().filter(MemberMove::changesNames).isPresent());
        if (!clusterDirectory().isAdopted()) {
            return !(needed
                    && ClusterAuthority.of(spec()).stream().allMatch(authority -> authority.isAvailable(pki())));
        }
        return !(knowsAuthorities() && (needed || !pki().certificates().isEmpty()));
    }

    private boolean knowsAuthorities() {
        return ClusterAuthority.of(spec()).stream().allMatch(authority -> authority.isKnown(pki()));
    }

    /** Checks that the members trust the CA of this machine. Left out until there are both. */
    public Stage checkAuthority() {
        boolean imported = spec().certificates().authority().source().isPresent() && !keepsCertificates();
        return Stage.of(new CheckAuthority(
                        spec().name(),
                        current(),
                        pki(),
                        tools.clock(),
                        current().size() / 2))
                .onlyIf(!cluster.isNew()
                        && spec().tls().needsAuthority()
                        && (pki().hasAuthority() || imported)
                        && (knowsAuthorities() || !keepsCertificates()));
    }

    /** @throws OperatorException if this machine has no certificate that members accept, and no plan will issue one */
    public void requireClientCertificate() {
        if (spec().tls().clients() == TlsMode.MUTUAL
                && keepsCertificates()
                && spec().service().route().isEmpty()
                && settings(all)
                        .tls()
                        .certificate()
                        .filter(file -> clusterDirectory().isAdopted() || Files.exists(file))
                        .isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "this machine has no client certificate for %s, so Quorate would not be able to verify the result"
                            .formatted(spec().name()),
                    "run 'cluster adopt' again with --force, and add either --copy-certificate or --cacert,"
                            + " --cert and --key");
        }
    }

    /** Waits until the current members are healthy. */
    public AwaitHealthy awaitHealthy() {
        return awaitHealthy(current());
    }

    public AwaitHealthy awaitHealthy(List<NodeLayout> members) {
        return new AwaitHealthy(spec().name(), nodes(members), tools.clients(), settings(members), tools.polling());
    }

    /**
     * Writes the cluster file as it was given to this operation, with any changes made by {@link KnownCluster#with}.
     */
    public Stage updateFile() {
        return updateFile(UnaryOperator.identity());
    }

    /**
     * Writes the cluster file with {@code change}, for a change that is true only from this stage on, such as the
     * removal of a member.
     */
    public Stage updateFile(UnaryOperator<ClusterText> change) {
        String text = change.apply(new ClusterText(cluster.document().text())).text();
        AppliedSettings after = cluster.applied().amended(cluster.draft().changesTo(text));
        var journal = new AppliedJournal(clusterDirectory()).changes(cluster.applied(), after);
        // The journal comes last: until it has the change, the same command makes it again.
        return Stage.oneByOne(Stream.concat(writeFiles(text), record(journal)).toList(), step -> step);
    }

    /** Like {@link #updateFile()}, for a change that the hosts have yet to get. The file becomes the target of the operation. */
    public Stage updateFileToApply() {
        AppliedJournal.Retargeting journal =
                new AppliedJournal(clusterDirectory()).towards(cluster.applied(), cluster.document());
        return Stage.oneByOne(
                Stream.of(
                                record(journal.beforeFile()),
                                writeFiles(cluster.document().text()),
                                record(journal.afterFile()))
                        .flatMap(steps -> steps)
                        .toList(),
                step -> step);
    }

    private Stream<Step> writeFiles(String text) {
        return cluster.draft().filesWith(text).entrySet().stream()
                .map(file -> new UpdateClusterFile(tools.here(), file.getKey(), file.getValue()));
    }

    private Stream<Step> record(Map<JournalFile, Optional<String>> changes) {
        return changes.entrySet().stream()
                .map(file -> new KeepRecord(tools.here(), UpdateClusterFile.TITLE, file.getKey(), file.getValue()));
    }

    /**
     * Records {@code members} as the ones that have joined the cluster; all others are still to join. Belongs after
     * every stage that adds or removes a member.
     */
    public KeepRecord remember(Collection<String> members) {
        List<String> inOrder = spec().members().stream()
                .map(NodeSpec::name)
                .filter(members::contains)
                .toList();
        return new KeepRecord(
                tools.here(),
                REMEMBER_MEMBERS,
                clusterDirectory().state(StateFile.JOINED),
                JoinedMembers.text(inOrder));
    }
}
