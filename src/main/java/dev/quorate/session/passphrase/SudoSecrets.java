package dev.quorate.session.passphrase;

import dev.quorate.adapter.remote.ssh.SudoPasswords;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Passes the sudo password given with a command to the hosts it works on, for as long as it runs. */
public final class SudoSecrets {

    private final Map<String, String> environment;
    private final Supplier<SudoPasswords> passwords;

    public SudoSecrets(Map<String, String> environment, Supplier<SudoPasswords> passwords) {
        this.environment = Map.copyOf(environment);
        this.passwords = passwords;
    }

    /** Makes {@code command} run with the sudo password from its flags, if it has such flags. */
    public CommandSpec given(CommandSpec command) {
        return command.flags().contains(SudoFlags.FILE)
                ? command.handledBy(invocation -> passwords
                        .get()
                        .during(password(invocation), () -> command.handler().run(invocation)))
                : command;
    }

    private Optional<SudoPasswords.Given> password(Invocation invocation) {
        return SecretFlags.SUDO
                .of(invocation, environment)
                .map(given -> new SudoPasswords.Given(given.secret(), given.origin()));
    }
}
