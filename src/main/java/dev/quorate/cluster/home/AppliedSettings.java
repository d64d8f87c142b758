package dev.quorate.cluster.home;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.SafeDefaults;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.FileEdits;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the members of a cluster run. The cluster file is only a draft of that until a command applies it.
 *
 * @param complete the file that all members matched last; empty if none is known
 * @param switched the file of each member that has been given another one since; a move counts from its beginning
 * @param target the file that a change has begun to apply
 * @param tlsSwitch an unfinished switch to TLS, whose phase overrides the TLS modes of all these files
 * @param safeDefaults whether all these files have the {@link SafeDefaults}
 */
public record AppliedSettings(
        Optional<ClusterDocument> complete,
        Map<String, ClusterDocument> switched,
        Optional<ClusterDocument> target,
        Optional<TlsSwitch> tlsSwitch,
        boolean safeDefaults) {

    public AppliedSettings {
        switched = Collections.unmodifiableMap(new TreeMap<>(switched));
    }

    public static AppliedSettings read(ClusterDirectory directory) {
        return new AppliedJournal(directory).read();
    }

    /** The file that the members run, or that an unfinished change is giving them. */
    public Optional<ClusterDocument> inForce() {
        return target.or(() -> complete);
    }

    /** The file that {@code member} was given last. */
    public Optional<ClusterDocument> of(String member) {
        return Optional.ofNullable(switched.get(member)).or(() -> complete);
    }

    /** Every file that some member may run. */
    public List<ClusterDocument> all() {
        return Stream.of(complete.stream(), switched.values().stream(), target.stream())
                .flatMap(files -> files)
                .toList();
    }

    /** Whether {@code other} has the same cluster files. */
    public boolean hasFilesOf(AppliedSettings other) {
        return switched.keySet().equals(other.switched.keySet()) && texts().equals(other.texts());
    }

    private List<String> texts() {
        return all().stream().map(ClusterDocument::text).toList();
    }

    /** Whether all members run the same file. */
    public boolean isUniform() {
        return target.isEmpty() && switched.isEmpty();
    }

    /** Whether {@code file} is the one that all members matched last. */
    public boolean wasCompletedWith(ClusterDocument file) {
        return complete.filter(last -> last.text().equals(file.text())).isPresent();
    }

    /** Whether the members used no certificates when they last matched one file. */
    public boolean isWithoutCertificates() {
        return complete.filter(file -> !file.spec().tls().needsCertificates()).isPresent();
    }

    /** What {@code file} means for this cluster, in the present phase of a switch to TLS. */
    ClusterSpec inPhase(ClusterDocument file) {
        return meaning(file, tlsSwitch);
    }

    ClusterSpec meaning(ClusterDocument file, Optional<TlsSwitch> phase) {
        ClusterSpec spec = phase.map(change -> change.applyTo(file.spec())).orElseGet(file::spec);
        return safeDefaults ? new SafeDefaults(spec).applied() : spec;
    }

    AppliedSettings withSafeDefaults() {
        return new AppliedSettings(complete, switched, target, tlsSwitch, true);
    }

    AppliedSettings during(TlsSwitch change) {
        return new AppliedSettings(complete, switched, target, Optional.of(change), safeDefaults);
    }

    /** After a change has begun to apply {@code file}. */
    public AppliedSettings towards(ClusterDocument file) {
        return new AppliedSettings(
                complete, switched, Optional.of(file).filter(this::differs), tlsSwitch, safeDefaults);
    }

    /** After {@code member} has been given {@code file}. */
    public AppliedSettings with(String member, ClusterDocument file) {
        Map<String, ClusterDocument> members = new TreeMap<>(switched);
        members.remove(member);
        if (differs(file)) {
            members.put(member, file);
        }
        return new AppliedSettings(complete, members, target, tlsSwitch, safeDefaults);
    }

    /** After {@code member} has returned to the file that all members matched last. */
    public AppliedSettings without(String member) {
        return complete.map(file -> with(member, file)).orElse(this);
    }

    /** After a change was given up. Its target becomes a draft again, unless a member already runs it. */
    public AppliedSettings abandoned() {
        return switched.isEmpty() && tlsSwitch.isEmpty()
                ? new AppliedSettings(complete, switched, Optional.empty(), tlsSwitch, safeDefaults)
                : this;
    }

    /** After {@code edits} have become true for all members at once, as when one of them is removed. */
    public AppliedSettings amended(FileEdits edits) {
        UnaryOperator<ClusterDocument> amend = file -> {
            ClusterDocument edited = ClusterDocument.parse(file.file(), edits.madeIn(file.text(), _ -> true));
            return edited.faults().isEmpty() ? edited : ClusterDocument.parse(file.file(), edits.after());
        };
        var result = new AppliedSettings(complete.map(amend), Map.of(), Optional.empty(), tlsSwitch, safeDefaults);
        for (Map.Entry<String, ClusterDocument> member : switched.entrySet()) {
            result = result.with(member.getKey(), amend.apply(member.getValue()));
        }
        return target.map(amend).map(result::towards).orElse(result);
    }

    private boolean differs(ClusterDocument file) {
        return complete.filter(last ->
                        !new FileEdits(last.text(), file.text()).ofMembers().isEmpty())
                .isPresent();
    }
}
