package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adoption.Adoption;
import dev.quorate.adoption.HostInventory;
import dev.quorate.adoption.StatefulSetChoice;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.RecordedRetirements;
import dev.quorate.cluster.shared.FoundRecord;
import dev.quorate.diagnosis.collect.AssessedCluster;
import dev.quorate.diagnosis.collect.TemporaryCopy;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.StatefulSetSpec;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the cluster that a line is about, and connects to it. */
final class AssessedClusters {

    private final ClusterChoice choice;
    private final Sessions sessions;
    private final SharedServices shared;
    private final Consumer<Adoption> onFound;
    private final Consumer<HostInventory> inventory;

    /** What is done with the cluster while there is a connection. */
    @FunctionalInterface
    interface Work<T> {
        T on(AssessedCluster cluster) throws InterruptedException;
    }

    AssessedClusters(SharedServices shared) {
        this(shared, _ -> {}, _ -> {});
    }

    /**
     * @param onFound receives what was read from the hosts of a cluster that has no cluster file
     * @param inventory receives every etcd that the first of those hosts has
     */
    AssessedClusters(SharedServices shared, Consumer<Adoption> onFound, Consumer<HostInventory> inventory) {
        this.inventory = inventory;
        this.onFound = onFound;
        this.shared = shared;
        this.sessions = shared.sessions();
        this.choice = new ClusterChoice(shared.stateDirectory(), sessions);
    }

    <T> T with(Invocation invocation, Work<T> given) throws Exception {
        Work<T> work = cluster -> {
            shared.statefulSets().noteSecrets(invocation, cluster.settings().route());
            return given.on(cluster);
        };
        if (invocation.given(ClusterChoice.FILE) && !invocation.given(UnknownCluster.HOSTS)) {
            shared.clusterAccess().join(invocation, choice.cluster(invocation));
        }
        Optional<StatefulSetChoice.Chosen> statefulSet = shared.statefulSets().find(invocation, route(invocation));
        try (var _ = ReadScope.open()) {
            return statefulSet.isPresent()
                    ? inKubernetes(invocation, statefulSet.get(), work)
                    : elsewhere(invocation, work);
        }
    }

    /** The cluster that a repair changes. The endpoints of one that must first be found are not known yet. */
    ChangeTarget target(Values values) {
        if (values.given(UnknownCluster.HOSTS) || values.given(StatefulSetChoice.NAMESPACE)) {
            return new ChangeTarget.Reached(List.of());
        }
        return ClusterChoice.isNamed(values) ? choice.target(values) : new ChangeTarget.InUse();
    }

    /** The StatefulSet that the command is about, unless its cluster file says all that is needed. */
    private Optional<String> route(Invocation invocation) {
        boolean bySsh = !invocation.get(UnknownCluster.HOSTS).isEmpty();
        boolean hasNamespace = invocation.given(StatefulSetChoice.NAMESPACE);
        if (hasNamespace && (bySsh || ClusterChoice.isNamed(invocation))) {
            throw StatefulSetChoice.conflict(bySsh ? "--hosts" : "the name or the file of a cluster");
        }
        if (hasNamespace || bySsh) {
            return Optional.empty();
        }
        Optional<Session> failed = failedConnection(invocation);
        if (failed.isPresent()) {
            return failed.get().etcd().route();
        }
        Optional<KnownCluster> known = known(invocation);
        if (known.isEmpty()) {
            return shared.statefulSets().routeInUse();
        }
        return invocation.given(StatefulSetChoice.HELPER_IMAGE)
                ? known.get().spec().service().route()
                : Optional.empty();
    }

    /** If the StatefulSet was adopted, its cluster file is used. With another helper image, it must be adopted again. */
    private <T> T inKubernetes(Invocation invocation, StatefulSetChoice.Chosen chosen, Work<T> work) throws Exception {
        StatefulSetSpec found = chosen.definition().spec();
        Optional<KnownCluster> saved = choice.withStatefulSet(found);
        boolean otherImage = invocation.given(StatefulSetChoice.HELPER_IMAGE)
                && saved.flatMap(cluster -> cluster.spec().service().statefulSet())
                        .filter(old -> !old.helperImage().equals(found.helperImage()))
                        .isPresent();
        Optional<String> savedName = saved.map(KnownCluster::name);
        invocation.note("found the " + found.described()
                + savedName.map(", adopted as "::concat).orElse(""));
        if (savedName.isPresent() && !otherImage) {
            SettingValues line = sessions.current().layers().line();
            Session session = shared.contexts().find(savedName.get()).isEmpty()
                    ? sessions.current()
                    : shared.resolver().overlay(sessions.standing(), line.with(SettingName.CONTEXT, savedName.get()));
            return sessions.under(session, () -> connected(saved, Optional.empty(), work));
        }
        String name = savedName
                .or(() -> chosen.session()
                        .cluster()
                        .filter(context -> !choice.files().has(context)))
                .orElseGet(this::freeName);
        KnownCluster cluster =
                UnknownCluster.unsaved(shared.statefulSets().adopt(chosen, name).spec(), shared.stateDirectory());
        UnknownCluster unknown = UnknownCluster.of(name, found, chosen.session().etcd(), otherImage);
        return sessions.under(
                shared.statefulSets().forCommand(chosen),
                () -> connected(Optional.of(cluster), Optional.of(unknown), work));
    }

    private Optional<Session> failedConnection(Invocation invocation) {
        return namesCluster(invocation) || hasCluster(sessions.standing())
                ? Optional.empty()
                : sessions.failedConnection();
    }

    private <T> T elsewhere(Invocation invocation, Work<T> work) throws Exception {
        Optional<Session> failed = failedConnection(invocation);
        if (failed.isPresent()) {
            invocation.note(("checking %s, because the last connect to it failed; to check another cluster, specify its"
                            + " name or select it with use")
                    .formatted(failed.get().endpointList()));
            Session session = shared.resolver()
                    .overlay(failed.get(), sessions.current().layers().line());
            return sessions.under(
                    session,
                    () -> connected(Optional.empty(), () -> unknown(false).with(invocation), work));
        }
        if (!invocation.get(UnknownCluster.HOSTS).isEmpty()) {
            return bySsh(invocation, work);
        }
        Optional<KnownCluster> known = known(invocation);
        Optional<AssessedCluster> renamed =
                known.isPresent() ? renamed(invocation, known.get().spec()) : Optional.empty();
        return renamed.isPresent()
                ? new FoundConnection(shared, forFoundCluster()).with(renamed.get(), work)
                : connected(known, () -> unknown(false).with(invocation), work);
    }

    /** k3s and RKE2 rename a member at each reset and each join. Empty if the cluster file still has the names. */
    private Optional<AssessedCluster> renamed(Invocation invocation, ClusterSpec saved) throws InterruptedException {
        if (!saved.service().hasRancherServers()) {
            return Optional.empty();
        }
        var unknown = new UnknownCluster(
                saved.name(), saved.members().stream().map(NodeSpec::sshHost).toList(), " --force", "");
        Adoption now;
        try {
            now = unknown.find(saved.ssh(), Optional.of(saved.service().name()), shared.clusterHosts(), _ -> {});
        } catch (OperatorException _) {
            return Optional.empty(); // the diagnosis says what is wrong with the hosts
        }
        if (now.spec().members().stream()
                .allMatch(member -> saved.member(member.name()).isPresent())) {
            return Optional.empty();
        }
        invocation.note(
                "the members have other names than in the cluster file, so their hosts are asked; afterwards, run: cluster adopt "
                        + saved.name() + unknown.reach());
        return Optional.of(found(
                UnknownCluster.unsaved(now.spec(), shared.stateDirectory()), unknown.asFound(now, forFoundCluster())));
    }

    private AssessedCluster found(KnownCluster cluster, UnknownCluster unknown) {
        return new AssessedCluster(
                unknown.name(),
                "",
                Optional.of(cluster),
                Optional.empty(),
                Optional.empty(),
                sessions.current().etcd(),
                Optional.of(unknown),
                Optional.empty());
    }

    private <T> T bySsh(Invocation invocation, Work<T> work) throws InterruptedException {
        try (var copy = new TemporaryCopy(shared.stateDirectory())) {
            return new FoundConnection(shared, forFoundCluster()).with(onHosts(invocation, copy), work);
        }
    }

    /** Whether the operator has chosen a cluster, which the prompt then shows. */
    private static boolean hasCluster(Session session) {
        return session.layers().base().isPresent() || session.layers().set().has(SettingName.ENDPOINTS);
    }

    private boolean namesCluster(Invocation invocation) {
        Session session = sessions.current();
        return invocation.get(ClusterChoice.NAME).isPresent()
                || invocation.get(ClusterChoice.FILE).isPresent()
                || !invocation.get(UnknownCluster.HOSTS).isEmpty()
                || session.layers().line().has(SettingName.ENDPOINTS)
                || !session.layers().base().equals(sessions.standing().layers().base());
    }

    /** @param withHosts false to leave the cluster file unread, so that its errors do not matter */
    <T> T inUse(boolean withHosts, Work<T> work) throws InterruptedException {
        boolean hasFile = withHosts
                && sessions.current().cluster().filter(choice.files()::has).isPresent()
                && !choice.hasOtherEndpoints();
        return connected(hasFile ? Optional.of(choice.current()) : Optional.empty(), () -> unknown(false), work);
    }

    private AssessedCluster onHosts(Invocation invocation, TemporaryCopy copy) throws InterruptedException {
        if (invocation.get(ClusterChoice.NAME).isPresent()
                || invocation.get(ClusterChoice.FILE).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--hosts is only for a cluster without a cluster file",
                    "specify either the cluster or --hosts");
        }
        UnknownCluster unknown = unknown(true).with(invocation);
        Adoption adoption = unknown.find(
                invocation
                        .get(UnknownCluster.SSH_USER)
                        .map(SshSpec.UNSET::withUser)
                        .orElse(SshSpec.UNSET),
                invocation.get(UnknownCluster.UNIT),
                shared.clusterHosts(),
                inventory);
        if (!adoption.isGuess()) {
            adoption.uninspected().forEach((address, why) -> invocation.note(Adoption.assumed(address, why)));
            onFound.accept(adoption);
        }
        Optional<FoundRecord> recorded = adoption.sharedRecord(shared.clusterHosts());
        String name =
                recorded.map(each -> each.record().name()).filter(this::isFree).orElse(unknown.name());
        // In the middle of a change, the hosts alone do not show what the cluster is meant to be.
        KnownCluster found = recorded.filter(each -> each.record().files().hasUnfinishedOperation())
                .flatMap(each -> each.file(name).map(file -> copy.of(each.record(), file)))
                .orElseGet(() -> UnknownCluster.unsaved(adoption.spec().named(name), shared.stateDirectory()));
        return found(found, unknown.named(name).asFound(adoption, choice.connectionTo(name)));
    }

    /** A password of the session or the environment is meant for another cluster, so only that of the command is sent. */
    EtcdSettings forFoundCluster() {
        EtcdSettings given = choice.connectionTo(freeName());
        boolean own = sessions.current().layers().line().has(SettingName.USER);
        return new EtcdSettings(
                given.endpoints(),
                given.tls(),
                own ? shared.connections().login().map(EtcdSettings.Identity.class::cast) : Optional.empty(),
                given.timeouts(),
                given.keepAlive());
    }

    /** It gets the name of its context, or else one that nothing has yet. */
    private UnknownCluster unknown(boolean bySsh) {
        Session session = sessions.current();
        String name = session.cluster()
                .filter(context -> !choice.files().has(context) && !bySsh)
                .orElseGet(this::freeName);
        return UnknownCluster.of(
                name,
                bySsh ? choice.connectionTo(name) : session.etcd(),
                session.etcd().endpoints().equals(sessions.standing().etcd().endpoints()));
    }

    private boolean isFree(String name) {
        return !Files.exists(shared.stateDirectory().cluster(name))
                && shared.contexts().find(name).isEmpty();
    }

    private String freeName() {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? "etcd" : "etcd-" + number)
                .filter(this::isFree)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Makes a new connection: that of the session may be older than the problem. Without one, as when the password is refused or
     * the certificates are not on this machine, the hosts still say much.
     */
    private <T> T connected(Optional<KnownCluster> known, Supplier<UnknownCluster> withoutFile, Work<T> work)
            throws InterruptedException {
        return connected(known, known.isPresent() ? Optional.empty() : Optional.of(withoutFile.get()), work);
    }

    /** @param unknown empty if {@code known} is from a cluster file */
    private <T> T connected(Optional<KnownCluster> known, Optional<UnknownCluster> unknown, Work<T> work)
            throws InterruptedException {
        Optional<KnownCluster> other = known.filter(cluster -> unknown.isEmpty() && !isInUse(cluster));
        String name = known.map(KnownCluster::name)
                .orElseGet(() -> known.isEmpty() && choice.hasOtherEndpoints()
                        ? sessions.current().etcd().endpoints().getFirst().authority()
                        : sessions.current().shownName());
        String scope = unknown.isEmpty() ? known.map(this::scope).orElse("") : "";
        EtcdSettings settings;
        EtcdClient client;
        try {
            settings = other.map(cluster -> shared.operations()
                            .access()
                            .connection(cluster)
                            .withTimeouts(sessions.current().etcd().timeouts()))
                    .orElseGet(shared.connections()::settings);
            client = shared.clients().connect(settings, new RecordedRetirements(shared.stateDirectory()));
        } catch (OperatorException e) {
            if (e.failure().exitCode() == ExitCode.BAD_ARGUMENTS) {
                throw e;
            }
            return work.on(new AssessedCluster(
                    name,
                    scope,
                    known,
                    Optional.empty(),
                    Optional.of(e.failure()),
                    sessions.current().etcd(),
                    unknown,
                    context()));
        }
        try (client) {
            return work.on(new AssessedCluster(
                    name, scope, known, Optional.of(client), Optional.empty(), settings, unknown, context()));
        }
    }

    private Optional<ClusterDirectory> context() {
        return choice.hasOtherEndpoints()
                ? Optional.empty()
                : shared.diagnosis().records().cluster();
    }

    /** Empty if the line means endpoints, not a cluster with a file. */
    private Optional<KnownCluster> known(Invocation invocation) {
        if (choice.meansEndpoints(invocation)
                || (!ClusterChoice.isNamed(invocation) && choice.fileInUse().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(choice.cluster(invocation));
    }

    private boolean isInUse(KnownCluster cluster) {
        return sessions.current().cluster().filter(cluster.name()::equals).isPresent();
    }

    /** See {@link EvidenceSubject#scope}. */
    private String scope(KnownCluster cluster) {
        Path file = cluster.document().file();
        if (!file.toAbsolutePath().equals(cluster.clusterDirectory().file().toAbsolutePath())) {
            return " --file " + Quoting.of(file.toString());
        }
        // With --context, the cluster is in use for this line only.
        boolean standing = sessions.standing().cluster().equals(Optional.of(cluster.name()));
        return standing ? "" : " " + cluster.name();
    }
}
