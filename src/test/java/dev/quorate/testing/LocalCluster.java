package dev.quorate.testing;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.step.certificate.DistributeCertificates;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.LocalClusterHosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.EtcdSpec.Source;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.etcd.IndependentClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A cluster of processes of this machine that the console's own operations build and change: for tests of operations that need no real
 * hosts, in seconds and without root. Its members have loopback addresses that no other cluster has.
 *
 * {@snippet :
 * try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
 *     cluster.up();
 *     TestRuns.change(cluster.operations(), cluster.known(), new RestartMembers(names, false), PlanListener.NONE);
 * }
 * }
 */
public final class LocalCluster implements AutoCloseable {

    private final StateDirectory stateDirectory;
    private final ClusterHosts hosts;
    private final OperationRunner operations;
    private ClusterSpec spec;

    private LocalCluster(Path directory, ClusterSpec spec) {
        this.stateDirectory = new StateDirectory(directory);
        this.spec = spec;
        this.hosts = hosts(stateDirectory);
        this.operations = operations(stateDirectory, hosts, System.getenv());
    }

    /** Members etcd1, etcd2 and so on of etcd 3.5, below {@code directory}; none is started yet. */
    public static LocalCluster of(Path directory, int members) {
        String network = TestPorts.network();
        List<NodeSpec> nodes = IntStream.rangeClosed(1, members)
                .mapToObj(number -> NodeSpec.of("etcd" + number, network + number))
                .toList();
        ClusterSpec spec =
                ClusterSpec.of("lab", nodes).withService(ServiceSpec.PROCESSES).withConfiguration(quickElections());
        return new LocalCluster(directory, spec).running(dev.quorate.testing.etcd.EtcdBinaries.V3_5);
    }

    /** Half of etcd's usual election timeout. The heartbeat stays as it is, because more of them would cost CPU time. */
    private static ConfigurationSpec quickElections() {
        ConfigurationSpec defaults = ConfigurationSpec.DEFAULT;
        return new ConfigurationSpec(
                defaults.form(),
                defaults.file(),
                defaults.dataDirectory(),
                defaults.ports(),
                defaults.listening(),
                defaults.advertising(),
                defaults.tls(),
                Map.of(Setting.ELECTION_TIMEOUT, "500"));
    }

    /** With etcd {@code version} from the cache. */
    public LocalCluster running(String version) {
        Path binaries = dev.quorate.testing.etcd.EtcdBinaries.etcd(version).getParent();
        EtcdSpec etcd = EtcdSpec.DEFAULT
                .withVersion(EtcdVersion.parse(version).orElseThrow())
                .withSource(new Source.File(binaries))
                .withPrograms(List.of("etcd"));
        return changed(old -> old.withEtcd(etcd));
    }

    /** Changes what the cluster is to be; {@link #up} makes it so. */
    public LocalCluster changed(UnaryOperator<ClusterSpec> change) {
        spec = change.apply(spec);
        return this;
    }

    /** Hosts as the console reaches them, none by SSH. */
    public static ClusterHosts hosts(StateDirectory stateDirectory) {
        return new LocalClusterHosts(stateDirectory, Sleeper.real(), (_, _) -> Optional.empty(), cluster -> {
            throw new AssertionError(cluster.name() + " is on real hosts");
        });
    }

    /** @param environment tells where etcd is */
    public static OperationRunner operations(
            StateDirectory stateDirectory, ClusterHosts hosts, Map<String, String> environment) {
        return operations(stateDirectory, hosts, environment, Optional.empty());
    }

    /** @param saved the connection that an adoption has saved, if any */
    public static OperationRunner operations(
            StateDirectory stateDirectory,
            ClusterHosts hosts,
            Map<String, String> environment,
            Optional<EtcdSettings> saved) {
        Host here = new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real()));
        OperationTools tools = new OperationTools(
                here,
                new EtcdBinaries(here, environment),
                new GrpcClients(),
                new WorkingClock(Clock.systemUTC()),
                Sleeper.real());
        return new OperationRunner(
                hosts,
                tools,
                Auditors.in(stateDirectory.audit().getParent()),
                _ -> saved,
                SeenDiagnosis::addCorruption);
    }

    public OperationRunner operations() {
        return operations;
    }

    /** Its cluster file as it should be now, and its home. */
    public KnownCluster known() {
        ClusterDirectory own = new ClusterDirectory(stateDirectory.cluster(spec.name()));
        return KnownCluster.of(
                ClusterDocument.parse(own.file().resolveSibling("wanted.yaml"), SpecWriter.write(spec, "For a test.")),
                stateDirectory);
    }

    /** Makes the cluster what its file says. */
    public PlanReport up() {
        KnownCluster known = known();
        ClusterFile.write(known.clusterDirectory().file(), known.document().text(), true);
        PlanReport report = TestRuns.change(operations, known, new ClusterUp(PlanOptions.NONE), PlanListener.NONE);
        report.requireClear();
        known.recordApplied();
        return report;
    }

    /** The cluster as steps see it. */
    public RunningCluster etcd() {
        Polling polling = new Polling(Thread::sleep, Duration.ofSeconds(60), Duration.ofMillis(100));
        return new RunningCluster(known().spec().name(), new GrpcClients(), settings(), polling);
    }

    public EtcdClient connect() {
        return new GrpcClients().connect(settings());
    }

    /** How a client reaches it. */
    public EtcdSettings settings() {
        return operations.access().connection(known());
    }

    public ClusterState state() throws InterruptedException {
        try (EtcdClient client = connect()) {
            return (ClusterState) ClusterProbe.probe(client, Duration.ofSeconds(10));
        }
    }

    /** Those of {@code keys} that it does not have. */
    public List<String> missing(List<String> keys) {
        return IndependentClient.missing(settings(), keys);
    }

    /** Puts the certificates that are kept here onto the host of {@code member}, whatever they are. */
    public void install(NodeSpec member) throws InterruptedException {
        PkiStore store = known().pki(Clock.systemUTC());
        NodeLayout layout = new NodeLayout(spec, member, host(member.name()), State.NEW, true);
        new DistributeCertificates(layout.host(), layout.certificates(store.directory(), store.authorityFile()))
                .apply();
    }

    /** Where {@code member} runs, to be broken. */
    public Host host(String member) {
        return hosts.open(spec).of(spec.member(member).orElseThrow());
    }

    /** Where the files of {@code member} are. */
    public NodeLayout layout(String member) {
        return known().layouts(each -> host(each.name())).stream()
                .filter(layout -> layout.member().name().equals(member))
                .findFirst()
                .orElseThrow();
    }

    /** Leaves the files of {@code member} as earlier releases wrote them: without data, it starts a new cluster. */
    public void allowEmptyStart(String member) throws IOException {
        NodeLayout layout = layout(member);
        for (Path file : List.of(
                layout.node().configuration().file(), layout.spec().service().file())) {
            FileTime changed = Files.getLastModifiedTime(file);
            Files.writeString(file, Files.readString(file).replaceAll("(?i)(cluster.state\\W+)existing", "$1new"));
            Files.setLastModifiedTime(file, changed);
        }
    }

    /** Saves a snapshot, for operations that take one before they change anything. */
    public static void save(EtcdClient client, Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            client.maintenance().snapshot(client.endpoints().getFirst(), (part, _) -> channel.write(part));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends every member without asking. */
    @Override
    public void close() {
        try {
            for (NodeSpec member : spec.members()) {
                host(member.name()).services().kill(spec.service().unit());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
