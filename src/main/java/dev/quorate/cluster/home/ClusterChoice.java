package dev.quorate.cluster.home;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.StatefulSetSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the cluster that a line refers to: the one of {@code --file}, else the one it names, else the one in use, else
 * the only one.
 */
public final class ClusterChoice {

    public static final Argument<Optional<String>> NAME = Argument.optional(
            "name",
            ValueTypes.TEXT.named("name").completing(CompletionKind.CLUSTER),
            "name of the cluster (default: the current cluster)");
    public static final Flag<Optional<Path>> FILE = Flag.optional(
            "file",
            ValueType.of("file", Path::of).completing(CompletionKind.FILE),
            "cluster file to use instead of the file saved under the cluster's name");

    /** The endpoint of a session that has no other. */
    private static final List<Endpoint> NONE = List.of(new Endpoint("127.0.0.1:2379"));

    private final StateDirectory stateDirectory;
    private final ClusterFiles files;
    private final Sessions sessions;

    public ClusterChoice(StateDirectory stateDirectory, Sessions sessions) {
        this.stateDirectory = stateDirectory;
        this.files = new ClusterFiles(stateDirectory.clusters());
        this.sessions = sessions;
    }

    public ClusterFiles files() {
        return files;
    }

    /** The cluster file, which may not exist. */
    public Path file(Values values) {
        return file(values, values.get(NAME));
    }

    private Path file(Values values, Optional<String> name) {
        return values.get(FILE)
                .or(() -> name.map(given -> existing(given, values.command())))
                .orElseGet(this::inUse)
                .toAbsolutePath();
    }

    public ClusterDocument read(Values values) {
        return ClusterFile.read(file(values));
    }

    /** The cluster as its members run it. See {@link KnownCluster#withoutDraft(Path, StateDirectory)}. */
    public KnownCluster cluster(Values values) {
        return cluster(file(values));
    }

    /** The cluster called {@code name}, for a line that has the name among other words. */
    public KnownCluster cluster(Values values, Optional<String> name) {
        return cluster(file(values, name));
    }

    public KnownCluster cluster(Path file) {
        return KnownCluster.withoutDraft(file.toAbsolutePath(), stateDirectory);
    }

    /**
     * The cluster as its file describes it, for a command that applies that file.
     *
     * @throws OperatorException if the cluster file has errors
     */
    public KnownCluster draft(Values values) {
        return draft(values, values.get(NAME));
    }

    public KnownCluster draft(Values values, Optional<String> name) {
        Path file = file(values, name);
        return UnattendedRepair.isRunning()
                ? cluster(file)
                : KnownCluster.of(ClusterFile.read(file), stateDirectory).toCreate();
    }

    /** The cluster in use, whatever the line names. */
    public KnownCluster current() {
        return cluster(inUse());
    }

    /** The saved cluster that is {@code statefulSet}, preferably the one in use. Files that cannot be read are skipped. */
    public Optional<KnownCluster> withStatefulSet(StatefulSetSpec statefulSet) {
        return Stream.concat(sessions.current().cluster().filter(files::has).stream(), files.names().stream())
                .flatMap(this::readable)
                .filter(cluster -> cluster.spec()
                        .service()
                        .statefulSet()
                        .filter(saved -> saved.uid().equals(statefulSet.uid()))
                        .isPresent())
                .findFirst();
    }

    /** The saved cluster that has the token of {@code found} and all its members, on the same hosts. The one in use is preferred. */
    public Optional<KnownCluster> describing(ClusterSpec found) {
        return Stream.concat(sessions.current().cluster().filter(files::has).stream(), files.names().stream())
                .flatMap(this::readable)
                .filter(cluster -> !cluster.isNew()
                        && cluster.spec().token().equals(found.token())
                        && places(cluster.spec()).containsAll(places(found)))
                .findFirst();
    }

    private static List<List<String>> places(ClusterSpec spec) {
        return spec.members().stream()
                .map(member -> List.of(member.name(), member.sshHost(), new MemberUrls(spec).advertisePeers(member)))
                .toList();
    }

    /** The cluster {@code name}; empty if it has no file that can be read. */
    public Optional<KnownCluster> saved(String name) {
        return files.names().contains(name) ? readable(name).findFirst() : Optional.empty();
    }

    private Stream<KnownCluster> readable(String name) {
        try {
            return Stream.of(cluster(files.of(name)));
        } catch (OperatorException _) {
            return Stream.empty();
        }
    }

    /** The file of the cluster that a line refers to if it names none. */
    public Optional<Path> fileInUse() {
        return files.meant(sessions.current().cluster());
    }

    /** For the cluster in use. Nothing is removed from hints if it has no file that can be read. */
    public UsableHints hints() {
        return savedInUse().map(cluster -> UsableHints.of(cluster.spec())).orElse(UsableHints.ALL);
    }

    /** The cluster in use; empty if it has no file that can be read. */
    public Optional<KnownCluster> savedInUse() {
        return sessions.current().cluster().filter(files::has).stream()
                .flatMap(this::readable)
                .findFirst();
    }

    /** Whether the command names a cluster or its file. */
    public static boolean isNamed(Values values) {
        return values.get(NAME).isPresent() || values.get(FILE).isPresent();
    }

    /** Whether the command is about the session's endpoints, and no cluster file is known to describe them. */
    public boolean meansEndpoints(Values values) {
        Session session = sessions.current();
        boolean withoutFile = session.cluster()
                .map(name -> !files.has(name))
                .orElseGet(() -> !session.etcd().endpoints().equals(NONE)
                        || files.names().isEmpty());
        return !isNamed(values) && (withoutFile || hasOtherEndpoints());
    }

    /** Whether {@code --endpoints} leads away from the cluster in use, whose hosts must then not be judged by the answers. */
    public boolean hasOtherEndpoints() {
        return sessions.current().cluster().equals(sessions.standing().cluster())
                && Collections.disjoint(addresses(sessions.current()), addresses(sessions.standing()));
    }

    private static List<String> addresses(Session session) {
        return session.etcd().endpoints().stream().map(Endpoint::authority).toList();
    }

    /** The cluster that a line changes. */
    public ChangeTarget target(Values values) {
        return target(values.get(FILE), values.get(NAME));
    }

    /** The cluster that a line changes, given the values of its {@code file} and {@code name}. */
    public ChangeTarget target(Optional<Path> file, Optional<String> name) {
        return file.map(given -> nameIn(ClusterFile.read(given.toAbsolutePath())))
                .or(() -> name)
                .or(() -> fileInUse().map(ClusterFiles::nameOf))
                .<ChangeTarget>map(ChangeTarget.Named::new)
                .orElseGet(ChangeTarget.InUse::new);
    }

    private String nameIn(ClusterDocument file) {
        return file.faults().isEmpty()
                ? file.spec().name()
                : cluster(file.file()).name();
    }

    private Path existing(String name, CommandSpec command) {
        if (files.has(name)) {
            return files.of(name);
        }
        List<String> owners = clustersWithMember(name);
        if (owners.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT, "there is no cluster file for \"" + name + "\"", hint(files.names()));
        }
        String cluster = owners.size() == 1 ? owners.getFirst() : "CLUSTER";
        boolean takesMember =
                command.flags().stream().anyMatch(flag -> flag.name().equals("member"));
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                "%s is a member of %s, not a cluster".formatted(name, String.join(" and ", owners)),
                takesMember
                        ? "write: %s %s --member %s".formatted(command.words(), cluster, name)
                        : "for the whole cluster, write %s in place of %s".formatted(cluster, name));
    }

    /** Only the cluster in use, if that has such a member. */
    private List<String> clustersWithMember(String member) {
        List<String> all = files.names().stream()
                .filter(name -> readable(name)
                        .flatMap(cluster -> cluster.spec().members().stream())
                        .anyMatch(each -> each.name().equals(member)))
                .toList();
        return sessions.current().cluster().filter(all::contains).map(List::of).orElse(all);
    }

    private Path inUse() {
        return fileInUse()
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        sessions.current()
                                .cluster()
                                .map(name -> "the current cluster, " + name + ", has no cluster file")
                                .orElse("no cluster is selected"),
                        hint(files.names())));
    }

    private static String hint(List<String> names) {
        return names.isEmpty()
                ? "create a cluster with cluster init NAME, or specify a cluster file with --file"
                : "specify one of these clusters: " + String.join(", ", names)
                        + "; or specify a cluster file with --file";
    }

    /** The connection of the session, for the cluster {@code name} that was found by SSH: without certificates that it has only because another cluster is in use. */
    public EtcdSettings connectionTo(String name) {
        EtcdSettings given = sessions.current().etcd();
        boolean foreign = given.tls().equals(sessions.standing().etcd().tls())
                && given.tls()
                        .certificate()
                        .filter(file -> file.startsWith(stateDirectory.clusters())
                                && !file.startsWith(stateDirectory.cluster(name)))
                        .isPresent();
        return foreign ? given.withTls(EtcdSettings.Tls.NONE) : given;
    }
}
