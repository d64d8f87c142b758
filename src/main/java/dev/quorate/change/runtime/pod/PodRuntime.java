package dev.quorate.change.runtime.pod;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.backup.salvage.LogReplay;
import dev.quorate.change.runtime.AbstractRuntime;
import dev.quorate.change.runtime.ForceFlag;
import dev.quorate.change.runtime.SharedHost;
import dev.quorate.change.runtime.SshSite;
import dev.quorate.change.step.host.CheckOtherEtcd;
import dev.quorate.change.step.member.WriteNodeConfig;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.hosts.OtherEtcd;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.ForcedStart;
import dev.quorate.cluster.node.Isolation;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.MemberDefinition;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberOwner.Reservation;
import dev.quorate.cluster.node.MemberPrograms;
import dev.quorate.cluster.node.MemberSite;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SeparateRestore;
import dev.quorate.cluster.node.TemporaryFlags;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Members as kubeadm's static pods. */
public final class PodRuntime extends AbstractRuntime {

    private static final MemberOwner KUBEADM = new MemberOwner(
            "static pod",
            "NODE",
            MemberOwner.Issuer.KUBEADM,
            Map.of(
                    OwnerTask.CREATE,
                    new Reservation(
                            "the members of {cluster} are {noun}s, which only kubeadm creates",
                            "run 'kubeadm init' on a new node; for an existing cluster, run '{adopt}'"),
                    OwnerTask.ADD,
                    kubeadm("adds members", "run 'kubeadm join --control-plane' on the new node"),
                    OwnerTask.REMOVE,
                    kubeadm(
                            "removes members",
                            "run 'kubeadm reset' on the node; if the node no longer exists, run 'member remove NAME'"
                                    + " and 'kubectl delete node NAME'"),
                    OwnerTask.MOVE,
                    kubeadm(
                            "moves members to other nodes",
                            "run 'kubeadm reset' on the old node, or 'member remove NAME' if it no longer exists, and"
                                    + " then 'kubeadm join --control-plane' on the new node"),
                    OwnerTask.REPLACE_CA,
                    kubeadm(
                            "manages their CA",
                            "to renew certificates, run 'pki renew --all'; to replace the CA, follow 'Manual Rotation"
                                    + " of CA Certificates' in the Kubernetes documentation"),
                    OwnerTask.TURN_ON_TLS,
                    kubeadm("sets up their TLS", "turn TLS on in the manifests"),
                    OwnerTask.GUARD_ONLY_MEMBER,
                    new Reservation(
                            "the only member of {cluster} is a static pod, which cannot be prevented from starting without its data",
                            "save snapshots regularly with 'snapshot schedule'"),
                    OwnerTask.DRILL_ON_FILES,
                    new Reservation(
                            "the drill {drill} would change files that kubeadm manages",
                            "choose a drill that supports static pods: {others}"),
                    OwnerTask.CHANGE_VERSION,
                    kubeadm(
                            "changes their version",
                            "run 'kubeadm upgrade apply VERSION' on the first node and 'kubeadm upgrade node' on the others")));

    private static Reservation kubeadm(String task, String procedure) {
        return Reservation.byOwner("kubeadm " + task, procedure);
    }

    @Override
    public ServiceSpec.Manager manager() {
        return ServiceSpec.Manager.STATIC_POD;
    }

    @Override
    public MachineAdvice advice(ClusterSpec cluster, AdviceTarget target, RunReports reports) {
        return new KubeadmAdvice(target, cluster);
    }

    @Override
    public MemberOwner owner() {
        return KUBEADM;
    }

    @Override
    public MemberSite site() {
        return new SshSite();
    }

    /** The pod has the network of its node, runs as root, and mounts each directory at the path that it has there. */
    @Override
    public Isolation isolation() {
        return new SharedHost();
    }

    @Override
    public Optional<Step> checkOtherEtcd(NodeLayout layout) {
        return Optional.of(new CheckOtherEtcd(layout, Set.of(OtherEtcd.Owner.KUBEADM)));
    }

    @Override
    public Optional<String> caption(ClusterSpec cluster) {
        return Optional.of("%s: etcd %s in kubeadm static pods, data in %s; certificates: managed by kubeadm, in %s"
                .formatted(
                        cluster.name(),
                        cluster.etcd().version(),
                        cluster.configuration().dataDirectory(),
                        cluster.certificates().directory()));
    }

    @Override
    public Services services(Host host) {
        return host.services(StaticPods::new);
    }

    @Override
    public String starter(Node node) {
        return "the kubelet";
    }

    @Override
    public MemberPrograms programs(Node node) {
        return new PodPrograms(node);
    }

    /** The programs of a pod are below the root of its process, which is another one after each restart. */
    @Override
    public Optional<ScriptSupport> scriptSupport(NodeLayout layout, Path directory) {
        Path script = directory.resolve("pod.sh");
        return Optional.of(new ScriptSupport(
                List.of(new RenderedFile(script, StaticPods.SCRIPT.text(), FileAccess.PRIVATE)),
                "programs=$(sh %s %s root)$programs\n"
                        .formatted(script, layout.node().service()),
                "",
                "kubelet.service"));
    }

    @Override
    public String definitionName() {
        return "its manifest";
    }

    @Override
    public MemberDefinition definition(NodeLayout layout) throws InterruptedException {
        Optional<MemberManifest> found = MemberManifest.on(layout.host());
        if (found.isEmpty()) {
            return MemberDefinition.of(MemberManifest.missing());
        }
        return new MemberDefinition(
                MemberDefinition.of(new CheckManifest(layout, true).judge(found.get()))
                        .obstacle(),
                Optional.of(found.get().files().current())
                        .filter(file -> !file.equals(layout.spec().service().file())),
                SeparateRestore.of(layout, found.get().content()));
    }

    @Override
    public Optional<Step> checkDefinition(NodeLayout layout, boolean controls, boolean reverts) {
        return Optional.of(new CheckManifest(layout, reverts));
    }

    @Override
    public SettingRisks risks(NodeLayout layout) throws InterruptedException {
        return ForceFlag.in(layout, layout.node().service());
    }

    @Override
    public Optional<Step> writeConfiguration(NodeLayout layout, String mark, EditScope scope) {
        return Optional.of(WriteNodeConfig.of(layout, mark));
    }

    @Override
    public Optional<Step> writeService(NodeLayout layout, EditScope scope) {
        return Optional.of(new EditManifest(layout));
    }

    /** An edit waits next to the manifest until the pod is restarted. */
    @Override
    public Set<Path> files(NodeLayout layout) throws InterruptedException {
        Set<Path> files = super.files(layout);
        StaticPods.ManifestFiles manifest = MemberManifest.of(layout.node()).files();
        files.add(manifest.next());
        if (!manifest.current().equals(layout.spec().service().file())) {
            files.remove(layout.spec().service().file()); // to remove it again would stop the pod
        }
        return files;
    }

    @Override
    public Optional<TemporaryFlags> temporaryFlags(Node node) {
        return Optional.of(new ReplacedManifest(node));
    }

    @Override
    public boolean hasOtherDataDirectory(Node node) throws InterruptedException {
        return MemberManifest.on(node.host())
                .flatMap(found ->
                        found.content().settings(node.version()).settings().path(Setting.DATA_DIR))
                .filter(directory -> !directory.equals(node.dataDirectory()))
                .isPresent();
    }

    @Override
    public Optional<GuardStep> guardDefinition(Node node) {
        return Optional.of(new GuardManifest(node));
    }

    @Override
    public Optional<Step> revertDataDirectory(NodeLayout layout) {
        return Optional.of(new RevertDataDirectory(layout));
    }

    @Override
    public Optional<ForcedStart> forcedStart(Node node) {
        return Optional.of(new StartOutsidePod(node));
    }

    /** A manifest survives a reboot, and the kubelet would start the pod with the option again and again. */
    private record StartOutsidePod(Node node) implements ForcedStart {

        @Override
        public Optional<String> obstacle() {
            return node.settings()
                    .path(Setting.WAL_DIR)
                    .map(_ -> "a static pod with wal-dir cannot be recovered in place");
        }

        @Override
        public List<String> changes() {
            return List.of("run etcd from the pod's image once on that data, outside the pod");
        }

        @Override
        public String result() {
            return "it is the only member";
        }

        @Override
        public boolean hasRemains() throws InterruptedException {
            return node.files().exists(MemberStorage.workDirectory(node));
        }

        @Override
        public void start(Replay replay) throws InterruptedException {
            Path directory = MemberStorage.workDirectory(node);
            node.run(LogReplay.COPY.changes("", "", directory)).orThrow();
            node.run(ShellCommand.changes("ln", "-s", "--", node.dataDirectory(), directory.resolve("data")))
                    .orThrow();
            replay.run(directory);
            node.files().delete(directory);
        }
    }
}
