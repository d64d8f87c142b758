package dev.quorate.change.runtime.container;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.Containers;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.runtime.AbstractRuntime;
import dev.quorate.change.runtime.ForceFlag;
import dev.quorate.change.runtime.SshSite;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.container.BitnamiImage;
import dev.quorate.cluster.container.MemberContainer;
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
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Members in Docker or Podman containers. */
public final class ContainerRuntime extends AbstractRuntime {

    private static final MemberOwner OWNER = new MemberOwner(
            "container",
            "HOST",
            MemberOwner.Issuer.OWNER,
            Map.of(
                    OwnerTask.CREATE,
                    cannot("create them", "start the containers yourself"),
                    OwnerTask.ADD,
                    cannot(
                            "add a member",
                            "run 'member add NAME --peer-urls URL --learner', start a new container with the settings that it prints, and run 'member promote NAME'"),
                    OwnerTask.REMOVE,
                    cannot(
                            "remove a member",
                            "run 'member remove NAME', and remove its container and its entry in initial-cluster"),
                    OwnerTask.MOVE,
                    cannot(
                            "move a member",
                            "run 'member remove NAME' and 'member add NAME --peer-urls URL', and start a container on the new host with the settings that it prints"),
                    OwnerTask.REPLACE_CA,
                    cannot(
                            "replace their certificates",
                            "replace the files that the containers mount, and run 'cluster restart'"),
                    OwnerTask.CHANGE_VERSION,
                    cannot(
                            "change their version",
                            "run 'snapshot save', then change the image of one container at a time, by at most one minor version, and wait until 'status' is healthy after each"),
                    OwnerTask.FORCE_IN_PLACE,
                    Reservation.NO_START_IN_PLACE,
                    OwnerTask.CONFIGURE,
                    cannot("change their definition", "make the change in the definition of the containers")));

    private static Reservation cannot(String task, String procedure) {
        return Reservation.byOwner("Quorate cannot " + task, procedure);
    }

    static ContainerName containerOf(Node node) {
        return ContainerName.ofService(node.service()).orElseThrow();
    }

    @Override
    public ServiceSpec.Manager manager() {
        return ServiceSpec.Manager.CONTAINER;
    }

    @Override
    public MachineAdvice advice(ClusterSpec cluster, AdviceTarget target, RunReports reports) {
        return new ContainerAdvice(target, cluster);
    }

    @Override
    public MemberOwner owner() {
        return OWNER;
    }

    @Override
    public MemberSite site() {
        return new SshSite();
    }

    @Override
    public Isolation isolation() {
        return new ContainerIsolation();
    }

    @Override
    public Services services(Host host) {
        return host.services(Containers::new);
    }

    @Override
    public String starter(Node node) {
        return containerOf(node).engine();
    }

    @Override
    public Optional<ServiceLog> log(ClusterSpec cluster, NodeSpec member) {
        return member.container().map(container -> (host, lines) -> new Containers(host).log(container.id(), lines));
    }

    @Override
    public Optional<ImageScript> imageScript(Node node) throws InterruptedException {
        ContainerName id = containerOf(node);
        return MemberContainer.on(node.host(), id)
                .filter(MemberContainer::hasStartScript)
                .map(_ -> new ImageScript(node, false, command -> new Containers(node.host()).output(id, command)));
    }

    /** A restart policy would run the start-up script, which deletes the data of a removed member. */
    @Override
    public boolean stopsBeforeRemoval(Node node) {
        try {
            return imageScript(node).isPresent();
        } catch (OperatorException _) {
            return false; // the member of a host that is gone must be removable, and later steps report other failures
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    @Override
    public List<HostFact> runProblems(Node node) throws InterruptedException {
        return Stream.concat(
                        ContainerProblems.of(node.host(), containerOf(node)).stream(),
                        ContainerProblems.withoutRoot(node).stream())
                .toList();
    }

    @Override
    public MemberPrograms programs(Node node) {
        return new ImagePrograms(node, containerOf(node));
    }

    /** {@code programs} begins with the directory of the container's process in /proc, which is another one after each restart. */
    @Override
    public Optional<ScriptSupport> scriptSupport(NodeLayout layout, Path directory) {
        ContainerName container = containerOf(layout.node());
        Path script = directory.resolve("container.sh");
        String command = Stream.concat(Stream.of("sh", script), Stream.of(Containers.arguments(container, "programs")))
                .map(Object::toString)
                .map(word -> word.isEmpty() ? "''" : ShellCommand.quote(word))
                .collect(Collectors.joining(" "));
        return Optional.of(new ScriptSupport(
                List.of(new RenderedFile(script, Containers.SCRIPT.text(), FileAccess.PRIVATE)),
                "programs=$(%s) && [ -n \"$programs\" ] || programs=/container-is-not-running\n".formatted(command),
                ContainerIsolation.servesOnlyInside(layout.member())
                        ? "nsenter --net=\"${programs%%/root*}/ns/net\" "
                        : "",
                container.unit().orElse(container.engine() + ".service")));
    }

    @Override
    public MemberDefinition definition(NodeLayout layout) throws InterruptedException {
        return MemberDefinition.of(new CheckContainer(layout.node(), true).inspect());
    }

    @Override
    public Optional<Step> checkDefinition(NodeLayout layout, boolean controls, boolean reverts) {
        return Optional.of(new CheckContainer(layout.node(), controls));
    }

    @Override
    public SettingRisks risks(NodeLayout layout) throws InterruptedException {
        MemberContainer container = MemberContainer.require(layout.host(), containerOf(layout.node()));
        return new SettingRisks(
                ForceFlag.in(
                        container.settings(),
                        "the container " + container.definition().id().name()),
                container.withoutVolume());
    }

    /** The name of the directory rules out most containers without a question to the engine. */
    @Override
    public boolean parksBesideData(Node node) throws InterruptedException {
        return node.dataDirectory().endsWith(BitnamiImage.VOLUME.relativize(BitnamiImage.DATA))
                && MemberContainer.on(node.host(), containerOf(node))
                        .filter(MemberContainer::parksBesideData)
                        .isPresent();
    }

    @Override
    public List<JoinStep> join(NodeLayout layout, String mark) {
        return List.of(new JoinStep(List.of(), known -> Optional.of(new JoinInTemporaryContainer(known.node()))));
    }

    private record ImagePrograms(Node node, ContainerName container) implements MemberPrograms {

        @Override
        public Optional<EtcdVersion> version() throws InterruptedException {
            Optional<MemberContainer> found = MemberContainer.on(node.host(), container);
            return found.isEmpty() ? Optional.empty() : found.get().version();
        }

        @Override
        public StepState judge(EtcdVersion version) {
            return MemberPrograms.judgeImage(node, version);
        }

        @Override
        public Path directory() throws InterruptedException {
            return new Containers(node.host())
                    .programs(container)
                    .orElse(node.program().etcd().resolveSibling(""));
        }

        @Override
        public Path provide(String program, Path free) throws InterruptedException {
            String image =
                    MemberContainer.require(node.host(), container).definition().imageId();
            new Containers(node.host()).extract(container, image, program, free.resolve(program));
            return free;
        }
    }

    @Override
    public void requireVisible(Node node) {
        if (node.dataDirectory().startsWith(MemberContainer.UNKNOWN_LAYER)) {
            ContainerName id = containerOf(node);
            throw new OperatorException(new Failure(
                    "its data is inside the container %s, on no volume, and %s does not say where"
                            .formatted(id.name(), id.engine()),
                    "do not remove the container; start it with '%1$s start %2$s', or copy its data with '%1$s cp'"
                            .formatted(id.engine(), id.name()),
                    ExitCode.ERROR,
                    Refusal.HIDDEN_LAYER));
        }
    }
}
