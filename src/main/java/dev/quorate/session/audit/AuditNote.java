package dev.quorate.session.audit;

import java.util.Optional;

/** The notes of an {@link AuditEvent} that Quorate reads back. Each begins with its label. */
public enum AuditNote {
    /** Why a command failed. */
    ERROR("error: "),
    /** What the failure said to do. */
    HINT("hint: "),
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

    public boolean labels(String note) {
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
