package dev.quorate.cluster.shared;

import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.output.Visible;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.FileSettings;
import dev.quorate.model.spec.file.PortableFile;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a cluster's directory that a colleague needs.
 *
 * @param texts by their names in {@code journal}, and the cluster file that is in force
 */
public record SharedFiles(Map<String, String> texts) {

    private static final int MAX_FILES = 50;
    private static final int MAX_FILE_LENGTH = 64 << 10;

    public SharedFiles {
        texts = Collections.unmodifiableMap(new TreeMap<>(texts));
    }

    /** Whether the record of {@code cluster} has only its unfinished recoveries, because its chart describes the rest. */
    public static boolean areOnlyOfRecoveries(ClusterSpec cluster) {
        return MemberRuntime.of(cluster).site().createsHosts();
    }

    static boolean isShared(String name, ClusterSpec cluster) {
        return switch (kindOf(name).map(StateFile::sharing).orElse(StateFile.Sharing.NEVER)) {
            case NEVER -> false;
            case WITH_FILE -> !areOnlyOfRecoveries(cluster);
            case ALWAYS -> true;
        };
    }

    /** The cluster file is not in the journal, but is shared like the applied one. */
    private static Optional<StateFile> kindOf(String name) {
        return name.equals(ClusterFile.NAME) ? Optional.of(StateFile.APPLIED) : StateFile.named(name);
    }

    private static StateFile.Format formatOf(String name) {
        return kindOf(name).map(StateFile::format).orElse(StateFile.Format.TEXT);
    }

    static boolean isClusterFile(String name) {
        return formatOf(name) == StateFile.Format.CLUSTER_FILE;
    }

    Optional<String> text(StateFile kind) {
        return Optional.ofNullable(texts.get(kind.fileName()));
    }

    public Optional<PortableFile> clusterFile() {
        return Optional.ofNullable(texts.get(ClusterFile.NAME)).map(PortableFile::new);
    }

    /** The settings of the cluster file; none if the record has no such file. */
    public FileSettings settings() {
        return clusterFile().map(PortableFile::shared).orElse(new FileSettings(Map.of()));
    }

    /** These files, with the cluster file that all members matched last. */
    public SharedFiles asApplied() {
        return map((name, text) ->
                name.equals(ClusterFile.NAME) ? text(StateFile.APPLIED).orElse(text) : text);
    }

    Optional<String> token() {
        return clusterFile().map(file -> file.document().faulty().token());
    }

    public boolean hasRecovery() {
        return text(StateFile.RECOVERY).isPresent();
    }

    public boolean hasUnfinishedOperation() {
        return Stream.of(StateFile.values())
                .anyMatch(kind ->
                        kind.is(StateFile.Trait.UNFINISHED) && text(kind).isPresent());
    }

    boolean isAdopted() {
        return text(StateFile.ADOPTED).isPresent();
    }

    SharedFiles backups() {
        return only((name, _) -> isAboutBackups(name));
    }

    SharedFiles withoutBackups() {
        return only((name, _) -> !isAboutBackups(name));
    }

    SharedFiles withBackupsOf(SharedFiles other) {
        Map<String, String> both = new TreeMap<>(withoutBackups().texts);
        both.putAll(other.backups().texts);
        return new SharedFiles(both);
    }

    private static boolean isAboutBackups(String name) {
        return kindOf(name)
                .filter(kind -> kind == StateFile.BACKUPS || kind == StateFile.BACKUP_SERVICES)
                .isPresent();
    }

    /** Whether both say the same. The comments and the layout of cluster files differ between machines. */
    public boolean isSameAs(SharedFiles other) {
        return texts.keySet().equals(other.texts.keySet())
                && texts.entrySet().stream()
                        .allMatch(file ->
                                isSame(file.getKey(), file.getValue(), other.texts.getOrDefault(file.getKey(), "")));
    }

    private static boolean isSame(String name, String one, String other) {
        return one.equals(other)
                || (isClusterFile(name) && new PortableFile(one).shared().equals(new PortableFile(other).shared()));
    }

    /** These files of {@code cluster} as they go to the hosts, where the cluster is called {@code sharedName}. */
    public SharedFiles forHosts(ClusterSpec cluster, String sharedName) {
        return only((name, text) -> !isClusterFile(name)
                        || new PortableFile(text).document().faults().isEmpty())
                .map((name, text) -> isClusterFile(name)
                        ? new PortableFile(text).withoutLocal(sharedName).text()
                        : text)
                .renamed(cluster.name(), sharedName)
                .filtered(cluster, sharedName);
    }

    /** What may be used of these files from a host of {@code cluster}; empty if they must not be used at all. */
    Optional<SharedFiles> fromHost(ClusterSpec cluster, String sharedName) {
        if (isTooLarge()) {
            return Optional.empty();
        }
        SharedFiles files = filtered(cluster, sharedName);
        boolean safe = files.only((name, _) -> isClusterFile(name)).texts.values().stream()
                .distinct()
                .allMatch(text -> new PortableFile(text).isSafeFor(cluster));
        boolean complete = files.text(StateFile.JOINED).isPresent()
                && (files.clusterFile().isPresent() || areOnlyOfRecoveries(cluster));
        return safe && complete ? Optional.of(files) : Optional.empty();
    }

    private boolean isTooLarge() {
        return texts.size() > MAX_FILES || texts.values().stream().anyMatch(text -> text.length() > MAX_FILE_LENGTH);
    }

    /** No release shares a cluster file that it rejects itself, so a setting or a value that is rejected here comes from a later one. */
    boolean hasUnknownSettings() {
        return !isTooLarge()
                && only((name, _) -> isClusterFile(name)).texts.values().stream()
                        .map(text -> new PortableFile(text).document())
                        .anyMatch(file -> !file.faults().isEmpty()
                                && !file.faulty().members().isEmpty());
    }

    SharedFiles renamed(String from, String to) {
        return map((name, text) ->
                formatOf(name) == StateFile.Format.OPERATIONS ? SharedOperations.renamed(text, from, to) : text);
    }

    private SharedFiles filtered(ClusterSpec cluster, String sharedName) {
        return only((name, _) -> isShared(name, cluster))
                .map((_, text) -> lines(text.lines().map(SharedFiles::printable)))
                .map((name, text) -> switch (formatOf(name)) {
                    case MEMBER_NAMES -> lines(text.lines().filter(NodeSpec::isValidName));
                    case CLUSTER_NAME -> sharedName + "\n";
                    case OPERATIONS -> SharedOperations.filtered(text, sharedName);
                    case DESTINATIONS -> lines(text.lines().filter(SharedBackups.isShared(members())));
                    case SERVICES -> SharedBackups.services(text);
                    case CLUSTER_FILE, TEXT -> text;
                })
                .only((name, text) ->
                        !text.isEmpty() || formatOf(name) == StateFile.Format.TEXT || isClusterFile(name));
    }

    /** The names of the members in the cluster file. */
    List<String> members() {
        return clusterFile().stream()
                .flatMap(file -> file.document().faulty().members().stream())
                .map(NodeSpec::name)
                .toList();
    }

    private static String printable(String line) {
        return Stream.of(line.split("\t", -1)).map(Visible::line).collect(Collectors.joining("\t"));
    }

    static String lines(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining());
    }

    SharedFiles map(BinaryOperator<String> change) {
        Map<String, String> changed = new TreeMap<>(texts);
        changed.replaceAll(change);
        return new SharedFiles(changed);
    }

    private SharedFiles only(BiPredicate<String, String> kept) {
        Map<String, String> some = new TreeMap<>(texts);
        some.entrySet().removeIf(file -> !kept.test(file.getKey(), file.getValue()));
        return new SharedFiles(some);
    }
}
