package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.command.ValueTypes;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The flags for the password of a new user, and the prompts for a new password. */
final class NewPassword {

    static final Flag<Boolean> INTERACTIVE = Flag.bool(
            "interactive", true, "prompts for the password twice; with =false, reads one line from standard input");
    static final Flag<Optional<String>> GIVEN = Flag.optional(
            "new-user-password", ValueTypes.PASSWORD, "the password; it is visible to anyone who can see the command");
    static final Flag<Boolean> NONE = Flag.bool(
            "no-password",
            "creates the user without a password; the user logs in with a certificate whose common"
                    + " name is the user name");

    private NewPassword() {}

    /** Reads the password of {@code user} from standard input, or asks for it. */
    static String of(Invocation invocation, String user) {
        String password =
                invocation.get(INTERACTIVE) ? askTwice(invocation, user) : new String(invocation.readSecret(""));
        // A recording replaces the value of this flag with a variable.
        ReplayNotes.current().addWords(List.of("--" + GIVEN.name(), "typed"));
        return password;
    }

    private static String askTwice(Invocation invocation, String user) {
        char[] password = ask(invocation, "Password of " + user + ": ");
        if (password.length == 0) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "empty password", "use --no-password to add a user without a password");
        }
        char[] again = ask(invocation, "Type password of " + user + " again for confirmation: ");
        if (!Arrays.equals(password, again)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "given passwords are different", "type the same password twice");
        }
        return new String(password);
    }

    /** Asks for a password. If there is no terminal, the prompt goes to standard output, as in etcdctl. */
    private static char[] ask(Invocation invocation, String prompt) {
        if (invocation.interactive()) {
            return invocation.readSecret(prompt);
        }
        write(invocation, prompt);
        try {
            return invocation.readSecret("");
        } finally {
            write(invocation, "\n");
        }
    }

    private static void write(Invocation invocation, String text) {
        try {
            invocation.output().write(Bytes.of(text).unsafeArray());
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write to standard output: " + e.getMessage(), e);
        }
    }
}
