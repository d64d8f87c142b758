package dev.quorate.feature;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshLimits;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.adoption.StatefulSetChoice;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.backup.history.SeenRevisions;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.base.concurrent.Lazy;
import dev.quorate.base.time.Sleeper;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.runner.ApiOperationRunner;
import dev.quorate.change.runner.BackupReinstaller;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.runtime.container.ContainerTunnels;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ConfiguredPagePorts;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.LocalClusterHosts;
import dev.quorate.cluster.hosts.LostHosts;
import dev.quorate.cluster.hosts.SshClusterHosts;
import dev.quorate.cluster.migration.Migration;
import dev.quorate.cluster.records.RecordWarnings;
import dev.quorate.cluster.records.RecordedRetirements;
import dev.quorate.cluster.shared.ClusterAccess;
import dev.quorate.cluster.statefulset.StatefulSetTunnels;
import dev.quorate.cluster.tunnel.HostTunnels;
import dev.quorate.diagnosis.collect.EndpointDiagnosis;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.session.ClusterContexts;
import dev.quorate.session.CommandScope;
import dev.quorate.session.Connections;
import dev.quorate.session.ContextStore;
import dev.quorate.session.PasswordPrompt;
import dev.quorate.session.Protection;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.TunnelMode;
import dev.quorate.session.audit.AuditLog;
import dev.quorate.session.audit.Auditor;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.passphrase.AuthorityKeyring;
import dev.quorate.session.passphrase.Passphrases;
import dev.quorate.session.undo.UndoJournal;
import java.time.Clock;
import java.util.Map;

/**
 * The services that features share. Each is created when it is first used. Closing this closes the connections to
 * clusters and hosts.
 */
public final class SharedServices implements AutoCloseable {

    private final Map<String, String> environment;
    private final WorkingClock clock;
    private final EtcdClientFactory clients;

    private final Lazy<StateDirectory> stateDirectory = new Lazy<>(this::makeHome);
    private final Lazy<ContextStore> contexts = new Lazy<>(() -> new ContextStore(stateDirectory()));
    private final Lazy<Protection> protection = new Lazy<>(() -> new Protection(contexts(), clock()));
    private final Lazy<SessionResolver> resolver = new Lazy<>(this::makeResolver);
    private final Lazy<Sessions> sessions =
            new Lazy<>(() -> new Sessions(resolver().forOneLine()));
    private final Lazy<Connections> connections;
    private final Lazy<ClusterContexts> clusterContexts =
            new Lazy<>(() -> new ClusterContexts(contexts(), resolver(), sessions(), connections()));
    private final Lazy<SizeLog> sizes = new Lazy<>(() -> new SizeLog(stateDirectory(), clock()));

    private final Lazy<LocalHost> thisMachine =
            new Lazy<>(() -> new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real())));
    private final Lazy<SshHosts> sshHosts;
    private final ContainerTunnels tunnels = new ContainerTunnels(this::stateDirectory, this::sshHosts);
    private final HostTunnels hostTunnels =
            new HostTunnels(this::stateDirectory, host -> sshHosts().ports(host), this::tunnelMode, tunnels);
    private final Lazy<LocalClusterHosts> allHosts = new Lazy<>(this::makeClusterHosts);
    private final Lazy<ClusterHosts> clusterHosts = new Lazy<>(() -> new LostHosts(stateDirectory(), allHosts.get()));
    private final StatefulSetTunnels forwards = new StatefulSetTunnels(hostTunnels);
    private final Lazy<OperationRunner> operations = new Lazy<>(() -> makeOperations(clusterHosts()));
    private final Lazy<Passphrases> passphrases = new Lazy<>(this::makePassphrases);

    /**
     * @param environment variables of the process
     * @param passwords asks for the passwords of etcd users
     * @param questions asks the operator what is needed to log in to hosts
     */
    public SharedServices(
            Map<String, String> environment,
            WorkingClock clock,
            EtcdClientFactory clients,
            PasswordPrompt passwords,
            SshQuestions questions) {
        this.environment = Map.copyOf(environment);
        this.clock = clock;
        this.clients = clients.through(forwards).withPagePorts(new ConfiguredPagePorts(this::stateDirectory));
        this.connections = new Lazy<>(() -> new Connections(
                sessions(),
                settings -> this.clients.connect(settings, new RecordedRetirements(stateDirectory())),
                passwords));
        this.sshHosts = new Lazy<>(() -> new SshHosts(questions, environment, SshLimits.DEFAULT));
    }

    private StateDirectory makeHome() {
        return Migration.open(StateDirectory.of(environment));
    }

    /** The threads of a plan do not see the session of their command. */
    private TunnelMode tunnelMode() {
        return CommandScope.current()
                .map(CommandScope::session)
                .orElseGet(() -> sessions().current())
                .options()
                .tunnel();
    }

    private SessionResolver makeResolver() {
        return new SessionResolver(environment, contexts());
    }

    private LocalClusterHosts makeClusterHosts() {
        return new LocalClusterHosts(
                stateDirectory(),
                Sleeper.real(),
                new LeaderProbe(clients, this::clusterContexts)::hasLeader,
                hostTunnels.following(tunnels.following(new SshClusterHosts(sshHosts))));
    }

    private OperationRunner makeOperations(ClusterHosts hosts) {
        return new OperationRunner(
                hosts,
                operationTools(),
                auditor(),
                new SessionConnection(clusterContexts()),
                SeenDiagnosis::addCorruption);
    }

    private OperationTools operationTools() {
        return new OperationTools(thisMachine(), binaries(), clients, clock, Sleeper.real());
    }

    private Passphrases makePassphrases() {
        return new Passphrases(environment, new AuthorityKeyring(clock()));
    }

    /** The environment variables of the process. */
    public Map<String, String> environment() {
        return environment;
    }

    /** The time of day. */
    public Clock clock() {
        return clock.real();
    }

    /** Measures how long the program works, without the time that the operator takes to answer questions. */
    public Clock working() {
        return clock;
    }

    /** The user who runs the program, as named in the audit log. */
    public String user() {
        return System.getProperty("user.name");
    }

    public StateDirectory stateDirectory() {
        return stateDirectory.get();
    }

    public ContextStore contexts() {
        return contexts.get();
    }

    public Protection protection() {
        return protection.get();
    }

    public SessionResolver resolver() {
        return resolver.get();
    }

    public Sessions sessions() {
        return sessions.get();
    }

    /** Creates clients with settings other than the session's. */
    public EtcdClientFactory clients() {
        return clients;
    }

    /** Finds the StatefulSet that a command refers to. */
    public StatefulSetChoice statefulSets() {
        return new StatefulSetChoice(environment, forwards, sessions(), resolver(), clients);
    }

    /** Clients of the session. */
    public Connections connections() {
        return connections.get();
    }

    public ClusterChoice clusterChoice() {
        return new ClusterChoice(stateDirectory(), sessions());
    }

    /** Joins clusters that were built from other machines. */
    public ClusterAccess clusterAccess() {
        return new ClusterAccess(cluster -> clusterHosts().open(cluster), new SessionConnection(clusterContexts()));
    }

    public ClusterContexts clusterContexts() {
        return clusterContexts.get();
    }

    /** The database sizes that the console has recorded. */
    public SizeLog sizes() {
        return sizes.get();
    }

    /** Judges the cluster in use without SSH. */
    public EndpointDiagnosis diagnosis() {
        return new EndpointDiagnosis(new RecordWarnings(stateDirectory(), sessions(), sizes(), clock()));
    }

    /** Writes the audit log. */
    public Auditor auditor() {
        return new Auditor(new AuditLog(stateDirectory().audit()), clock(), user());
    }

    public LocalHost thisMachine() {
        return thisMachine.get();
    }

    /** Finds or downloads etcd on this machine. */
    public EtcdBinaries binaries() {
        return new EtcdBinaries(thisMachine(), environment);
    }

    public SshHosts sshHosts() {
        return sshHosts.get();
    }

    public HostTunnels hostTunnels() {
        return hostTunnels;
    }

    public ClusterHosts clusterHosts() {
        return clusterHosts.get();
    }

    /** Runs changes to clusters. */
    public OperationRunner operations() {
        return operations.get();
    }

    /** Like {@link #operations}, but also connects to the hosts that are lost in a drill. */
    public OperationRunner operationsOnLostHosts() {
        return makeOperations(allHosts.get());
    }

    /** Runs changes that need only the endpoints of the session's cluster. */
    public ApiOperationRunner apiOperations() {
        return new ApiOperationRunner(
                sessions(),
                connections(),
                new ApiOperationRunner.Clusters(stateDirectory(), clusterHosts()),
                operationTools(),
                auditor());
    }

    /** Finds snapshots here, on hosts and in buckets. */
    private SnapshotLocations snapshotLocations() {
        return new SnapshotLocations(
                new SnapshotDirectory(stateDirectory(), sessions(), clock()),
                clusterChoice(),
                settings -> sshHosts().host(settings),
                remote -> RcloneStorage.configured(thisMachine(), remote, stateDirectory(), environment));
    }

    /** Finds and opens the places of continuous backups. */
    public ContinuousBackups backups() {
        return new ContinuousBackups(stateDirectory(), sessions(), snapshotLocations());
    }

    /** Finds the keys that the cluster in use had at a time. */
    public ClusterPast past() {
        ContinuousBackups backups = backups();
        var journal = new UndoJournal(stateDirectory(), sessions(), clock());
        return new ClusterPast(
                backups, new SeenRevisions(sizes(), journal, backups.locations().directoryPath()), clock());
    }

    public Passphrases passphrases() {
        return passphrases.get();
    }

    /** What commands need that replace, move, add or remove members. */
    public MemberChanges memberChanges(SnapshotTaker snapshots) {
        return new MemberChanges(
                clusterChoice(),
                this::operations,
                this::passphrases,
                this::clusterContexts,
                snapshots,
                () -> new BackupReinstaller(clusterHosts(), operations(), stateDirectory()));
    }

    @Override
    public void close() {
        allHosts.ifMade(LocalClusterHosts::close);
        forwards.close();
        hostTunnels.close();
        tunnels.close();
        sshHosts.ifMade(SshHosts::close);
        connections.ifMade(Connections::close);
    }
}
