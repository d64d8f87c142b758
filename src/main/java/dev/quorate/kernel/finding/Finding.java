package dev.quorate.kernel.finding;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;

/**
 * Something a {@link Check} found.
 *
 * @param message what was found, in lower case, with the name of the thing and the value
 * @param remedy what to do about it, if possible a command; empty if there is no useful advice
 */
public record Finding(Severity severity, Location location, String message, String remedy) {

    public static Finding note(String message, String remedy) {
        return new Finding(Severity.NOTE, Location.NONE, message, remedy);
    }

    public static Finding warning(String message, String remedy) {
        return new Finding(Severity.WARNING, Location.NONE, message, remedy);
    }

    public static Finding blocker(String message, String remedy) {
        return new Finding(Severity.BLOCKER, Location.NONE, message, remedy);
    }

    /** The same finding about {@code newLocation}. */
    public Finding at(Location newLocation) {
        return new Finding(severity, newLocation, message, remedy);
    }

    /** The position in a text; the start of the text if the finding has none. */
    public Position position() {
        return location instanceof Position position ? position : Position.START;
    }

    /** The exception that refuses what was checked. */
    public OperatorException refusal(ExitCode exitCode) {
        return new OperatorException(new Failure(message, remedy.isEmpty() ? null : remedy, exitCode));
    }

    /** The message, followed by the remedy. */
    public String text() {
        return remedy.isEmpty() ? message : message + "; " + remedy;
    }

    /** {@code 12:5: unknown setting; leave it out}. */
    @Override
    public String toString() {
        return location.equals(Location.NONE) ? text() : location + ": " + text();
    }
}
