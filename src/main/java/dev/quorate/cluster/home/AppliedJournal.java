package dev.quorate.cluster.home;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.cluster.state.Stored;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads and writes the {@link AppliedSettings} of a cluster. The file of the target is empty if there is none. */
public record AppliedJournal(ClusterDirectory directory) {

    AppliedSettings read() {
        Map<String, ClusterDocument> switched = new TreeMap<>();
        directory
                .keys(StateFile.MOVES)
                .forEach(name -> document(directory.state(StateFile.MOVES, name))
                        .value()
                        .ifPresent(file -> switched.put(name, file)));
        // The file of an adopted cluster lists all its options.
        boolean safeDefaults = directory.has(StateFile.SAFE_DEFAULTS) && !directory.has(StateFile.ADOPTED);
        var settings = new AppliedSettings(
                complete(),
                switched,
                Optional.empty(),
                TlsSwitchRecord.read(directory).value(),
                safeDefaults);
        return document(target()).value().map(settings::towards).orElse(settings);
    }

    private JournalFile applied() {
        return directory.state(StateFile.APPLIED);
    }

    private JournalFile target() {
        return directory.state(StateFile.TARGET);
    }

    /** See {@link AppliedSettings#safeDefaults}. */
    public void setSafeDefaults(boolean present) {
        directory.state(StateFile.SAFE_DEFAULTS).set(present ? Optional.of("") : Optional.empty());
    }

    /** Without a record, the saved cluster file is all that is known. */
    Optional<ClusterDocument> complete() {
        return document(applied().exists() ? applied() : new JournalFile(StateFile.APPLIED, directory.file()))
                .value();
    }

    /** See {@link AppliedSettings#isWithoutCertificates}. It needs none of the other files. */
    boolean isWithoutCertificates() {
        return new AppliedSettings(document(applied()).value(), Map.of(), Optional.empty(), Optional.empty(), false)
                .isWithoutCertificates();
    }

    /** The cluster file in {@code file}. An empty target is absent. */
    public static Stored<ClusterDocument> document(JournalFile file) {
        Stored<ClusterDocument> found = file.read(text -> Optional.of(text)
                .filter(Predicate.not(String::isEmpty))
                .map(_ -> ClusterFile.read(file.path()))
                .filter(document -> document.faults().isEmpty()));
        boolean none = file.kind() == StateFile.TARGET
                && found.isUnusable()
                && file.text().equals(Optional.of(""));
        return none ? new Stored.Absent<>() : found;
    }

    /** For a journal whose other files were copied from the hosts. */
    public void setTarget(Optional<String> text) {
        target().write(text.orElse(""));
    }

    /** @throws OperatorException if the journal cannot be written */
    public void update(UnaryOperator<AppliedSettings> change) {
        AppliedSettings before = read();
        changes(before, change.apply(before)).forEach(JournalFile::set);
    }

    /**
     * The {@link #changes} that make a cluster file the target, around the writing of that file. The order makes an interruption harmless:
     * a new file without a target is only a draft, whereas an old file beside a new target would be an edit that undoes the change.
     *
     * @param beforeFile saves what the members run, if only the old file has that
     */
    public record Retargeting(
            Map<JournalFile, Optional<String>> beforeFile, Map<JournalFile, Optional<String>> afterFile) {}

    public Retargeting towards(AppliedSettings before, ClusterDocument file) {
        Optional<String> target = changes(before, before.towards(file)).getOrDefault(target(), Optional.empty());
        Map<JournalFile, Optional<String>> present = new LinkedHashMap<>();
        if (target.isPresent() && !directory.has(StateFile.APPLIED)) {
            texts(before).forEach((path, text) -> present.put(path, Optional.of(text)));
        }
        return new Retargeting(present, target.isPresent() ? Map.of(target(), target) : Map.of());
    }

    /** Makes {@code file} the target. {@code writeFile} saves it as the cluster file. */
    void retarget(ClusterDocument file, Runnable writeFile) {
        Retargeting changes = towards(read(), file);
        changes.beforeFile().forEach(JournalFile::set);
        writeFile.run();
        changes.afterFile().forEach(JournalFile::set);
    }

    /** See {@link AppliedSettings#abandoned}. An unfinished recovery keeps its target. */
    public void abandonTarget() {
        if (!directory.has(StateFile.RECOVERY)) {
            update(AppliedSettings::abandoned);
        }
    }

    /** Records that all members run {@code file}, whatever was recorded before. */
    void complete(ClusterDocument file) {
        applied().write(file.text());
        setTarget(Optional.empty());
        directory.files(StateFile.MOVES).forEach(JournalFile::delete);
    }

    /** The files to write, in this order, to get from one value to another. A file without a text is to be deleted. */
    public Map<JournalFile, Optional<String>> changes(AppliedSettings before, AppliedSettings after) {
        Map<JournalFile, String> old = texts(before);
        Map<JournalFile, String> wanted = texts(after);
        Map<JournalFile, Optional<String>> changes = new LinkedHashMap<>();
        if (!old.equals(wanted) && !directory.has(StateFile.APPLIED)) {
            old.clear();
        }
        Stream.concat(wanted.keySet().stream(), old.keySet().stream())
                .filter(file -> !Objects.equals(old.get(file), wanted.get(file)))
                .forEach(file -> changes.put(file, Optional.ofNullable(wanted.get(file))));
        return changes;
    }

    private Map<JournalFile, String> texts(AppliedSettings settings) {
        Map<JournalFile, String> texts = new LinkedHashMap<>();
        settings.complete().ifPresent(file -> texts.put(applied(), file.text()));
        settings.switched().forEach((name, file) -> texts.put(directory.state(StateFile.MOVES, name), file.text()));
        texts.put(target(), settings.target().map(ClusterDocument::text).orElse(""));
        return texts;
    }
}
