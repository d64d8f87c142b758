package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.Services;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.runtime.AbstractRuntime;
import dev.quorate.change.runtime.ForceFlag;
import dev.quorate.change.runtime.Isolated;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.container.BitnamiImage;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.ImageScript;
import dev.quorate.cluster.node.Isolation;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.MemberDefinition;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberOwner.Reservation;
import dev.quorate.cluster.node.MemberPrograms;
import dev.quorate.cluster.node.MemberSite;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.PodProblems;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Members as the pods of a StatefulSet. */
public final class StatefulSetRuntime extends AbstractRuntime {

    private static final Reservation CERTIFICATES =
            cannot("replace their certificates", "update the Secrets that the pods mount, and run 'cluster restart'");

    private static final MemberOwner OWNER = new MemberOwner(
            "StatefulSet pod",
            "NAMESPACE",
            MemberOwner.Issuer.OWNER,
            Map.ofEntries(
                    Map.entry(
                            OwnerTask.CREATE,
                            cannot("create them", "install the chart or apply the StatefulSet yourself")),
                    Map.entry(
                            OwnerTask.ADD,
                            cannot(
                                    "add a member",
                                    "run 'member add NAME --peer-urls URL', then raise the replicas and the initial cluster in the chart's values or the manifest, with the initial cluster state 'existing'")),
                    Map.entry(
                            OwnerTask.REMOVE,
                            cannot(
                                    "remove a member",
                                    "run 'member remove NAME' for the pod with the highest number, then lower the replicas in the chart's values or the manifest")),
                    Map.entry(
                            OwnerTask.MOVE,
                            cannot(
                                    "move a member",
                                    "cordon its node, delete its claim and its pod, and run 'recover'")),
                    Map.entry(OwnerTask.REPLACE_CA, CERTIFICATES),
                    Map.entry(OwnerTask.REPAIR_CERTIFICATES, CERTIFICATES),
                    Map.entry(
                            OwnerTask.CHANGE_VERSION,
                            cannot(
                                    "change their version",
                                    "run 'snapshot save', then change the image in the chart's values or the manifest, by at most one minor version")),
                    Map.entry(OwnerTask.FORCE_IN_PLACE, Reservation.NO_START_IN_PLACE),
                    Map.entry(
                            OwnerTask.LOG_IN,
                            new Reservation(
                                    "{member} of {cluster} is a {noun}, not a host",
                                    "run 'host logs' for its log, or use kubectl")),
                    Map.entry(OwnerTask.KEEP_SNAPSHOTS, Reservation.NO_HOST_FOR_SNAPSHOTS),
                    Map.entry(
                            OwnerTask.SCHEDULE,
                            new Reservation(
                                    "the members of {cluster} are {noun}s, so a timer cannot be installed",
                                    "add a CronJob that runs 'etcdctl snapshot save' to the release, or run 'snapshot follow' on a machine that stays on")),
                    Map.entry(
                            OwnerTask.EXPORT,
                            new Reservation(
                                    "the members of {cluster} are {noun}s, whose addresses work only inside Kubernetes",
                                    "run the commands of etcdctl with quorate, or run etcdctl in a pod with 'kubectl exec'")),
                    Map.entry(
                            OwnerTask.DRILL,
                            new Reservation(
                                    "drills do not support members that are {noun}s",
                                    "practice on a sandbox: sandbox up")),
                    Map.entry(
                            OwnerTask.CONFIGURE,
                            cannot("change their template", "make the change in the chart's values or the manifest"))));

    private static Reservation cannot(String task, String procedure) {
        return Reservation.byOwner("Quorate cannot " + task, procedure);
    }

    @Override
    public ServiceSpec.Manager manager() {
        return ServiceSpec.Manager.STATEFULSET;
    }

    @Override
    public MachineAdvice advice(ClusterSpec cluster, AdviceTarget target, RunReports reports) {
        return new VolumeAdvice(target, reports);
    }

    @Override
    public MemberOwner owner() {
        return OWNER;
    }

    @Override
    public MemberSite site() {
        return new PodSite();
    }

    @Override
    public Isolation isolation() {
        return new Isolated();
    }

    @Override
    public Services services(Host host) {
        return host.services();
    }

    @Override
    public String starter(Node node) {
        return "Kubernetes";
    }

    @Override
    public Optional<ServiceLog> log(ClusterSpec cluster, NodeSpec member) {
        return Optional.of(
                (_, lines) -> PodAccess.of(cluster, member, Sleeper.real()).log(lines));
    }

    @Override
    public boolean stopsBeforeRemoval(Node node) {
        return true;
    }

    @Override
    public Optional<StepState.Blocked> refusalOfOutage(Node node) throws InterruptedException {
        PodAccess access = PodAccess.of(node);
        StatefulSetDefinition definition = access.definition();
        return new PodConditions(
                        access,
                        definition,
                        node.settings().list(Setting.INITIAL_CLUSTER).size())
                .refusalOfOutage(new PeerName(access, definition).needsReadyPod());
    }

    @Override
    public Optional<Step> checkJoin(NodeLayout member, RunningCluster others) {
        return Optional.of(new CheckPodJoin(member, others));
    }

    @Override
    public Optional<String> rootLogin(ClusterSpec cluster) throws InterruptedException {
        return RootSecrets.advice(cluster);
    }

    @Override
    public List<Path> temporaryDirectories(Node node) throws InterruptedException {
        PodAccess access = PodAccess.of(node);
        return access.definition().temporaryDirectories(access.name());
    }

    @Override
    public Optional<HostFact> replacedVolume(Node node) throws InterruptedException {
        PodAccess access = PodAccess.of(node);
        return new PodClaims(access, access.definition()).replaced();
    }

    @Override
    public Optional<ImageScript> imageScript(Node node) throws InterruptedException {
        if (!parksBesideData(node)) {
            return Optional.empty();
        }
        PodAccess access = PodAccess.of(node);
        StatefulSetDefinition definition = access.definition();
        return definition
                .bitnami()
                .filter(BitnamiImage::runsSetup)
                .map(_ -> new ImageScript(
                        node, RemovalHook.kind(definition) == RemovalHook.Kind.BITNAMI, access::output));
    }

    /** No helper pod is created if that directory is a mount point. */
    @Override
    public boolean parksBesideData(Node node) {
        return node.dataDirectory().equals(BitnamiImage.DATA);
    }

    @Override
    public List<HostFact> runProblems(Node node) throws InterruptedException {
        PodAccess access = PodAccess.of(node);
        return PodProblems.of(access.definition(), access.kubectl(), access.name());
    }

    @Override
    public Optional<String> discardVolume(Node node) throws InterruptedException {
        PodAccess access = PodAccess.of(node);
        List<String> claims = PodConditions.stateMounts(access.definition(), access.name()).stream()
                .map(mount -> "pvc/" + mount.claim())
                .distinct()
                .toList();
        return Optional.of(PodProblems.deletion(
                access.kubectl(),
                access.name(),
                access.get().filter(MemberPod::isHeld).isPresent(),
                claims));
    }

    @Override
    public MemberPrograms programs(Node node) {
        return new HelperPrograms(node);
    }

    @Override
    public MemberDefinition definition(NodeLayout layout) throws InterruptedException {
        return MemberDefinition.of(new CheckStatefulSet(layout, true).inspect());
    }

    @Override
    public Optional<Step> checkDefinition(NodeLayout layout, boolean controls, boolean reverts) {
        return Optional.of(new CheckStatefulSet(layout, controls));
    }

    @Override
    public SettingRisks risks(NodeLayout layout) throws InterruptedException {
        PodAccess access = PodAccess.of(layout.node());
        return new SettingRisks(
                ForceFlag.in(
                        access.definition().settings(access.name()),
                        "the StatefulSet " + access.spec().name()),
                List.of());
    }

    @Override
    public List<JoinStep> join(NodeLayout layout, String mark) {
        return List.of(new JoinStep(List.of(), known -> Optional.of(new JoinInTemporaryPod(known.node()))));
    }

    private record HelperPrograms(Node node) implements MemberPrograms {

        @Override
        public Optional<EtcdVersion> version() throws InterruptedException {
            try {
                return EtcdProgram.versionAt(node.host(), directory().resolve("etcd"));
            } catch (OperatorException e) {
                if (e.failure().refusal() != Refusal.VOLUME_IN_USE) {
                    throw e;
                }
                PodAccess access = PodAccess.of(node);
                String printed = access.output(List.of(access.definition().program(), "--version"));
                return Optional.of(printed.lines()
                        .findFirst()
                        .flatMap(line -> EtcdVersion.parse(line.substring(line.lastIndexOf(' ') + 1)))
                        .orElseThrow(() -> e));
            }
        }

        @Override
        public StepState judge(EtcdVersion version) {
            return MemberPrograms.judgeImage(node, version);
        }

        @Override
        public boolean mayDiffer() {
            return true;
        }

        @Override
        public Path directory() {
            return node.host().locate(HelperPod.PROGRAMS);
        }

        @Override
        public Path provide(String program, Path free) {
            return directory();
        }
    }
}
