package dev.quorate.cluster.node;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileAccess.Owner;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.x509.HostRules;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The wanted state of a member on its host.
 *
 * @param name the member's name
 * @param definition how it is run
 * @param program the etcd it runs
 * @param owner the owner of its files; empty for the user who runs the console
 * @param joined whether the cluster already relies on the data of this member, so that it must not start without it
 * @param formerName its name until it is restarted; the same as {@code name} unless it is being renamed
 * @param adopted whether somebody else installed it, so that each of its existing files is an {@code AdoptedFile}
 */
public record Node(
        String name,
        Host host,
        ServiceSpec definition,
        InstalledEtcd program,
        Configuration configuration,
        Optional<Owner> owner,
        boolean joined,
        String formerName,
        boolean adopted) {

    /** Whether {@code listed}, a name in the member list, means this member. */
    public boolean isCalled(String listed) {
        return listed.equals(name) || listed.equals(formerName);
    }

    /** The name that the cluster has for it in {@code state}. */
    public String nameIn(ClusterState state) {
        return state.members().stream()
                .map(MemberState::name)
                .filter(this::isCalled)
                .findFirst()
                .orElse(name);
    }

    /** How the member is configured. */
    public record Configuration(ConfigurationForm form, Path file, NodeSettings settings) {

        /** The whole command line that starts {@code program} with this configuration. */
        public List<String> command(InstalledEtcd program) {
            List<String> arguments = form.arguments(settings, program.version(), file);
            return Stream.concat(Stream.of(program.etcd().toString()), arguments.stream())
                    .toList();
        }
    }

    /** The same member with other settings. */
    public Node with(NodeSettings other) {
        return new Node(
                name,
                host,
                definition,
                program,
                new Configuration(configuration.form(), configuration.file(), other),
                owner,
                joined,
                formerName,
                adopted);
    }

    /** The same member with another program. */
    public Node running(InstalledEtcd newProgram) {
        return new Node(name, host, definition, newProgram, configuration, owner, joined, formerName, adopted);
    }

    /** The state of the service of each of {@code nodes}, in their order. Several hosts are asked at the same time. */
    public static List<State> states(List<Node> nodes) throws InterruptedException {
        return ParallelWork.onHosts(nodes, Node::state);
    }

    /** Says which of {@code nodes} do not run, given their {@link #states}. */
    public static String notRunning(List<Node> nodes, List<State> states) {
        return IntStream.range(0, nodes.size())
                .filter(each -> states.get(each) != State.RUNNING)
                .mapToObj(each -> nodes.get(each).name())
                .collect(Collectors.joining(", ", "etcd is not running on ", ""));
    }

    /** The state of its service. */
    public State state() throws InterruptedException {
        return status().state();
    }

    /** The state and the process of its service. */
    public ServiceStatus status() throws InterruptedException {
        return services().status(service());
    }

    public MemberRuntime runtime() {
        return MemberRuntime.of(definition);
    }

    /** The name by which its {@link #services} know it. */
    public String service() {
        return definition.unit();
    }

    public Services services() {
        return runtime().lifeCycle().services(host);
    }

    public MemberPrograms programs() {
        return runtime().lifeCycle().programs(this);
    }

    /** The version of etcd that it is to run. */
    public EtcdVersion version() {
        return program.version();
    }

    /** The files of its host. */
    public HostFiles files() {
        return host.files();
    }

    /** See {@link Host#run}. */
    public CommandResult run(ShellCommand command) throws InterruptedException {
        return host.run(command);
    }

    /** See {@link Host#output}. */
    public String output(ShellCommand command) throws InterruptedException {
        return host.output(command);
    }

    public NodeSettings settings() {
        return configuration.settings();
    }

    /** The URLs at which it listens, if they have an IP address. */
    public List<URI> listenAddresses() {
        return Stream.of(Setting.LISTEN_CLIENT_URLS, Setting.LISTEN_PEER_URLS, Setting.LISTEN_METRICS_URLS)
                .flatMap(setting -> settings().list(setting).stream())
                .flatMap(url -> new Endpoint(url.replace("//localhost:", "//127.0.0.1:")).uri().stream())
                .filter(url -> HostRules.isAddress(String.valueOf(url.getHost())))
                .toList();
    }

    public Path dataDirectory() {
        return settings()
                .path(Setting.DATA_DIR)
                .orElseThrow(() -> new IllegalStateException(name + " has no data-dir"));
    }

    /** The directories with etcd's state: the data directory, and that of the write-ahead log if it is elsewhere. */
    public List<Path> stateDirectories() {
        Path data = dataDirectory();
        Optional<Path> log = settings().path(Setting.WAL_DIR).filter(path -> !path.startsWith(data));
        return Stream.concat(Stream.of(data), log.stream()).toList();
    }

    /** The directory that etcd creates in its data directory when it starts for the first time. */
    public Path data() {
        return dataDirectory().resolve("member");
    }

    public Path database() {
        return DataDirectories.databaseIn(data());
    }

    /** The directory of its write-ahead log. */
    public Path logDirectory() {
        return settings().path(Setting.WAL_DIR).orElseGet(() -> data().resolve("wal"));
    }

    /** Reads its data on its host; empty if it has none. See {@link DataDirectories#read(Path, Path)}. */
    public Optional<DataDirectory> readData() throws InterruptedException {
        return DataDirectories.on(host).read(dataDirectory(), logDirectory());
    }

    /** The IDs and the member list in its data; empty if it has none. Much cheaper than {@link #readData}. */
    public Optional<StoredIdentity> readIdentity() throws InterruptedException {
        return DataDirectories.on(host).identity(dataDirectory(), logDirectory());
    }

    public RenderedFile configurationFile() {
        String content = configuration.form().render(settings(), program.version());
        return new RenderedFile(configuration.file(), content, access(FileAccess.PUBLIC));
    }

    /** {@code access}, with the node's owner. */
    public FileAccess access(FileAccess access) {
        return access.withOwner(owner);
    }
}
