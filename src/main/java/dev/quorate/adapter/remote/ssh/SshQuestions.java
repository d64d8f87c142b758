package dev.quorate.adapter.remote.ssh;

/** Asks the operator while a connection is made. */
public interface SshQuestions {

    /** Whether an operator is present. If not, nothing is asked, and whatever needs an answer fails. */
    boolean person();

    /** The answer to a yes-or-no question. */
    boolean agrees(String question);

    /** A secret, typed without echo. */
    char[] secret(String prompt);

    /** Hides what is typed between secrets, until the returned object is closed. */
    default Unseen unseen() {
        return () -> {};
    }

    /** A period in which typed text is hidden. */
    @FunctionalInterface
    interface Unseen extends AutoCloseable {
        @Override
        void close();
    }

    /** For use without an operator. */
    static SshQuestions nobody() {
        return new SshQuestions() {
            @Override
            public boolean person() {
                return false;
            }

            @Override
            public boolean agrees(String question) {
                return false;
            }

            @Override
            public char[] secret(String prompt) {
                return new char[0];
            }
        };
    }
}
