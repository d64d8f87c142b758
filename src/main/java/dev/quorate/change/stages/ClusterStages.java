package dev.quorate.change.stages;

import static dev.quorate.change.operation.OperationContext.nodes;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.remote.Host;
import dev.quorate.change.membership.JoinStages;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.program.EtcdSource;
import dev.quorate.change.records.CheckRecord;
import dev.quorate.change.records.RecordCluster;
import dev.quorate.change.rolling.CheckDataDirectory;
import dev.quorate.change.rolling.CheckDowngrade;
import dev.quorate.change.rolling.MemberSteps;
import dev.quorate.change.rolling.RollingStages;
import dev.quorate.change.step.host.AdmitUsers;
import dev.quorate.change.step.host.CheckAccounts;
import dev.quorate.change.step.host.ConfigureFirewall;
import dev.quorate.change.step.host.UnlessAllocated;
import dev.quorate.change.step.host.WriteProfile;
import dev.quorate.change.step.member.AwaitHealthy;
import dev.quorate.change.step.member.CheckMembers;
import dev.quorate.change.step.member.MoveFormerDataAside;
import dev.quorate.change.step.member.MoveLeftoversAside;
import dev.quorate.change.step.member.PreventEmptyStart;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.change.step.member.WriteReadCheck;
import dev.quorate.cluster.firewall.FirewallRule;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.SettingsEdits;
import dev.quorate.kernel.plan.BestEffort;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.ProfileSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The stages that make hosts match the cluster file. Each covers all hosts that can be worked on. An operation lists
 * the stages it needs; a stage without steps is left out of the plan.
 */
public final class ClusterStages {

    private final OperationContext cluster;
    private final ClusterSpec spec;
    private final PlanOptions options;
    private final EtcdSource source;
    private final CertificateSteps certificates;
    private final List<NodeLayout> reached;

    /** The steps that install and configure each member. */
    private final List<MemberSteps> members;

    private final RollingStages rolling;

    public ClusterStages(OperationContext cluster, PlanOptions options) {
        this.cluster = cluster;
        this.spec = cluster.spec();
        this.options = options;
        this.source = new EtcdSource(spec.etcd(), cluster.tools());
        this.certificates = new CertificateSteps(cluster, options.passphrases(), cluster.pki());
        this.reached = cluster.reached();
        this.members = reached.stream().map(this::steps).toList();
        this.rolling = new RollingStages(cluster, source, current(), options);
    }

    private MemberSteps steps(NodeLayout layout) {
        return MemberSteps.of(
                layout,
                source.stepAfterUpload(layout),
                certificates.install(layout, options),
                cluster.timestamp(),
                EditScope.EVERYTHING);
    }

    /** Checks what concerns the cluster as a whole, and reports all obstacles at once. */
    public Stage checkHosts() {
        List<Step> steps = new ArrayList<>();
        MemberRuntime.of(spec)
                .site()
                .checkClocks(spec.name(), hosts(), cluster.tools().clock())
                .ifPresent(steps::add);
        List<String> onRecord = JoinedMembers.of(cluster.clusterDirectory()).names();
        if (!onRecord.isEmpty()) {
            List<JoiningMember> expected =
                    nodes(cluster.all()).stream().map(JoiningMember::new).toList();
            Set<String> moving = current().stream()
                    .filter(MemberSteps::moves)
                    .map(member -> member.layout().name())
                    .collect(Collectors.toSet());
            steps.add(new CheckMembers(expected, onRecord, asItWas(), moving));
        }
        current().stream()
                .filter(member -> member.layout().joined())
                .map(CheckDataDirectory::new)
                .forEach(steps::add);
        steps.add(new CheckRecord(cluster, options));
        if (!onRecord.isEmpty() && source.areOurs() && !options.comparing() && !options.recovering()) {
            steps.add(new CheckDowngrade(cluster, current()));
        }
        steps.addAll(source.checks(hosts()));
        steps.addAll(source.packageChecks(reached));
        return new Stage("check hosts", Stage.Order.PARALLEL, steps);
    }

    /**
     * The running cluster, by the endpoints in its file and by the saved ones: the file may already have new addresses.
     */
    private RunningCluster asItWas() {
        RunningCluster now = cluster.etcd();
        Set<Endpoint> endpoints = new LinkedHashSet<>(now.settings().endpoints());
        cluster.saved().to(spec.name()).ifPresent(saved -> endpoints.addAll(saved.endpoints()));
        return now.at(List.copyOf(endpoints));
    }

    /** Moves aside data of another etcd where a member is to be installed, if the operator allows it. */
    public Stage parkLeftovers() {
        return Stage.parallel(
                        reached, layout -> new MoveLeftoversAside(layout.node(), spec.token(), cluster.timestamp()))
                .onlyIf(options.park());
    }

    /** Moves aside data of former members where new members are to join, if the operator allows it. */
    public Stage parkFormerData() {
        return Stage.parallel(
                        cluster.joining(),
                        layout -> new MoveFormerDataAside(
                                new JoiningMember(layout.node()), cluster.etcd(), cluster.timestamp()))
                .onlyIf(options.park());
    }

    public Stage importAuthority() {
        return certificates.importAuthorities();
    }

    public Stage issueCertificates() {
        return certificates.issue();
    }

    /** Downloads or unpacks etcd for the hosts, on this machine. */
    public Stage fetchEtcd() {
        return source.preparation(reached);
    }

    public Stage installEtcd() {
        return Stage.parallel(members, MemberSteps::program);
    }

    public Stage createUsers() {
        return Stage.whereAny(reached, MemberRuntime.of(spec).installation()::createAccount);
    }

    /** Adds the users in the cluster file's profile to the group that may read the client key. */
    public Stage admitUsers() {
        return spec.profile()
                .filter(profile -> !profile.users().isEmpty())
                .map(this::admitUsers)
                .orElse(Stage.NONE);
    }

    Stage checkAccounts() {
        return CheckAccounts.of(reached, source.areOurs());
    }

    private Stage admitUsers(ProfileSpec profile) {
        return Stage.parallel(reached, layout -> new AdmitUsers(layout.host(), profile.group(), profile.users()));
    }

    /** Creates the directories of members. */
    public Stage prepareDirectories() {
        return Stage.parallel(
                reached,
                layout -> UnlessAllocated.directories(
                        layout, layout.runtime().isolation().directories(layout)));
    }

    public Stage distributeCertificates() {
        return Stage.parallel(members, MemberSteps::certificates)
                .onlyIf(spec.tls().needsCertificates());
    }

    Stage copyRevocationLists() {
        return CopyRevocationList.of(cluster, options.recovering());
    }

    /** Like {@link #distributeCertificates}, while another member is rebuilt: certificates that were issued elsewhere stay. */
    public Stage updateCertificates() {
        List<MemberSteps> own = members.stream()
                .filter(member ->
                        !certificates.existing().include(member.layout().name()))
                .toList();
        return Stage.parallel(own, MemberSteps::certificates).onlyIf(!cluster.keepsCertificates());
    }

    /** Like {@link #distributeCertificates}, for a repair: certificates that hosts keep need only work, not match the cluster file. */
    public Stage provideCertificates() {
        return cluster.keepsCertificates()
                ? Stage.parallel(reached, certificates::requireWorking)
                        .onlyIf(spec.tls().needsCertificates())
                : distributeCertificates();
    }

    /**
     * The part of {@code stage}, which provides certificates, that is refused if a member needs a new one and this machine cannot issue it.
     * In an adopted cluster, only the hosts of new and moved members are asked.
     */
    public static Stage needingAuthority(
            OperationContext cluster, PlanOptions options, Function<ClusterStages, Stage> stage) {
        if (!cluster.spec().tls().needsCertificates()
                || !cluster.keepsCertificates()
                || !MemberOwner.of(cluster.spec()).allows(OwnerTask.REPLACE_CA)) {
            return Stage.NONE;
        }
        List<NodeLayout> asked = cluster.reached().stream()
                .filter(layout ->
                        !layout.adopted() || layout.joins() || layout.move().isPresent())
                .toList();
        return stage.apply(new ClusterStages(cluster.only(asked), options));
    }

    /** Records which certificates are on which host. */
    public Stage recordInstallations() {
        return certificates.record();
    }

    /** Like {@link #writeConfigurations} and {@link #writeUnits}, but adopted members keep what a repair does not depend on. */
    List<Stage> writeEssentials() {
        SettingsEdits edits = MemberRuntime.of(spec).settings();
        return List.of(
                Stage.whereAny(
                        staying(),
                        member -> edits.writeConfiguration(member.layout(), cluster.timestamp(), EditScope.ESSENTIALS)),
                Stage.whereAny(staying(), member -> edits.writeService(member.layout(), EditScope.ESSENTIALS)));
    }

    public Stage writeConfigurations() {
        return Stage.whereAny(staying(), MemberSteps::configuration);
    }

    public Stage writeUnits() {
        return Stage.whereAny(staying(), MemberSteps::unit);
    }

    /** An adopted cluster gets no rules for members whose whole network is allowed. */
    public Stage configureFirewalls() {
        return Stage.parallel(
                        reached,
                        layout -> new ConfigureFirewall(
                                layout.firewall(),
                                cluster.clusterDirectory().isAdopted()
                                        ? FirewallRule.withoutImplied(layout.firewallRules())
                                        : layout.firewallRules()))
                .onlyIf(spec.firewall().kind() != FirewallSpec.Kind.NONE);
    }

    public Stage writeProfiles() {
        return Stage.whereAny(
                reached, layout -> layout.profileFile().map(file -> new WriteProfile(layout.host(), file)));
    }

    /**
     * Starts members one after another, without waiting until each is ready. A member of a new cluster asks every other
     * member whether the cluster already exists. A member that is not listening yet refuses at once; one that listens
     * but does not serve yet costs a second (etcd's {@code isMemberBootstrapped}). If one ends at once, the others may still
     * have a quorum.
     */
    public Stage startMembers() {
        List<Node> nodes =
                staying().stream().map(member -> member.layout().node()).toList();
        return Stage.eachInTurn(nodes, node -> StartMember.among(nodes, node, cluster.etcd()));
    }

    /**
     * Moves members to other addresses, ports or data directories, one at a time. They get their new configuration only now:
     * if they all had it before and were restarted, they would no longer find each other.
     */
    public Stage moveMembers() {
        return Stage.oneByOne(
                current().stream().filter(MemberSteps::moves).toList(),
                member -> member.moving(cluster, options.outage()));
    }

    /** The addresses at which members are reached until they have moved, by the name of the member. */
    public static Map<String, Set<String>> formerAddresses(OperationContext cluster) {
        Map<String, Set<String>> addresses = new LinkedHashMap<>();
        for (NodeLayout layout : cluster.reached()) {
            layout.move()
                    .map(MemberMove::formerHosts)
                    .filter(hosts -> !hosts.isEmpty())
                    .ifPresent(hosts -> addresses.put(layout.name(), hosts));
        }
        return addresses;
    }

    /**
     * Waits until the cluster is healthy. The election takes a second or two, so etcdctl and etcdutl are installed
     * meanwhile.
     */
    public Stage awaitHealthy() {
        List<Step> steps = new ArrayList<>(List.of(cluster.awaitHealthy()));
        reached.forEach(layout -> source.toolsFor(layout).ifPresent(steps::add));
        return new Stage(AwaitHealthy.TITLE, Stage.Order.PARALLEL, steps)
                .onlyIf(!current().isEmpty());
    }

    /** Installs etcdctl and etcdutl, which members do not need to run. */
    public Stage installTools() {
        return Stage.whereAny(reached, source::toolsFor).map(BestEffort::new);
    }

    /** The part of {@link #checkHosts} that compares this home with the record on the hosts. */
    public Stage checkRecord() {
        return Stage.of(new CheckRecord(cluster, options));
    }

    /** Belongs after the cluster has formed. */
    public Stage preventEmptyStart() {
        return Stage.parallel(cluster.current(), layout -> new PreventEmptyStart(layout));
    }

    public Stage recordCluster() {
        return Stage.of(new RecordCluster(cluster, OperationContext.current(cluster.all()), List.of()))
                .onlyIf(!current().isEmpty());
    }

    public Stage rememberMembers() {
        return Stage.of(cluster.remember(names(OperationContext.current(cluster.all()))));
    }

    /**
     * Adds new members one at a time, and records each as the last step, so that a replacement interrupted before is
     * continued and not begun again. These stages come before rolling restarts, which may need the new votes. If a member cannot join, restarts that have a quorum without it still run.
     */
    public List<Stage> joinMembers() {
        return joinMembers(_ -> Stage.NONE);
    }

    /** @param after makes a stage that follows each join, from the members that the cluster has by then */
    public List<Stage> joinMembers(Function<List<NodeLayout>, Stage> after) {
        List<Stage> stages = new ArrayList<>();
        List<NodeLayout> joined = new ArrayList<>(OperationContext.current(cluster.all()));
        List<NodeLayout> serving = new ArrayList<>(cluster.current());
        for (NodeLayout member : cluster.joining()) {
            List<Stage> joining = new ArrayList<>(
                    new JoinStages(member, cluster.etcd(List.copyOf(joined)), cluster, options.park()).stages());
            joined.add(member);
            serving.add(member);
            joining.add(Stage.of(cluster.awaitHealthy(List.copyOf(serving))));
            joining.add(Stage.of(new RecordCluster(cluster, List.copyOf(joined), List.of())));
            joining.add(Stage.of(new PreventEmptyStart(member, PreventEmptyStart.Purpose.REPAIR)));
            joining.add(Stage.of(cluster.remember(names(joined))));
            joining.add(after.apply(List.copyOf(joined)));
            joining.forEach(stage -> stages.add(stage.inBranch("newcomers")));
        }
        return stages;
    }

    private static List<String> names(List<NodeLayout> members) {
        return members.stream().map(NodeLayout::name).toList();
    }

    /** See {@link MemberSteps#restartIfSilent}. */
    public Stage restartSilent() {
        return Stage.parallel(
                staying().stream().filter(member -> !rolling.waits(member)).toList(),
                member -> member.restartIfSilent(cluster, options.outage()));
    }

    /** Restarts members whose program, configuration, unit or CA has changed since they were started, one at a time. */
    public Stage restartOutdated() {
        return rolling.restart(staying(), RestartRules.allowing(options.outage()));
    }

    RollingStages rolling() {
        return rolling;
    }

    /** Writes a key through one member and reads it through all. Left out for an adopted cluster. */
    public Stage writeAndRead() {
        return Stage.of(new WriteReadCheck(
                        spec.name(), nodes(reached), cluster.tools().clients(), cluster.settings(reached)))
                .onlyIf(!cluster.clusterDirectory().isAdopted());
    }

    /** The steps of members that are already in the cluster or that start a new one. */
    public List<MemberSteps> current() {
        return members.stream().filter(member -> !member.layout().joins()).toList();
    }

    /** Those of {@link #current} that keep their addresses, ports and data directories. */
    private List<MemberSteps> staying() {
        return current().stream().filter(member -> !member.moves()).toList();
    }

    private List<Host> hosts() {
        return reached.stream().map(NodeLayout::host).toList();
    }
}
