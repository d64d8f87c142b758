package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.job.CommandNotes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The questions of one login, on one thread. Passwords and passphrases are remembered for other hosts. Any other answer may be a
 * one-time code, and is used once. A question that comes again means that its answer was wrong.
 */
final class LoginDialog implements AutoCloseable {

    private static final Pattern PASSWORD = Pattern.compile("(?i)(\\S+'s |LDAP |UNIX |AD )?password( for \\S+)?: *");
    private static final int MAX_LINES = 40;
    private static final int MAX_LINE_LENGTH = 500;

    private final Secrets secrets;
    private final SshHop hop;
    private final Map<String, Integer> tries = new HashMap<>();
    private final Map<String, char[]> unconfirmed = new HashMap<>();
    private final Set<String> used = new HashSet<>();
    private final Set<String> described = new LinkedHashSet<>();
    private SshQuestions.@Nullable Unseen operator;
    private Optional<String> unanswered = Optional.empty();
    private boolean secondFactor;

    LoginDialog(Secrets secrets, SshHop hop) {
        this.secrets = secrets;
        this.hop = hop;
    }

    /** Shows a text of the server. */
    void show(String text) {
        text.lines()
                .filter(line -> !line.isBlank())
                .limit(MAX_LINES)
                .forEach(line -> CommandNotes.say(hop.name() + ": " + printable(line)));
    }

    /** The answer to a prompt of the server; empty if there is none. An empty line is sent once, as some prompts want it. */
    Optional<char[]> answer(String text) throws InterruptedException {
        int lastLine = text.stripTrailing().lastIndexOf('\n') + 1;
        show(text.substring(0, lastLine));
        String prompt = printable(text.substring(lastLine));
        if (PASSWORD.matcher(prompt).matches()) {
            return password();
        }
        secondFactor = true;
        Optional<char[]> answer = ask("%s: %s ".formatted(hop, prompt));
        if (secrets.person()) {
            described.add("the answer to '%s'".formatted(prompt));
        } else {
            unanswered = Optional.of(prompt);
        }
        return answer;
    }

    Optional<char[]> password() throws InterruptedException {
        if (canAnswer()) {
            described.add("a password");
        }
        return secret("password " + hop.user(), "SSH password for " + hop + ": ");
    }

    Optional<char[]> passphrase(String file) throws InterruptedException {
        return secret("passphrase " + file, "Passphrase for " + file + ": ");
    }

    private Optional<char[]> secret(String purpose, String prompt) throws InterruptedException {
        if (secrets.known(purpose).isEmpty()) {
            awaitOperator(); // who may be typing it for another host
        }
        if (used.add(purpose) && secrets.known(purpose).isPresent()) {
            return secrets.known(purpose);
        }
        unconfirmed.remove(purpose);
        Optional<char[]> typed = ask(prompt).filter(secret -> secret.length > 0);
        typed.ifPresent(secret -> unconfirmed.put(purpose, secret));
        return typed;
    }

    private Optional<char[]> ask(String prompt) throws InterruptedException {
        int before = tries.getOrDefault(prompt, 0);
        tries.put(prompt, Secrets.TRIES);
        if (!secrets.person() || before >= Secrets.TRIES) {
            return Optional.empty();
        }
        awaitOperator();
        char[] typed = secrets.typed(prompt, before);
        if (typed.length > 0) {
            tries.put(prompt, before + 1);
        }
        return Optional.of(typed);
    }

    private void awaitOperator() throws InterruptedException {
        if (operator == null && secrets.person()) {
            operator = secrets.reserve();
        }
    }

    /** The server has accepted the answers so far. */
    void confirm() {
        unconfirmed.forEach(secrets::remember);
        unconfirmed.clear();
        tries.clear();
    }

    boolean canAnswer() {
        return secrets.person() || secrets.known("password " + hop.user()).isPresent();
    }

    boolean mayTryAgain() {
        return !tries.containsValue(Secrets.TRIES);
    }

    /** Whether the server asked for something other than a password. */
    boolean hadSecondFactor() {
        return secondFactor;
    }

    /** What was answered, for a message. */
    List<String> answered() {
        return List.copyOf(described);
    }

    /** Present if the server asked for more than a password, and no operator was there. */
    Optional<Failure> missingAnswer() {
        return unanswered.map(prompt -> new Failure(
                "%s asks '%s', which needs a terminal".formatted(hop, prompt),
                "run the command in a terminal, or set ControlPath in ~/.ssh/config and log in first: ssh -fNM "
                        + hop.sshArguments(),
                ExitCode.BAD_CONNECTION));
    }

    private static String printable(String line) {
        return Excerpt.of(line.strip().replaceAll("[\\p{Cc}\\p{Cf}]", "?"), MAX_LINE_LENGTH);
    }

    @Override
    public void close() {
        if (operator != null) {
            operator.close();
            operator = null;
        }
    }
}
