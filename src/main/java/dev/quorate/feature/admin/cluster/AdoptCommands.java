package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adoption.Adoption;
import dev.quorate.adoption.RepairAdoption;
import dev.quorate.adoption.StatefulSetChoice;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.RandomToken;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.shared.ClusterAccess;
import dev.quorate.cluster.shared.MemberLogin;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.StatefulSetSpec;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.session.Connections;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.passphrase.SudoFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * {@code cluster adopt}.
 *
 * @param saving saves the session's connection under the name of the cluster, with a change made to it
 * @param offered see {@link ClusterChoice#connectionTo}
 * @param rehearsal returns warnings about members that could not be repaired
 * @param updates runs the command with {@code --update}
 */
public record AdoptCommands(
        StateDirectory stateDirectory,
        Connections connections,
        ClusterAccess access,
        ContextGuard guard,
        ConnectionSaver saving,
        Function<String, EtcdSettings> offered,
        RevisionRecorder revisions,
        Function<KnownCluster, List<String>> rehearsal,
        StatefulSetChoice statefulSets,
        CommandSpec.Handler updates)
        implements CommandGroup {

    /** Saves a context, and switches the session to it. */
    @FunctionalInterface
    public interface ConnectionSaver {
        void save(Invocation invocation, String cluster, UnaryOperator<EtcdSettings> change);
    }

    /** Asks a cluster for its revision, and records it. */
    @FunctionalInterface
    public interface RevisionRecorder {
        void record(KnownCluster cluster) throws InterruptedException;
    }

    static final Argument<Optional<String>> NAME = Argument.optional(
            "name",
            ValueTypes.TEXT.named("name"),
            "name of the cluster (default with --hosts: the name in the record on the hosts)");
    static final Flag<List<String>> HOSTS = Flag.repeated(
            "host",
            ValueTypes.TEXT.named("member=host").completing(CompletionKind.HOST),
            "the SSH host of a member, if it differs from the host in the member's URL");
    static final Flag<List<String>> ADDRESSES = Flag.list(
            "hosts",
            ValueTypes.TEXT.named("address"),
            "find the members on these hosts instead of querying the cluster, which may be down");
    static final Flag<Optional<String>> UNIT = Flag.optional(
            "unit",
            ValueTypes.TEXT.named("unit"),
            "the systemd unit that starts etcd, if it is not found automatically");
    static final Flag<Boolean> ACCEPT_NEW = Flag.bool("accept-new", "accept and save unknown host keys without asking");

    private static final Flag<Boolean> COPY = Flag.bool(
            "copy-certificate",
            "with --hosts: copy a member's certificate and key to this machine, and connect with them");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("cluster adopt", "Creates a cluster file from a running cluster")
                .group("Cluster")
                .details(ClusterHelp.ADOPT)
                .arguments(NAME)
                .flags(
                        HOSTS,
                        ADDRESSES,
                        COPY,
                        UNIT,
                        ClusterFlags.SSH_USER,
                        ClusterFlags.IDENTITY,
                        ACCEPT_NEW,
                        ClusterChoice.FILE,
                        ClusterFlags.FORCE,
                        ClusterFlags.PRINT)
                .flags(
                        StatefulSetChoice.NAMESPACE,
                        StatefulSetChoice.CONTEXT,
                        StatefulSetChoice.KUBECONFIG,
                        StatefulSetChoice.NAME,
                        StatefulSetChoice.HELPER_IMAGE)
                .flags(SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .flags(CopyUpdater.UPDATE, CopyUpdater.FROM, CopyUpdater.KEEP_FILE)
                .runs(this::adoptOrUpdate));
    }

    private void adoptOrUpdate(Invocation invocation) throws Exception {
        if (CopyUpdater.isRequested(invocation)) {
            updates.run(invocation);
        } else if (invocation.get(NAME).isEmpty() && invocation.get(ADDRESSES).isEmpty()) {
            throw ClusterJoin.unnamed();
        } else {
            adopt(invocation);
        }
    }

    private void adopt(Invocation invocation) throws IOException, InterruptedException {
        requireHostsToCopyFrom(invocation);
        NewCluster newCluster = new NewCluster(new ClusterFiles(stateDirectory.clusters()), RandomToken::next);
        invocation.get(NAME).ifPresent(name -> newCluster.requireFree(invocation, name));
        Optional<StatefulSetChoice.Chosen> statefulSet = statefulSet(invocation);
        if (statefulSet.isPresent()) {
            adoptStatefulSet(invocation, newCluster, statefulSet.get());
        } else {
            adoptHosts(invocation, newCluster);
        }
    }

    private void adoptHosts(Invocation invocation, NewCluster newCluster) throws IOException, InterruptedException {
        Adoption adoption =
                RepairAdoption.foundOr(() -> new ClusterAdopter(connections, access.hosts()).adopt(invocation));
        ClusterJoin join = ClusterJoin.of(invocation, stateDirectory, adoption.sharedRecord(access.hosts()));
        newCluster.requireFree(invocation, join.name());
        guardContext(invocation, adoption.spec().named(join.name()));
        Optional<PortableFile> recorded = join.file();
        if (recorded.isPresent()) {
            join(invocation, newCluster, join, recorded.get());
        } else {
            derive(invocation, newCluster, join, adoption.named(join.name()));
        }
    }

    private void guardContext(Invocation invocation, ClusterSpec found) {
        boolean throughSession = invocation.get(ADDRESSES).isEmpty() && !invocation.given(StatefulSetChoice.NAMESPACE);
        if (!invocation.get(ClusterFlags.PRINT)) {
            guard.beforeAdopting(invocation, found, throughSession, invocation.get(ClusterFlags.FORCE));
        }
    }

    private void join(Invocation invocation, NewCluster newCluster, ClusterJoin join, PortableFile file)
            throws IOException, InterruptedException {
        newCluster.write(invocation, join.name(), file.text());
        if (!invocation.get(ClusterFlags.PRINT) && !invocation.dryRun()) {
            KnownCluster cluster = join.copyRecord(file).withoutDraft();
            saving.save(invocation, join.name(), connection(invocation, join, cluster));
            recordRevision(join.name());
            advise(invocation, List::of, next(invocation, join.name()));
        }
    }

    /** A cluster that was found through the session keeps that connection, unless it is about to need TLS. */
    private UnaryOperator<EtcdSettings> connection(Invocation invocation, ClusterJoin join, KnownCluster cluster)
            throws InterruptedException {
        if (invocation.get(ADDRESSES).isEmpty() && !cluster.isSwitchingToTls()) {
            return UnaryOperator.identity();
        }
        boolean ofMember = invocation.get(COPY) || needsCopy(cluster.spec());
        EtcdSettings joined = access.connection(cluster, join.holders(), ofMember, invocation::note);
        return _ -> joined;
    }

    private void derive(Invocation invocation, NewCluster newCluster, ClusterJoin join, Adoption adoption)
            throws IOException, InterruptedException {
        String name = join.name();
        noteRemarks(invocation, adoption);
        dropped(adoption.spec()).ifPresent(invocation::note);
        newCluster.write(invocation, adoption.spec(), "The cluster " + name + ", as found on its hosts.");
        if (!invocation.get(ClusterFlags.PRINT) && !invocation.dryRun()) {
            remember(adoption, newCluster.target(invocation, name));
            join.acceptRecord();
            saveConnection(invocation, adoption.spec());
            recordRevision(name);
            advise(invocation, () -> rehearse(adoption), next(invocation, name));
        }
    }

    /** During a repair they can wait: its diagnosis says what is wrong, and which hosts could not be read. */
    private static void noteRemarks(Invocation invocation, Adoption adoption) {
        adoption.remarks().forEach(invocation.inner() ? invocation::detail : invocation::note);
    }

    /** A member that has split off lists only itself, and the others would be forgotten. */
    private Optional<String> dropped(ClusterSpec found) {
        List<String> names =
                JoinedMembers.of(new ClusterDirectory(stateDirectory.cluster(found.name()))).names().stream()
                        .filter(name -> found.member(name).isEmpty())
                        .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "warning: the cluster that was found does not include %s; unless they were removed on purpose, adopt it again from one of their hosts"
                                .formatted(String.join(", ", names)));
    }

    private Optional<StatefulSetChoice.Chosen> statefulSet(Invocation invocation) throws InterruptedException {
        Optional<Flag<?>> forSsh = Stream.<Flag<?>>of(
                        HOSTS, ADDRESSES, UNIT, ClusterFlags.SSH_USER, ClusterFlags.IDENTITY)
                .filter(invocation::given)
                .findFirst();
        if (forSsh.isPresent() && invocation.given(StatefulSetChoice.NAMESPACE)) {
            throw StatefulSetChoice.conflict("--" + forSsh.get().name());
        }
        return statefulSets.find(invocation, forSsh.isPresent() ? Optional.empty() : statefulSets.routeInUse());
    }

    /** No repair is rehearsed, because that would create pods. */
    private void adoptStatefulSet(Invocation invocation, NewCluster newCluster, StatefulSetChoice.Chosen chosen)
            throws IOException, InterruptedException {
        String name = invocation.get(NAME).orElseThrow();
        Adoption adoption = inspect(invocation, chosen, name);
        guardContext(invocation, adoption.spec());
        newCluster.write(invocation, adoption.spec(), "The cluster " + name + ", as found in Kubernetes.");
        if (!invocation.get(ClusterFlags.PRINT) && !invocation.dryRun()) {
            remember(adoption, newCluster.target(invocation, name));
            var settings = chosen.session().etcd().withEndpoints(ClientSettings.endpoints(adoption.spec()));
            saving.save(invocation, name, _ -> settings);
            recordRevision(name);
            advise(invocation, List::of, "next: run 'recover " + name + "' to check the cluster's health");
        }
    }

    private Adoption inspect(Invocation invocation, StatefulSetChoice.Chosen chosen, String name)
            throws InterruptedException {
        StatefulSetSpec found = chosen.definition().spec();
        invocation.note("found the " + found.described());
        Adoption adoption = statefulSets.adopt(chosen, name);
        statefulSets.noteSecrets(invocation, Optional.of(found.route()));
        noteRemarks(invocation, adoption);
        return adoption;
    }

    private void recordRevision(String name) throws InterruptedException {
        Path file = new ClusterDirectory(stateDirectory.cluster(name)).file();
        if (Files.exists(file)) {
            revisions.record(KnownCluster.of(ClusterFile.read(file), stateDirectory));
        }
    }

    private static void advise(Invocation invocation, Supplier<List<String>> warnings, String next) {
        if (!RepairAdoption.isActive()) {
            warnings.get().forEach(invocation::note);
            invocation.note(next);
        }
    }

    /** A host that has not answered would only be waited for again. */
    private List<String> rehearse(Adoption adoption) {
        Path file = new ClusterDirectory(stateDirectory.cluster(adoption.spec().name())).file();
        return adoption.complete() && Files.exists(file)
                ? rehearsal.apply(KnownCluster.of(ClusterFile.read(file), stateDirectory))
                : List.of();
    }

    private static String next(Invocation invocation, String name) {
        return invocation.get(ADDRESSES).isEmpty()
                ? "next: run 'cluster lint " + name + "', then 'cluster drift " + name + "'"
                : "next: run 'recover " + name + "' to check the cluster's health, then 'cluster drift " + name + "'";
    }

    private static void requireHostsToCopyFrom(Invocation invocation) {
        if (invocation.get(COPY) && invocation.get(ADDRESSES).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--copy-certificate requires --hosts",
                    "specify the host of a member with --hosts");
        }
    }

    /** Records that the cluster exists, so that it is not created again. */
    private void remember(Adoption adoption, Path written) throws IOException {
        ClusterSpec spec = adoption.spec();
        ClusterDirectory kept = new ClusterDirectory(stateDirectory.cluster(spec.name()));
        beginRevisionRecord(kept);
        JoinedMembers.keep(kept, spec);
        kept.recordAdoption(spec.name(), adoption.read());
        if (adoption.complete()) {
            kept.recordAdoptionVerified();
        } else {
            kept.state(StateFile.ADOPTION_VERIFIED).delete();
        }
        KnownCluster.of(ClusterFile.read(written), kept).recordApplied();
    }

    /** A second adoption keeps the record, so that it does not hide a loss of data since the first. */
    private static void beginRevisionRecord(ClusterDirectory kept) {
        if (JoinedMembers.of(kept).names().isEmpty() || RevisionRecord.of(kept).isEmpty()) {
            RevisionRecord.write(kept, 0);
        }
    }

    private void saveConnection(Invocation invocation, ClusterSpec spec) throws IOException, InterruptedException {
        if (invocation.get(ADDRESSES).isEmpty()) {
            saving.save(invocation, spec.name(), UnaryOperator.identity());
            return;
        }
        EtcdSettings.Tls tls =
                tls(invocation, spec).orElse(offered.apply(spec.name()).tls());
        List<Endpoint> members = ClientSettings.endpoints(spec);
        saving.save(invocation, spec.name(), old -> old.withEndpoints(members).withTls(tls));
        if (spec.tls().clients() == TlsMode.MUTUAL && tls.certificate().isEmpty()) {
            invocation.note("the members require a client certificate; run the command again with --force, and with"
                    + " either --copy-certificate or --cacert, --cert and --key");
        }
    }

    /** How to connect to a cluster that was found by SSH; empty to use the files of the session. */
    private Optional<EtcdSettings.Tls> tls(Invocation invocation, ClusterSpec spec)
            throws IOException, InterruptedException {

        if (!copiesLogin(invocation, spec)) {
            return ClientSettings.withoutFiles(spec);
        }
        var login = new MemberLogin(spec, stateDirectory.cluster(spec.name()));
        EtcdSettings.Tls copied = login.copy(access.hosts(), invocation.get(ADDRESSES));
        invocation.note(login.note());
        return Optional.of(copied);
    }

    private boolean copiesLogin(Invocation invocation, ClusterSpec spec) {
        return spec.tls().clients() == TlsMode.MUTUAL && (invocation.get(COPY) || needsCopy(spec));
    }

    /** Kubernetes gives operators no certificate for etcd. An earlier copy is replaced, because it may have been renewed. */
    private boolean needsCopy(ClusterSpec spec) {
        return MemberOwner.of(spec).issuer().client().isPresent()
                && offered.apply(spec.name())
                        .tls()
                        .certificate()
                        .map(file -> file.startsWith(stateDirectory.cluster(spec.name())))
                        .orElse(true);
    }
}
