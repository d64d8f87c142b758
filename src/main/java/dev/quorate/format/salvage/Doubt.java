package dev.quorate.format.salvage;

/** Why the state of a key in a salvaged database may be wrong. */
public enum Doubt {
    STALE_PAGE("is from a page that may be out of date, so it may have been changed or deleted"),
    DAMAGED_VALUE("may have a damaged value"),
    GUESSED_REQUEST("depends on a logged request whose result is not known"),
    MIXED_FILES("is from a database and a log that do not belong together");

    private final String text;

    Doubt(String text) {
        this.text = text;
    }

    /** Follows the name of the key. It also identifies the doubt in a stored list, so it must not change. */
    public String text() {
        return text;
    }
}
