package dev.quorate.session;

/** Asks the operator for a password. */
@FunctionalInterface
public interface PasswordPrompt {

    /**
     * Returns what the operator types, without echoing it.
     *
     * @throws dev.quorate.base.failure.OperatorException if there is no terminal to ask on
     */
    char[] ask(String prompt);

    /**
     * Whether a person answers, who can be asked again. Other input is not read again, because what follows has another
     * purpose.
     */
    default boolean person() {
        return false;
    }
}
