package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Starts a shell under sudo with exactly one attempt at the password. After a wrong one, sudo asks again, and both another line and
 * the end of the input would count as further attempts. So nothing follows the password until the shell has begun, and a sudo that
 * asks again is killed: it catches other signals, and fails the attempt.
 */
final class SudoPrompt {

    /** The prompt has the ID of the process, which becomes sudo's. */
    static final String SUDO = "exec sudo -k -S -p \"<quorate-asks-$$>\" -- ";

    /** Does not contain what it prints, because sudo quotes a command that it refuses. */
    static final String ANNOUNCE = "printf '<quorate-%s>' begins >&2; ";

    private static final String BEGINS = "<quorate-begins>";
    private static final Pattern PROMPT = Pattern.compile("<quorate-asks-(\\d+)>");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(4);
    private static final int MAX_TEXT_LENGTH = 4000;

    private final Transport transport;
    private final Runnable makeRoom;
    private volatile String printed = "";

    SudoPrompt(Transport transport, Runnable makeRoom) {
        this.transport = transport;
        this.makeRoom = makeRoom;
    }

    /** @param line begins with {@link #SUDO}, and runs {@link #ANNOUNCE} first */
    HostProcess start(String line, String host, char[] secret) throws IOException, InterruptedException {
        HostProcess process = transport.start(line, makeRoom);
        var reading = new FutureTask<>(() -> read(process.errors()));
        Daemons.start("sudo prompt", reading);
        try {
            process.sendFirst((new String(secret) + "\n").getBytes(StandardCharsets.UTF_8));
            if (!reading.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                int status = process.status(TIMEOUT);
                if (prompts().isEmpty()) {
                    throw new NoShellException(status, message());
                }
            } else if (printed.endsWith(BEGINS)) {
                return process;
            }
            throw new SudoPassword.RejectedException(host, message());
        } catch (ExecutionException e) {
            throw ProcessStreams.broken(e);
        } catch (TimeoutException e) {
            throw new IOException("sudo did not respond within %d s".formatted(TIMEOUT.toSeconds()), e);
        } finally {
            if (!printed.endsWith(BEGINS)) {
                end(process, reading);
            }
        }
    }

    /** Reads up to the beginning of the shell or the second prompt, and no further. Returns false if the stream ends before. */
    private boolean read(InputStream errors) throws IOException {
        for (int next = errors.read(); next >= 0; next = errors.read()) {
            printed = printed.substring(printed.length() < MAX_TEXT_LENGTH ? 0 : 1) + (char) next;
            if (next == '>' && (printed.endsWith(BEGINS) || prompts().size() > 1)) {
                return true;
            }
        }
        return false;
    }

    private List<MatchResult> prompts() {
        return PROMPT.matcher(printed).results().toList();
    }

    private String message() {
        String text = new String(printed.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return PROMPT.matcher(text)
                .replaceAll("")
                .replaceAll("[\\s\\p{Cc}]+", " ")
                .strip();
    }

    private void end(HostProcess process, FutureTask<Boolean> reading) throws InterruptedException {
        List<MatchResult> prompts = prompts();
        try (process) {
            if (prompts.size() > 1 || (prompts.size() == 1 && !reading.isDone())) {
                try (HostProcess kill =
                        transport.start("kill -9 " + prompts.getLast().group(1), makeRoom)) {
                    new ProcessStreams(new CollectedOutput())
                            .transfer(kill, InputStream.nullInputStream(), KILL_TIMEOUT);
                }
            }
        } catch (IOException | TimeoutException _) {
            return; // sudo ends with its input
        }
    }
}
