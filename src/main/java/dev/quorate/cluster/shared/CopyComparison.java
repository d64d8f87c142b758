package dev.quorate.cluster.shared;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Visible;
import dev.quorate.model.spec.file.FileSettings;
import dev.quorate.model.spec.file.SettingPath;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the copy on this machine with the records on the hosts.
 *
 * @param base see {@link LocalCopy#base}
 */
public record CopyComparison(LocalCopy copy, Optional<SharedRecord> base, HostRecords hosts) {

    private static final int CHANGES_SHOWN = 10;

    public enum Standing {
        /** No host knows more than this machine. */
        CURRENT,
        /** The hosts know more, but the cluster file that is in use needs no change. */
        BEHIND,
        /** The cluster file lacks a change, the CA was replaced, or only a minority of the hosts vouches for the newer record. */
        STALE,
        /** Changes were made that did not know of each other, and they cannot be merged. */
        FORKED,
        /** The cluster was removed from its hosts. */
        REMOVED,
        /** The hosts have a new cluster in its place. */
        REPLACED
    }

    public static CopyComparison of(KnownCluster cluster, HostRecords hosts) {
        var copy = new LocalCopy(cluster);
        var found = new CopyComparison(copy, cluster.isNew() ? Optional.empty() : copy.base(hosts.records()), hosts);
        // If this machine has the side that lacks nothing, its next change writes the merged history.
        return SharedRecord.merged(found.sides())
                .filter(found::hasSeen)
                .map(merged -> new CopyComparison(copy, Optional.of(merged), hosts))
                .orElse(found);
    }

    private KnownCluster cluster() {
        return copy.cluster();
    }

    /** The latest versions on the hosts that this machine has not seen; only one if they can be merged. */
    public List<SharedRecord> unseen() {
        List<SharedRecord> unmerged = unmerged();
        return unmerged.isEmpty()
                ? unmerged
                : SharedRecord.merged(sides()).map(List::of).orElse(unmerged);
    }

    private List<SharedRecord> unmerged() {
        Optional<SharedRecord> removal = removal();
        return hosts.latest().stream()
                .filter(record -> !hasSeen(record) && !isOfAnotherCluster(record))
                .filter(record -> removal.filter(end -> end.includes(record)).isEmpty())
                .toList();
    }

    private boolean hasSeen(SharedRecord record) {
        return base.filter(own -> own.includes(record)).isPresent();
    }

    /** The versions that neither this machine nor a host knows a successor of. */
    private List<SharedRecord> sides() {
        List<SharedRecord> others = unmerged();
        return Stream.concat(
                        base.filter(own -> others.stream().noneMatch(other -> other.includes(own))).stream(),
                        others.stream())
                .toList();
    }

    private Optional<SharedRecord> removal() {
        return base.flatMap(hosts::removalOf);
    }

    /** Whether {@code record} is that of a cluster which has taken the place of this one. Earlier releases left no note of a removal. */
    boolean isReplacedBy(SharedRecord record) {
        if (base.isEmpty() || record.isRelatedTo(base.get())) {
            return false;
        }
        return removal().isPresent()
                || (!record.files().token().equals(base.get().files().token())
                        && hosts.records().stream().filter(record::isRelatedTo).count() * 2
                                > hosts.records().size());
    }

    /** The hosts of a new cluster or of a new member may have belonged to another one. Other checks protect what is left of that. */
    private boolean isOfAnotherCluster(SharedRecord record) {
        if (!cluster().isNew()) {
            return base.filter(record::includes).isEmpty()
                    && hosts.holders(record).stream().allMatch(this::isOnNewHost);
        }
        return !record.files().token().equals(Optional.of(cluster().spec().token()));
    }

    private boolean isOnNewHost(String member) {
        return uneditedFiles()
                .clusterFile()
                .filter(file -> !file.document()
                        .faulty()
                        .hasHost(cluster().member(member).address()))
                .isPresent();
    }

    public Standing standing() {
        List<SharedRecord> unseen = unseen();
        if (unseen.isEmpty()) {
            return removal().isPresent() ? Standing.REMOVED : Standing.CURRENT;
        }
        SharedRecord newer = unseen.getFirst();
        if (unseen.size() == 1 && isReplacedBy(newer)) {
            return Standing.REPLACED;
        }
        if (unseen.size() > 1 || base.filter(own -> !newer.includes(own)).isPresent()) {
            return Standing.FORKED;
        }
        return missing(newer).isEmpty() && !retiresOwnAuthority(newer) && isConfirmed(newer)
                ? Standing.BEHIND
                : Standing.STALE;
    }

    /** Whether a rotation on another machine has replaced the CA of this one. */
    public boolean retiresOwnAuthority(SharedRecord record) {
        return copy.retiredAuthorities().includeOwn(record);
    }

    /** Whether a CA rotation has gone on since this machine copied the certificate of a member. */
    public boolean outdatesLogin(SharedRecord record) {
        return Files.exists(cluster().clusterDirectory().memberKey())
                && Stream.of(StateFile.RETIRED_AUTHORITIES, StateFile.ROTATION)
                        .anyMatch(kind -> !record.files()
                                .text(kind)
                                .equals(uneditedFiles().text(kind)));
    }

    /** One host must not be able to change unnoticed what this machine does on the others. */
    private boolean isConfirmed(SharedRecord record) {
        return sources(record).stream()
                        .allMatch(each ->
                                hosts.holders(each).size() * 2 > hosts.records().size())
                || !copy.differsFrom(record)
                || SharedFiles.areOnlyOfRecoveries(cluster().spec());
    }

    /** The versions on the hosts that {@code record} comes from. No host has a version that a merge has just made. */
    private List<SharedRecord> sources(SharedRecord record) {
        return hosts.holders(record).isEmpty() && unseen().contains(record) ? unmerged() : List.of(record);
    }

    /** Whether a repair may update a stale copy without asking. Only a majority of all members can send it to other hosts, or with other keys. */
    public boolean isSafeToUpdate(SharedRecord record) {
        return copy.externalFile().isEmpty()
                && isConfirmed(record)
                && (hosts.holders(record).size() * 2
                                > cluster().spec().members().size()
                        || missing(record).stream().noneMatch(SettingPath::affectsAccess));
    }

    /** The settings before the local edits. A copy that has never seen a record has the file that it applied last. */
    FileSettings unedited() {
        return uneditedFiles().settings();
    }

    private SharedFiles uneditedFiles() {
        return base.map(SharedRecord::files)
                .orElseGet(() -> copy.files()
                        .forHosts(cluster().spec(), cluster().name())
                        .asApplied());
    }

    private FileSettings inUse() {
        return copy.externalFile().orElseGet(copy::savedFile).shared();
    }

    /**
     * The changes of {@code record} that the file in use lacks. A file from elsewhere may be ahead of the hosts, so it lacks a change only
     * if it has the value from before it. Without a copy, that is for {@link ReplacedSettings} to say.
     */
    List<SettingPath> missing(SharedRecord record) {
        boolean external = copy.externalFile().isPresent();
        if (record.files().clusterFile().isEmpty() || (external && cluster().isNew())) {
            return List.of();
        }
        FileSettings before = unedited();
        FileSettings theirs = record.files().settings();
        FileSettings own = inUse();
        return before.differences(theirs).stream()
                .filter(path -> external
                        ? own.get(path).equals(before.get(path))
                        : !own.get(path).equals(theirs.get(path)))
                .toList();
    }

    /** What is wrong with a copy that is not current. */
    public String summary() {
        String name = cluster().name();
        return switch (standing()) {
            case CURRENT, BEHIND, STALE -> "this machine's copy of %s is out of date".formatted(name);
            case FORKED ->
                "the record of %s has forked: changes were made without knowledge of each other".formatted(name);
            case REMOVED -> name + " was removed from its hosts";
            case REPLACED ->
                "the hosts of %s have a new cluster; this machine's copy describes the previous one".formatted(name);
        };
    }

    /** For a copy that is not current: who has changed what, on several lines. */
    public String statement() {
        List<String> lines = new ArrayList<>();
        boolean forked = standing() == Standing.FORKED;
        lines.add(summary());
        removal().ifPresent(end -> lines.addAll(listed(end.changes())));
        for (SharedRecord record : forked ? hosts.latest() : unseen()) {
            List<String> holders = sources(record).stream()
                    .flatMap(each -> hosts.holders(each).stream())
                    .toList();
            lines.add("  Recorded on %s:".formatted(String.join(", ", holders)));
            lines.addAll(
                    listed(record.changesSince(unseen().contains(record) ? base : Optional.of(unseen().getFirst()))));
            if (forked && base.filter(own -> !own.isRelatedTo(record)).isPresent()) {
                lines.add(
                        "  That record shares no history with this machine's copy, so it probably belongs to another cluster.");
            }
            lines.addAll(differenceLines(missing(record), record));
            if (retiresOwnAuthority(record)) {
                lines.add("  The CA in %s was replaced. An update moves that directory aside."
                        .formatted(cluster().clusterDirectory().pki()));
            }
        }
        if (forked
                && base.filter(own -> hosts.records().stream().noneMatch(record -> record.includes(own)))
                        .isPresent()) {
            lines.add("  Known only to this machine:");
            lines.addAll(listed(base.orElseThrow().changesSince(Optional.of(unseen().getFirst()))));
        }
        return String.join("\n", lines);
    }

    /** The latest of {@code changes}, as indented lines. */
    public static List<String> listed(List<RecordedChange> changes) {
        return changes.stream()
                .skip(Math.max(0, changes.size() - CHANGES_SHOWN))
                .map(change -> "    " + change.text())
                .toList();
    }

    /** How the file in use must change to have {@code paths} as in {@code record}, as indented lines. */
    public List<String> differenceLines(List<SettingPath> paths, SharedRecord record) {
        if (paths.isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        Stream.of("  The cluster file lacks these changes:"),
                        inUse().differenceLines(paths, record.files().settings()).stream()
                                .map(line -> "    " + Visible.line(line)))
                .toList();
    }

    /** The command that updates the copy. */
    public String updateCommand() {
        return "cluster adopt " + updateArguments();
    }

    /** The arguments of {@link #updateCommand}. */
    public String updateArguments() {
        return "%s --update%s"
                .formatted(
                        cluster().name(),
                        copy.externalFile().isEmpty()
                                ? ""
                                : " --file "
                                        + Quoting.of(cluster().document().file().toString()));
    }

    /** What to do about a copy that is not current, as an imperative. */
    public String remedy() {
        String kept = "; your own edits of the cluster file are kept";
        return switch (standing()) {
            case CURRENT, BEHIND, STALE, REPLACED -> "run '%s'".formatted(updateCommand()) + kept;
            case FORKED ->
                "choose the member whose record is right, and run '%s --from MEMBER'".formatted(updateCommand()) + kept;
            case REMOVED ->
                "run '%s' to record the removal on this machine; the cluster file, the CA and the snapshots are kept"
                        .formatted(updateCommand());
        };
    }

    /** Why nothing may be changed from a copy that is not current. */
    public OperatorException refusal() {
        return OperatorException.of(ExitCode.INVALID_INPUT, statement(), remedy());
    }
}
