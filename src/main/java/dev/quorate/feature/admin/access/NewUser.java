package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import java.util.Optional;

/** @param password empty for a user without a password, who cannot log in with one */
record NewUser(String name, Optional<String> password) {

    /**
     * Creates a user from {@code word}, which is {@code name} or {@code name:password}, and the flags. If a flag gives the
     * password or says that there is none, the whole word is the name, even with a colon.
     */
    static NewUser of(Invocation invocation, String word) {
        if (invocation.get(NewPassword.NONE)) {
            return new NewUser(word, Optional.empty());
        }
        Optional<String> given = invocation.get(NewPassword.GIVEN).filter(password -> !password.isEmpty());
        if (given.isPresent()) {
            return new NewUser(word, given);
        }
        int colon = word.indexOf(':');
        if (colon < 0) {
            return new NewUser(word, Optional.of(NewPassword.of(invocation, word)));
        }
        if (colon == 0) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "empty user name is not allowed", "use the form name:password");
        }
        return new NewUser(word.substring(0, colon), Optional.of(word.substring(colon + 1)));
    }

    ResponseHeader add(Access access) {
        if (password.isEmpty()) {
            return access.addUserWithoutPassword(name);
        }
        return access.addUser(name, password.get());
    }

    @Override
    public String toString() {
        return "NewUser[" + name + "]";
    }
}
