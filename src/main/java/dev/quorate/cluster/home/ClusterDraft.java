package dev.quorate.cluster.home;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.output.Visible;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.FileEdits;
import dev.quorate.model.spec.file.SettingPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster file on this machine, beside a {@code cluster} that may lack some of its edits. A command takes from it the edits that it
 * is meant to apply, and writes its own changes into it without disturbing the others.
 */
public record ClusterDraft(KnownCluster cluster) {

    /**
     * The cluster in {@code directory} as its members run it, reached in the way that {@code draft} says.
     *
     * @throws OperatorException if {@code draft} has errors, and nothing has been applied
     */
    static KnownCluster leaveOut(ClusterDocument draft, ClusterDirectory directory) {
        AppliedSettings applied = AppliedSettings.read(directory);
        Optional<ClusterDocument> running = running(applied, directory)
                .filter(file -> isDraftOf(file, draft, directory))
                .map(file -> withAccessOf(draft, file, directory))
                .filter(file -> !file.text().equals(draft.text()));
        ClusterDocument used = running.orElse(draft);
        return new KnownCluster(
                used,
                applied.inPhase(used),
                directory,
                applied,
                running.map(ClusterDocument::text).stream().toList());
    }

    /** No member has the TLS modes of a target before the first phase of the switch, unless a recovery gives them to all at once. */
    private static Optional<ClusterDocument> running(AppliedSettings applied, ClusterDirectory directory) {
        if (JoinedMembers.of(directory).names().isEmpty()) {
            return Optional.empty();
        }
        Function<ClusterDocument, TlsSwitch.Modes> modes = file -> TlsSwitch.Modes.of(applied.inPhase(file));
        boolean sameModes =
                applied.inForce().map(modes).equals(applied.complete().map(modes));
        return sameModes || directory.has(StateFile.RECOVERY) ? applied.inForce() : applied.complete();
    }

    /** A file from elsewhere may mean another cluster of the same name. A file that Quorate cannot apply only describes its cluster. */
    private static boolean isDraftOf(ClusterDocument running, ClusterDocument draft, ClusterDirectory directory) {
        ClusterSpec spec = running.spec();
        boolean same = draft.file().toAbsolutePath().equals(directory.file().toAbsolutePath())
                || (draft.faulty().token().equals(spec.token())
                        && draft.faulty().members().stream()
                                .map(NodeSpec::address)
                                .anyMatch(spec::hasHost));
        return same
                && !draft.text().equals(running.text())
                && (!draft.faults().isEmpty() || MemberOwner.of(spec).allows(OwnerTask.CONFIGURE));
    }

    /** A mistyped key looks like a deleted one, so a draft with errors only adds and changes. */
    private static ClusterDocument withAccessOf(
            ClusterDocument draft, ClusterDocument running, ClusterDirectory directory) {
        // The directory may have been renamed together with the cluster.
        Predicate<SettingPath> ownName =
                path -> path.isIn("name") && draft.faulty().name().equals(directory.name());
        var edits = new FileEdits(running.text(), draft.text());
        return valid(
                        draft.file(),
                        () -> edits.madeIn(edits.withAccessOnly(draft.faults().isEmpty()), ownName))
                .orElseGet(() -> ClusterDocument.parse(draft.file(), running.text()));
    }

    private static Optional<ClusterDocument> valid(Path file, Supplier<String> text) {
        return edited(file, text)
                .map(found -> ClusterDocument.parse(file, found))
                .filter(found -> found.faults().isEmpty());
    }

    private static Optional<String> edited(Path file, Supplier<String> text) {
        try {
            return Optional.of(text.get());
        } catch (OperatorException e) {
            Tolerated.failure("read the edits in " + file, e);
            return Optional.empty();
        }
    }

    private Path file() {
        return cluster.document().file();
    }

    private Optional<ClusterDocument> onDisk() {
        return Files.exists(file())
                ? valid(file(), () -> ClusterFile.read(file()).text())
                : Optional.empty();
    }

    /** The text that the command has started from, without any edit. */
    private String unedited() {
        return cluster.bases().stream()
                .findFirst()
                .or(() -> cluster.applied().inForce().map(ClusterDocument::text))
                .orElse(cluster.document().text());
    }

    /** All edits of the operator that have not been applied; none if the file has errors. */
    private FileEdits edits() {
        return new FileEdits(unedited(), onDisk().map(ClusterDocument::text).orElseGet(this::unedited));
    }

    /** Each text that the command has had so far. A setting in which they differ is decided by the command. */
    private List<String> texts() {
        return Stream.concat(
                        cluster.bases().stream(), Stream.of(cluster.document().text()))
                .distinct()
                .toList();
    }

    /** The edited settings that the command has not taken. */
    public List<SettingPath> leftOut() {
        if (cluster.bases().isEmpty()) {
            return List.of();
        }
        FileEdits edits = edits();
        List<SettingPath> leftOut = new ArrayList<>(edits.ofMembers());
        texts().stream().skip(1).forEach(text -> leftOut.retainAll(new FileEdits(text, edits.after()).ofMembers()));
        return List.copyOf(leftOut);
    }

    /** The edited settings that an operation on {@code cluster} applies. */
    public List<SettingPath> taken() {
        if (cluster.isNew() || !MemberOwner.of(cluster.spec()).allows(OwnerTask.CONFIGURE)) {
            return List.of();
        }
        FileEdits edits = edits();
        List<SettingPath> others = new FileEdits(cluster.document().text(), edits.after()).ofMembers();
        return edits.ofMembers().stream().filter(path -> !others.contains(path)).toList();
    }

    /** The old and the new value of each setting that is {@link #taken}. */
    public List<String> takenLines() {
        List<SettingPath> taken = taken();
        return taken.isEmpty()
                ? List.of()
                : edits().lines(taken).stream().map(Visible::line).toList();
    }

    /** What the operator is told before a plan. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!taken().isEmpty()) {
            notes.add("this applies your edits of %s:".formatted(file()));
            takenLines().forEach(line -> notes.add("  " + line));
        }
        notes.addAll(notesOnIgnored());
        return notes;
    }

    /** What the operator is told before a diagnosis, which applies nothing. */
    public List<String> notesOnIgnored() {
        List<String> notes = new ArrayList<>();
        List<SettingPath> leftOut = leftOut();
        if (!leftOut.isEmpty()) {
            notes.add(
                    "ignoring the edits of the cluster file that 'cluster up' has not applied yet: " + listed(leftOut));
            if (cluster.clusterDirectory().isAdopted()) {
                notes.add(
                        "if the hosts already have those settings, read them again: cluster adopt %s --hosts %s --force"
                                .formatted(
                                        cluster.name(),
                                        cluster.spec().members().getFirst().sshHost()));
            }
        } else if (!cluster.bases().isEmpty() && onDisk().isEmpty()) {
            notes.add("using the applied settings, because %s has errors; to see them, run 'cluster lint'"
                    .formatted(file()));
        }
        return notes;
    }

    /** Whether it is the file in the directory of the cluster, and not one of {@code --file}. */
    public boolean isStored() {
        return file().toAbsolutePath()
                .normalize()
                .equals(cluster.clusterDirectory().file().toAbsolutePath().normalize());
    }

    void rememberSource() {
        if (!isStored()) {
            cluster.clusterDirectory()
                    .state(StateFile.SOURCE)
                    .write(file().toAbsolutePath().normalize() + "\n");
        }
    }

    /** What the operator is told if the stored copy is used, and the file from which it was made has other settings. */
    public Optional<String> noteOnSource() {
        if (!isStored()) {
            return Optional.empty();
        }
        return cluster.clusterDirectory().state(StateFile.SOURCE).lines().stream()
                .filter(line -> line.startsWith("/") && line.indexOf(0) < 0)
                .findFirst()
                .map(Path::of)
                .flatMap(source -> textOf(source).flatMap(text -> difference(ClusterDocument.parse(source, text))))
                .map(Visible::line);
    }

    private Optional<String> difference(ClusterDocument source) {
        String path = ShellCommand.quote(source.file().toString());
        if (!source.faults().isEmpty()) {
            return Optional.of(
                    "using the stored copy, not %s, which has errors; to see them, run: cluster lint --file %s"
                            .formatted(source.file(), path));
        }
        if (!source.spec().name().equals(cluster.name())) {
            return Optional.empty();
        }
        return onDisk().map(stored -> new FileEdits(stored.text(), source.text()).all())
                .filter(settings -> !settings.isEmpty())
                .map(settings ->
                        "%s differs from the stored copy, which this plan uses, in %s. To see what it would change, run: cluster plan --file %s"
                                .formatted(source.file(), listed(settings), path));
    }

    public static String listed(List<SettingPath> settings) {
        return settings.stream().map(SettingPath::toString).map(Visible::line).collect(Collectors.joining(", "));
    }

    /** The cluster with the {@code chosen} edits; with none if they make no valid file without other edits. */
    public KnownCluster take(Predicate<SettingPath> chosen) {
        return withOnly(chosen).orElse(cluster);
    }

    /** For a command that would work on the wrong hosts without the {@code chosen} edits. */
    private KnownCluster require(Predicate<SettingPath> chosen) {
        return withOnly(chosen)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "these edits of the cluster file are not valid without others, which this command does not apply: "
                                + listed(leftOut().stream().filter(chosen).toList()),
                        "undo the other edits in %s, and run 'cluster lint' to see what is missing".formatted(file())));
    }

    private Optional<KnownCluster> withOnly(Predicate<SettingPath> chosen) {
        List<SettingPath> leftOut = UnattendedRepair.isRunning() ? List.of() : leftOut();
        if (leftOut.stream().noneMatch(chosen)) {
            return Optional.of(cluster);
        }
        FileEdits edits = edits();
        return valid(file(), () -> edits.madeIn(cluster.document().text(), chosen))
                .or(() -> leftOut.stream().allMatch(chosen) ? onDisk() : Optional.empty())
                .map(file -> cluster.taking(file.text()));
    }

    /** The cluster with all edits, unless the file has errors. */
    public KnownCluster takeAll() {
        return take(_ -> true);
    }

    /** For a restore: all edits. An unfinished recovery keeps its version and options, with which members may already run. */
    public KnownCluster takeForRestore() {
        boolean unfinished = cluster.clusterDirectory().has(StateFile.RECOVERY);
        return take(path -> !unfinished || !(path.isIn("etcd") || path.isTuning()))
                .toCreate();
    }

    /** For a command that names {@code member}, which only the draft may have. */
    public KnownCluster takeIfNew(String member) {
        return cluster.spec().member(member).isPresent() ? cluster : require(path -> path.isIn("members", member));
    }

    /** For a replacement: the cluster with {@code member} on another host, if the draft has it there. */
    public KnownCluster takeNewHostOf(String member) {
        return require(newHostsOf(List.of(member)));
    }

    /** The members that the draft has on another host. */
    public List<String> moved() {
        List<SettingPath> leftOut = leftOut();
        return cluster.spec().members().stream()
                .map(NodeSpec::name)
                .filter(name -> leftOut.contains(SettingPath.addressOf(name))
                        && onDisk().flatMap(file -> file.spec().member(name)).isPresent())
                .toList();
    }

    /** The edits that describe the new hosts of those {@code members} that are {@link #moved}. */
    public Predicate<SettingPath> newHostsOf(List<String> members) {
        List<String> moved = moved().stream().filter(members::contains).toList();
        return path -> path.member().filter(moved::contains).isPresent() && !path.isTuning();
    }

    /**
     * For a recovery from the members' data: the draft if it has other hosts or TLS modes, which need a new cluster. The version stays,
     * and so do the options unless the other edits depend on them.
     */
    public KnownCluster takeIfRebuilding() {
        boolean rebuilds = cluster.spec().members().stream().map(NodeSpec::name).anyMatch(this::movesOrDrops)
                || leftOut().stream()
                        .anyMatch(path -> path.isIn("configuration", "tls", "clients")
                                || path.isIn("configuration", "tls", "peers"));
        Predicate<SettingPath> exceptVersion = path -> rebuilds && !path.isIn("etcd");
        return withOnly(exceptVersion.and(path -> !path.isTuning())).orElseGet(() -> require(exceptVersion));
    }

    private boolean movesOrDrops(String member) {
        return leftOut().contains(SettingPath.addressOf(member));
    }

    /** What a command has changed if it ends with the cluster file {@code text}. */
    public FileEdits changesTo(String text) {
        return new FileEdits(unedited(), text);
    }

    /** The given file and its saved copy, with the {@link #changesTo} {@code text}. A file that is not YAML can only be replaced. */
    public Map<Path, String> filesWith(String text) {
        Map<Path, String> files = new LinkedHashMap<>();
        for (Path file : List.of(file(), cluster.clusterDirectory().file())) {
            if (cluster.bases().isEmpty() && file.equals(file()) && isEditedMeanwhile(text)) {
                files.put(
                        file,
                        merged(
                                file,
                                text,
                                Stream.concat(cluster.seen().stream(), texts().stream())
                                        .toList()));
            } else if (cluster.bases().isEmpty() || !Files.exists(file)) {
                files.put(file, text);
            } else if (!texts().equals(List.of(text))) {
                files.put(file, edited(file, () -> merged(file, text, texts())).orElse(text));
            }
        }
        return files;
    }

    /** Whether somebody has saved the file since the command has read it, as while a plan waited for its answer. */
    private boolean isEditedMeanwhile(String text) {
        return textOf(file())
                .filter(now -> !cluster.seen().isEmpty()
                        && !cluster.seen().contains(now)
                        && !texts().contains(now)
                        && !now.equals(text))
                .isPresent();
    }

    static Optional<String> textOf(Path file) {
        return Files.isRegularFile(file)
                ? edited(file, () -> ClusterFile.read(file).text())
                : Optional.empty();
    }

    /** A command may also undo an edit that it has taken, as when it removes a member that only the draft has. */
    private static String merged(Path file, String text, List<String> own) {
        String merged = ClusterFile.read(file).text();
        for (String earlier : own) {
            merged = new FileEdits(earlier, text).madeIn(merged, _ -> true);
        }
        return merged;
    }
}
