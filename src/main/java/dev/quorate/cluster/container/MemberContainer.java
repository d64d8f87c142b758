package dev.quorate.cluster.container;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.Interruption;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.ProcessManager;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A container that runs etcd.
 *
 * @param settings with the paths of the container, and with etcd's defaults for the name, the data directory and the URLs
 */
public record MemberContainer(Host host, ContainerDefinition definition, NodeSettings settings) {

    /** Stands for the container's own layer if its engine does not say where that is, as with containerd's image store. */
    public static final Path UNKNOWN_LAYER = Path.of("/no-volume");

    private static final Pattern VERSION =
            Pattern.compile("(?:[^/]*/)*etcd:v?(\\d+\\.\\d+\\.\\d+).*|etcd Version: (\\S+)");

    /** Empty if there is no such container, or if it does not run etcd. */
    public static Optional<MemberContainer> on(Host host, ContainerName id) throws InterruptedException {
        return new ContainerInspector(host).definition(id).flatMap(definition -> of(host, definition));
    }

    /** @throws OperatorException if there is no such container */
    public static MemberContainer require(Host host, ContainerName id) throws InterruptedException {
        return on(host, id).orElseThrow(() -> missing(id).failure());
    }

    public static StepState.Blocked missing(ContainerName id) {
        return new StepState.Blocked(
                "%s has no container %s that runs etcd".formatted(id.engine(), id.name()),
                id.unit()
                        .map(unit -> "create it with 'systemctl start " + unit + "'")
                        .orElse("create it without starting it, for example with 'docker compose up --no-start'"));
    }

    static Optional<MemberContainer> of(Host host, ContainerDefinition definition) {
        if (definition.etcdCommand().isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> variables = definition
                .bitnami()
                .map(image -> image.etcdVariables(definition
                        .onHost(BitnamiImage.CONFIGURATION)
                        .flatMap(file -> text(host, file))
                        .isPresent()))
                .orElse(definition.variables());
        NodeSettings found = new ConfigurationReader(
                        path -> definition.onHost(path).flatMap(file -> text(host, file)))
                .started(definition.etcdCommand(), variables, ProcessManager.DOCKER)
                .settings();
        return Optional.of(new MemberContainer(host, definition, withDefaults(found)));
    }

    private static NodeSettings withDefaults(NodeSettings found) {
        Map<Setting, String> values = new TreeMap<>(found.values());
        values.values().removeIf(String::isEmpty);
        values.putIfAbsent(Setting.NAME, "default");
        values.putIfAbsent(Setting.DATA_DIR, values.get(Setting.NAME) + ".etcd");
        values.putIfAbsent(Setting.LISTEN_CLIENT_URLS, "http://localhost:2379");
        values.putIfAbsent(Setting.ADVERTISE_CLIENT_URLS, "http://localhost:2379");
        values.putIfAbsent(Setting.LISTEN_PEER_URLS, "http://localhost:2380");
        values.putIfAbsent(Setting.INITIAL_ADVERTISE_PEER_URLS, "http://localhost:2380");
        return new NodeSettings(values);
    }

    static Optional<String> text(Host host, Path file) {
        try {
            return host.files().presentText(file);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    public String memberName() {
        return settings.get(Setting.NAME).orElseThrow();
    }

    /** The path that {@code setting} has on the host; empty if it is not set or on no volume. */
    public Optional<Path> onHost(Setting setting) {
        return settings.path(setting).flatMap(definition::onHost);
    }

    /** Whether it has a server certificate on a volume, and that is valid for {@code name}. */
    public boolean hasCertificateFor(String name) {
        return onHost(Setting.CERT_FILE)
                .flatMap(file -> text(host, file))
                .flatMap(text -> PemFiles.chain(text.getBytes(StandardCharsets.UTF_8)))
                .filter(chain -> chain.leaf().covers(name))
                .isPresent();
    }

    /** The directories with etcd's state that are on no volume, as the container sees them. */
    public List<Path> withoutVolume() {
        return Stream.of(Setting.DATA_DIR, Setting.WAL_DIR)
                .flatMap(setting -> settings.path(setting).stream())
                .filter(path -> definition.onHost(path).isEmpty())
                .map(definition::inside)
                .toList();
    }

    /** Where the host has the directory of {@code setting}: on a volume, or else in the container's own layer. */
    public Optional<Path> directory(Setting setting) {
        return onHost(setting)
                .or(() -> settings.path(setting)
                        .map(path -> Path.of(
                                definition
                                        .traits()
                                        .layer()
                                        .orElse(UNKNOWN_LAYER)
                                        .toString(),
                                definition.inside(path).toString())));
    }

    /** From the tag of an image called etcd, or else from the program. */
    public Optional<EtcdVersion> version() throws InterruptedException {
        Optional<EtcdVersion> tagged = versionIn(definition.image());
        if (tagged.isPresent()) {
            return tagged;
        }
        return versionIn(host.run(ShellCommand.reads(
                        definition.id().engine(),
                        "run",
                        "--rm",
                        "--network=none",
                        "--entrypoint=" + definition.program(),
                        definition.imageId(),
                        "--version"))
                .text());
    }

    private static Optional<EtcdVersion> versionIn(String text) {
        return text.lines()
                .map(VERSION::matcher)
                .filter(Matcher::matches)
                .flatMap(found -> EtcdVersion.parse(found.group(found.group(1) == null ? 2 : 1)).stream())
                .findFirst();
    }

    /** Why Quorate must not stop this container or replace its data; empty if it may. */
    public Optional<StepState.Blocked> limitation() {
        String name = definition.id().name();
        return swarmLimitation(name)
                .or(() -> storageLimitation(name))
                .or(() -> scriptLimitation(name))
                .or(() -> joinLimitation(name));
    }

    /** Whether the start-up script of Bitnami's image runs before etcd. */
    public boolean hasStartScript() {
        return definition.bitnami().filter(BitnamiImage::runsSetup).isPresent();
    }

    /** Whether a start-up script can delete the data directory, and the volume also has the directory above it. */
    public boolean parksBesideData() {
        return hasStartScript()
                && settings.path(Setting.DATA_DIR).equals(Optional.of(BitnamiImage.DATA))
                && definition.mountOf(BitnamiImage.VOLUME).equals(definition.mountOf(BitnamiImage.DATA))
                && withoutVolume().isEmpty();
    }

    /** Inside the data directory, old data is safe from the script only because it belongs to root. */
    private Optional<StepState.Blocked> scriptLimitation(String name) {
        boolean exposed = hasStartScript()
                && !parksBesideData()
                && definition
                        .inside(settings.path(Setting.DATA_DIR).orElseThrow())
                        .startsWith(BitnamiImage.DATA)
                && definition.traits().user().matches("(0|root|)(:.*)?");
        return exposed
                ? blocked(
                        "%s runs Bitnami's start-up script as root, and that script can delete all of its volume on %s"
                                .formatted(name, BitnamiImage.DATA),
                        "stop the container, move the content of the volume to a subdirectory named data, mount the volume on /bitnami/etcd, then adopt the cluster again")
                : Optional.empty();
    }

    private Optional<StepState.Blocked> swarmLimitation(String name) {
        return definition.traits().swarmTask()
                ? blocked(
                        name
                                + " is a task of Docker Swarm, which starts another container on the same volume when it stops",
                        "run the member as an ordinary container with the same volume, then adopt the cluster again")
                : Optional.empty();
    }

    private Optional<StepState.Blocked> storageLimitation(String name) {
        Optional<ContainerDefinition.Mount> onDemand = Stream.of(Setting.DATA_DIR, Setting.WAL_DIR)
                .flatMap(setting -> settings.path(setting).flatMap(definition::mountOf).stream())
                .filter(ContainerDefinition.Mount::onDemand)
                .findFirst();
        if (onDemand.isPresent()) {
            return blocked(
                    "the volume %s is mounted only while %s runs, so its data cannot be seen or replaced while it is stopped"
                            .formatted(onDemand.get().volume(), name),
                    "mount that storage on the host, give the container that directory instead of the volume, then adopt the cluster again");
        }
        if (!withoutVolume().isEmpty()) {
            return blocked(
                    "%s does not keep %s on a volume, so the data will be lost when the container is removed"
                            .formatted(name, withoutVolume().getFirst()),
                    "save a snapshot, give the container a volume for that directory, adopt the cluster again and restore the snapshot");
        }
        return Optional.empty();
    }

    /** Why the container cannot be stopped, or a temporary one cannot take its place. */
    private Optional<StepState.Blocked> joinLimitation(String name) {
        if (definition.options().stream()
                .anyMatch(option -> option.matches("--userns=(private|auto|container|ns).*"))) {
            return blocked(
                    name + " has a user namespace of its own, so another container could not use its files",
                    "run it without --userns and --uidmap, change the owner of its data to match, then adopt the cluster again");
        }
        if (definition.traits().disposable() && definition.id().unit().isEmpty()) {
            return blocked(
                    name
                            + " is removed or replaced when it stops, and no unit was found that starts a container of that name",
                    "run it without --rm, or from a systemd unit with --name; then adopt the cluster again");
        }
        return definition.lacksOwnNetwork()
                ? blocked(
                        name + " uses the network of a pod or of another container, which is not supported",
                        "give it the network of the host or a bridge network, then adopt the cluster again")
                : Optional.empty();
    }

    private static Optional<StepState.Blocked> blocked(String reason, String remedy) {
        return Optional.of(new StepState.Blocked(reason, remedy));
    }
}
