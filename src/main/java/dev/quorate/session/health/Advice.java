package dev.quorate.session.health;

/**
 * Something to do.
 *
 * @param command to type; empty if it is not done with this program
 * @param effect what it does and what it costs
 * @param further whether it is needed after the advice before it, and is no alternative to that
 */
public record Advice(String command, String effect, boolean further) {

    public static final String NOTHING_LOST = "nothing is lost";

    public Advice(String command, String effect) {
        this(command, effect, false);
    }

    /** The same, as a further step after the advice before it. */
    public Advice afterwards() {
        return new Advice(command, effect, true);
    }

    /** The command, or else what a person must do. */
    public String action() {
        return command.isEmpty() ? effect : command;
    }

    /** The command with its effect. */
    public String text() {
        return command.isEmpty() ? effect : command + " (" + effect + ")";
    }
}
