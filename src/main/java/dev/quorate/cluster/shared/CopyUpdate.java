package dev.quorate.cluster.shared;

import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.FileSettings;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.model.spec.file.SettingPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the copy on this machine up to {@code record}. Edits of the cluster file that were made here are kept. Where the hosts have
 * changed the same setting, they win, and the local edit becomes a comment.
 *
 * @param requested whether the operator has run a command whose purpose is this update
 */
public record CopyUpdate(CopyComparison comparison, SharedRecord record, boolean requested) {

    /** The update to the only version that this machine has not seen, on the way to something else. */
    public static CopyUpdate of(CopyComparison comparison) {
        return new CopyUpdate(comparison, comparison.unseen().getFirst(), false);
    }

    /** The update of {@code cluster adopt}. */
    public static CopyUpdate requested(CopyComparison comparison, SharedRecord record) {
        return new CopyUpdate(comparison, record, true);
    }

    /** A record can be forged, so only the operator's own command moves a CA aside or drops the journal of a cluster. */
    public boolean isAllowed() {
        return requested || !(comparison.retiresOwnAuthority(record) || comparison.isReplacedBy(record));
    }

    private LocalCopy copy() {
        return comparison.copy();
    }

    /** A new cluster does not inherit the history of the previous one, or other copies would take it for the same cluster. */
    private SharedRecord chosen() {
        if (comparison.isReplacedBy(record)) {
            return record.replacing(comparison.hosts().records());
        }
        return record.replacing(Stream.concat(comparison.hosts().records().stream(), comparison.base().stream())
                .toList());
    }

    /** Updates the cluster's directory. */
    public void apply(Consumer<String> notes) {
        PortableFile saved = copy().savedFile();
        PortableFile file = record.files().clusterFile().isEmpty() ? saved : merged(saved, notes);
        dropObsolete(notes);
        Path path = copy().cluster().clusterDirectory().file();
        if (!file.equals(saved)
                && Files.exists(path)
                && !ClusterFile.read(path).faults().isEmpty()) {
            notes.accept("warning: %1$s has errors, so your edits cannot be merged; they are kept in %1$s.before"
                    .formatted(path));
        }
        copy().update(chosen(), file);
    }

    /** Accepts the record, but keeps the cluster file as it is. Its differences then count as local edits. */
    public void applyExceptFile(Consumer<String> notes) {
        dropObsolete(notes);
        copy().updateExceptFile(chosen());
    }

    /** Accepts the record beside a cluster file that was just derived from the hosts, and so says what they run. */
    public void applyAfterAdoption(Consumer<String> notes) {
        dropObsolete(notes);
        copy().updateAfterAdoption(chosen());
    }

    private void dropObsolete(Consumer<String> notes) {
        if (!isAllowed()) {
            throw comparison.refusal();
        }
        RetiredAuthorities authorities = copy().retiredAuthorities();
        boolean replaced = comparison.isReplacedBy(record);
        if (authorities.includeOwn(record)
                || (replaced
                        && authorities.isOwnUnknownTo(
                                comparison.hosts(), copy().cluster().spec()))) {
            authorities.moveOwnAside(notes);
        }
        if (replaced) {
            copy().forgetCluster();
        }
    }

    /** Writes the changes that it lacks into the file of {@code --file}, if there is one. Belongs before {@link #apply}. */
    public void applyToExternalFile(Consumer<String> notes) {
        copy().externalFile().ifPresent(file -> {
            FileSettings own = file.shared();
            FileSettings theirs = record.files().settings();
            PortableFile updated = file.with(own.with(comparison.missing(record), theirs)
                    .with(record.replaced().undoneBy(own, theirs, ""), theirs));
            if (!updated.equals(file)) {
                Path path = copy().cluster().document().file();
                ClusterFile.write(path, updated.text(), true);
                notes.accept("updated %s; commit it if it is under version control".formatted(path));
            }
        });
    }

    private PortableFile merged(PortableFile file, Consumer<String> notes) {
        FileSettings before = comparison.unedited();
        FileSettings own = file.shared();
        FileSettings theirs = record.files().settings();
        PortableFile both = file.with(own.with(before.differences(theirs), theirs));
        PortableFile result = both.document().faults().isEmpty() ? both : file.with(theirs);
        List<SettingPath> lost = before.differences(own).stream()
                .filter(own.differences(result.shared())::contains)
                .toList();
        if (lost.isEmpty()) {
            return result;
        }
        notes.accept(
                "warning: your edits of %s conflict with the changes on the hosts, and are now comments at the end of %s"
                        .formatted(
                                lost.stream().map(SettingPath::toString).collect(Collectors.joining(", ")),
                                copy().cluster().clusterDirectory().file()));
        return new PortableFile(result.text().stripTrailing()
                + "\n\n# These edits conflicted with changes on the hosts, and have no effect:\n"
                + SharedFiles.lines(before.differenceLines(lost, own).stream().map("# "::concat)));
    }
}
