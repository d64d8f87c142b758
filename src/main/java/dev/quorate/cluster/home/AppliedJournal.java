package dev.quorate.cluster.home;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads and writes the {@link AppliedSettings} of a cluster. The file of the target is empty if there is none. It is missing only in an
 * {@link EarlierJournal}.
 */
public record AppliedJournal(ClusterDirectory directory) {

    static final String BACKUP = ".before";

    AppliedSettings read() {
        AppliedSettings stored = stored();
        return Files.exists(directory.target()) ? stored : new EarlierJournal(directory).completed(stored);
    }

    private AppliedSettings stored() {
        Map<String, ClusterDocument> switched = new TreeMap<>();
        memberFiles().stream()
                .filter(name -> NodeSpec.isValidName(name) && !name.endsWith(BACKUP))
                .forEach(name -> valid(directory.moves().resolve(name)).ifPresent(file -> switched.put(name, file)));
        var settings = new AppliedSettings(
                complete(), switched, Optional.empty(), TlsSwitchRecord.of(directory), hasSafeDefaults());
        return valid(directory.target()).map(settings::towards).orElse(settings);
    }

    /** The files that exist, and cannot be read. */
    public List<Path> damaged() {
        return Stream.concat(
                        Stream.of(directory.applied(), directory.target()),
                        memberFiles().stream()
                                .filter(name -> NodeSpec.isValidName(name) && !name.endsWith(BACKUP))
                                .map(directory.moves()::resolve))
                .filter(file -> file.toFile().length() > 0 && valid(file).isEmpty())
                .toList();
    }

    /** @throws OperatorException if a file is damaged, because an unapplied edit would then pass for what the members run */
    public void requireSound() {
        List<Path> damaged = damaged();
        if (!damaged.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s is damaged or from a newer release, so the settings that the members run are not known"
                            .formatted(damaged.getFirst()),
                    "get it back from the hosts with 'cluster adopt %s --update'; if they have no record, undo any unapplied edit of the cluster file, and delete that file"
                            .formatted(directory.name()));
        }
    }

    /** The file of an adopted cluster lists all its options. */
    private boolean hasSafeDefaults() {
        return Files.exists(directory.path(StateFile.SAFE_DEFAULTS)) && !Files.exists(directory.adopted());
    }

    /** See {@link AppliedSettings#safeDefaults}. */
    public void setSafeDefaults(boolean present) {
        write(directory.path(StateFile.SAFE_DEFAULTS), present ? Optional.of("") : Optional.empty());
    }

    /** The first releases kept only the saved cluster file. */
    private Optional<ClusterDocument> complete() {
        return valid(Files.exists(directory.applied()) ? directory.applied() : directory.file());
    }

    /** See {@link AppliedSettings#isWithoutCertificates}. It needs none of the other files. */
    boolean isWithoutCertificates() {
        return new AppliedSettings(valid(directory.applied()), Map.of(), Optional.empty(), Optional.empty(), false)
                .isWithoutCertificates();
    }

    private List<String> memberFiles() {
        return Stream.ofNullable(directory.moves().toFile().list())
                .flatMap(Stream::of)
                .sorted()
                .toList();
    }

    static Optional<ClusterDocument> valid(Path file) {
        if (file.toFile().length() == 0) {
            return Optional.empty();
        }
        try {
            ClusterDocument document = ClusterFile.read(file);
            document.spec();
            return Optional.of(document);
        } catch (OperatorException e) {
            Tolerated.failure("read " + file, e); // damaged, or written by a console with other rules
            return Optional.empty();
        }
    }

    /** Gives the journal of an earlier release its target, before an operation writes the files that it is derived from. */
    public void migrate() {
        if (Files.exists(directory.applied()) && !Files.exists(directory.target())) {
            AppliedSettings settings = read();
            changes(stored(), settings).forEach(AppliedJournal::write);
            setTarget(settings.target().map(ClusterDocument::text));
        }
    }

    /** For a journal whose other files were copied from the hosts. */
    public void setTarget(Optional<String> text) {
        write(directory.target(), Optional.of(text.orElse("")));
    }

    /** @throws OperatorException if the journal cannot be written */
    public void update(UnaryOperator<AppliedSettings> change) {
        migrate();
        AppliedSettings before = read();
        changes(before, change.apply(before)).forEach(AppliedJournal::write);
    }

    /**
     * The {@link #changes} that make a cluster file the target, around the writing of that file. The order makes an interruption harmless:
     * a new file without a target is only a draft, whereas an old file beside a new target would be an edit that undoes the change.
     *
     * @param beforeFile saves what the members run, if only the old file has that
     */
    public record Retargeting(Map<Path, Optional<String>> beforeFile, Map<Path, Optional<String>> afterFile) {}

    public Retargeting towards(AppliedSettings before, ClusterDocument file) {
        Optional<String> target =
                changes(before, before.towards(file)).getOrDefault(directory.target(), Optional.empty());
        Map<Path, Optional<String>> present = new LinkedHashMap<>();
        if (target.isPresent() && !Files.exists(directory.applied())) {
            texts(before).forEach((path, text) -> present.put(path, Optional.of(text)));
        }
        return new Retargeting(present, target.isPresent() ? Map.of(directory.target(), target) : Map.of());
    }

    /** Makes {@code file} the target. {@code writeFile} saves it as the cluster file. */
    void retarget(ClusterDocument file, Runnable writeFile) {
        migrate();
        Retargeting changes = towards(read(), file);
        changes.beforeFile().forEach(AppliedJournal::write);
        writeFile.run();
        changes.afterFile().forEach(AppliedJournal::write);
    }

    /** See {@link AppliedSettings#abandoned}. An unfinished recovery keeps its target. */
    public void abandonTarget() {
        if (!Files.exists(directory.recovery())) {
            update(AppliedSettings::abandoned);
        }
    }

    /** Records that all members run {@code file}, whatever was recorded before. */
    void complete(ClusterDocument file) {
        write(directory.applied(), Optional.of(file.text()));
        setTarget(Optional.empty());
        memberFiles().forEach(name -> write(directory.moves().resolve(name), Optional.empty()));
        write(directory.moves(), Optional.empty());
    }

    /** The files to write, in this order, to get from one value to another. A file without a text is to be deleted. */
    public Map<Path, Optional<String>> changes(AppliedSettings before, AppliedSettings after) {
        Map<Path, String> old = texts(before);
        Map<Path, String> wanted = texts(after);
        Map<Path, Optional<String>> changes = new LinkedHashMap<>();
        if (!old.equals(wanted) && !Files.exists(directory.applied())) {
            old.clear();
        }
        Stream.concat(wanted.keySet().stream(), old.keySet().stream())
                .filter(file -> !Objects.equals(old.get(file), wanted.get(file)))
                .forEach(file -> changes.put(file, Optional.ofNullable(wanted.get(file))));
        return changes;
    }

    private Map<Path, String> texts(AppliedSettings settings) {
        Map<Path, String> texts = new LinkedHashMap<>();
        settings.complete().ifPresent(file -> texts.put(directory.applied(), file.text()));
        settings.switched().forEach((name, file) -> texts.put(directory.moves().resolve(name), file.text()));
        texts.put(
                directory.target(), settings.target().map(ClusterDocument::text).orElse(""));
        return texts;
    }

    private static void write(Path file, Optional<String> text) {
        try {
            if (text.isPresent()) {
                AtomicFile.write(file, text.get());
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file, e);
        }
    }
}
