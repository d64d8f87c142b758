package dev.quorate.session.audit;

import dev.quorate.base.failure.Hint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The notes of an {@link AuditEvent} that Quorate reads back. Each begins with its label. */
public enum AuditNote {
    /** Why a command failed. */
    ERROR("error: "),
    /** What the failure said to do. */
    HINT("hint: "),
    /** The kinds of the steps of that hint. Earlier releases did not record them. */
    STEPS("steps: "),
    /** Those of the steps that fix the cause. */
    REMEDY("remedy: "),
    /** The kind of the failure, if it has one. */
    CAUSE("cause: "),
    /** A checksum of the state in which an assessment found the cluster. */
    STATE("state: ");

    private final String label;

    AuditNote(String label) {
        this.label = label;
    }

    /** The note with this value. */
    public String of(String value) {
        return label + value;
    }

    /** The notes that record {@code hint}. */
    public static List<String> about(Hint hint) {
        List<String> kinds =
                hint.steps().stream().map(step -> step.kind().name()).toList();
        List<String> notes = new ArrayList<>(List.of(HINT.of(hint.text()), STEPS.of(String.join(" ", kinds))));
        hint.remedy().map(REMEDY::of).ifPresent(notes::add);
        return notes;
    }

    /** Whether {@code note} is written for Quorate alone, and tells a reader nothing. */
    public static boolean isInternal(String note) {
        return Stream.of(STEPS, REMEDY, CAUSE, STATE).anyMatch(kind -> kind.labels(note));
    }

    /** Whether {@code note} has only constants or a checksum. */
    static boolean isCode(String note) {
        return Stream.of(STEPS, CAUSE, STATE).anyMatch(kind -> kind.labels(note));
    }

    boolean labels(String note) {
        return note.startsWith(label);
    }

    /** The first line of its value; empty if {@code event} has no such note. */
    public Optional<String> in(AuditEvent event) {
        return event.notes().stream()
                .filter(this::labels)
                .map(note -> note.substring(label.length()).lines().findFirst().orElse(""))
                .findFirst();
    }
}
