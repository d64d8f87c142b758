package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds out how the user of a connection becomes root, once per connection. */
record Elevator(Secrets secrets, SudoPasswords passwords) {

    private static final Pattern NOT_ALLOWED =
            Pattern.compile("not in the sudoers file|is not allowed to (execute|run)|afraid I can't do that");

    /** @throws OperatorException if root is needed but the user cannot become root */
    Elevation elevation(Runner runner, SshHop end, Sudo sudo) throws InterruptedException {
        if (sudo == Sudo.NONE || end.user().equals("root")) {
            return new Elevation.None();
        }
        CommandResult probe =
                runner.run(Elevation.PROBE.reads(), new Elevation.None()).orThrow();
        try {
            return elevation(probe, runner, end, sudo);
        } catch (OperatorException e) {
            Failure failure = e.failure();
            throw failure.exitCode() == ExitCode.ERROR
                    ? e.describedAs(new Failure(failure.what(), failure.next(), ExitCode.ERROR, Refusal.NOT_ROOT))
                    : e;
        }
    }

    private Elevation elevation(CommandResult probe, Runner runner, SshHop end, Sudo sudo) throws InterruptedException {
        return switch (probe.text().strip()) {
            case "root" -> new Elevation.None();
            case "free" -> new Elevation.Free();
            case "asks" -> withPassword(runner, end, sudo);
            case "terminal" ->
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "sudo for %s requires a terminal, because sudoers sets requiretty".formatted(end),
                        "add 'Defaults:%s !requiretty' with visudo on that host, or log in as root"
                                .formatted(end.user()));
            case "fails" ->
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "sudo fails for %s: %s".formatted(end, probe.errorText().strip()),
                        "fix sudo on that host so that 'sudo true' works, or log in as root");
            default ->
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "%s is not root, and sudo is not installed".formatted(end),
                        "install sudo on that host, or log in as root");
        };
    }

    private Elevation withPassword(Runner runner, SshHop end, Sudo sudo) throws InterruptedException {
        passwords.requireUntried(end);
        List<SudoPasswords.Given> given = sudo == Sudo.PASSWORDLESS ? List.of() : passwords.given();
        if (sudo == Sudo.PASSWORDLESS || given.isEmpty() && !secrets.person()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "sudo needs a password for " + end,
                    ("run the command in a terminal, pass the password with --sudo-password-file or"
                                    + " --sudo-password-env, or allow %s to use sudo with NOPASSWD")
                            .formatted(end.user()));
        }
        return given.isEmpty() ? asked(runner, end) : ofGiven(runner, end, given);
    }

    private Elevation ofGiven(Runner runner, SshHop end, List<SudoPasswords.Given> given) throws InterruptedException {
        String rejecting = end.toString();
        for (SudoPasswords.Given each : given) {
            Elevation.Password password = password(end, each.secret());
            Optional<String> rejection = rejection(runner, password, end);
            if (rejection.isEmpty()) {
                return password;
            }
            rejecting = rejection.get();
        }
        throw refused(
                end,
                "sudo for %s rejected %s".formatted(rejecting, given.getLast()),
                ("correct its first line, which must be the password of %s; so that the account is not locked, this"
                                + " console does not try the same password again for %d minutes")
                        .formatted(end.user(), SudoPassword.REJECTION_TIME.toMinutes()));
    }

    private Elevation.Password password(SshHop end, char[] secret) {
        return new Elevation.Password(passwords.of(end.user(), secret), end.toString());
    }

    private Elevation asked(Runner runner, SshHop end) throws InterruptedException {
        Attempt attempt = new Attempt(runner, end);
        try {
            if (secrets.open("sudo " + end.user(), "sudo password for " + end + ": ", attempt)) {
                return attempt.tried.orElseThrow();
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        passwords.giveUp(end.user());
        throw attempt.tried.isPresent()
                ? refused(
                        end,
                        "sudo rejected the password of " + end,
                        "test the password on that host: ssh -t %s sudo true".formatted(end.login()))
                : refused(
                        end, "no sudo password was entered for " + end, "run the command again and enter the password");
    }

    /** Tries a typed password. An operator who gave up on one host is not asked for the same user's password on the next. */
    private final class Attempt implements Secrets.Lock {

        private final Runner runner;
        private final SshHop end;
        private Optional<Elevation.Password> tried = Optional.empty();

        Attempt(Runner runner, SshHop end) {
            this.end = end;
            this.runner = runner;
        }

        @Override
        public boolean opensWith(char[] secret) throws InterruptedException {
            Elevation.Password password = password(end, secret);
            tried = Optional.of(password);
            return rejection(runner, password, end).isEmpty();
        }

        /** The account may have been unlocked since the same password was rejected. */
        @Override
        public boolean opensWithTyped(char[] secret) throws InterruptedException {
            passwords.of(end.user(), secret).forgetRejections();
            return opensWith(secret);
        }

        @Override
        public boolean asks() {
            return !passwords.gaveUp(end.user());
        }
    }

    private OperatorException refused(SshHop end, String what, String hint) {
        return passwords.refused(end, OperatorException.of(ExitCode.ERROR, what, hint));
    }

    /** The host that has rejected the password, if any. If the user may not use sudo at all, this throws instead of asking again. */
    private Optional<String> rejection(Runner runner, Elevation.Password password, SshHop end)
            throws InterruptedException {
        try {
            runner.runInSession(ShellCommand.reads("true"), password).orThrow();
            return Optional.empty();
        } catch (OperatorException e) {
            if (!(e.getCause() instanceof SudoPassword.RejectedException refusal)) {
                throw e;
            }
            if (NOT_ALLOWED.matcher(refusal.printed()).find()) {
                password.password().forgetRejections(); // the password was right
                throw refused(
                        end,
                        "%s is not allowed to use sudo: %s".formatted(end, Excerpt.of(refusal.printed(), 200)),
                        "add the user to the sudo group, or log in as another user");
            }
            return Optional.of(refusal.host());
        }
    }
}
