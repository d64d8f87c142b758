package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.adapter.etcd.EtcdSettings.Token;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.environment.OperatingSystem;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A second process that disables authentication if the console is killed or suspended during the trial of {@code auth enable}.
 * It gets its passwords through a pipe, and learns of the console's end when the kernel closes that pipe. It cannot help if this machine fails.
 */
final class AuthWatchdog {

    private static final int READY = 1;
    private static final int COUNT_DOWN = 2;
    private static final int DISMISS = 3;

    /** Lets a console that runs act first, and a call of one that was killed arrive. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final Duration RETRY_FOR = Duration.ofMinutes(1);

    private final DataOutputStream pipe;

    private AuthWatchdog(OutputStream pipe) {
        this.pipe = new DataOutputStream(pipe);
    }

    /**
     * Starts it in a session of its own, which signals for the terminal do not reach, and waits until it has reached the cluster.
     *
     * @param command of a program that calls {@link #serve}
     * @param warning is told if it cannot be started; the trial is then undone only by the console
     */
    static AuthWatchdog start(List<String> command, AuthTrial trial, EtcdSettings login, Consumer<String> warning) {
        try {
            Process process = new ProcessBuilder(OperatingSystem.detached(command))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            AuthWatchdog watchdog = new AuthWatchdog(process.getOutputStream());
            PipedSettings.write(trial.settings(), watchdog.pipe);
            watchdog.pipe.writeUTF(trial.password());
            PipedSettings.write(login, watchdog.pipe);
            watchdog.pipe.flush();
            awaitReady(process.getInputStream());
            return watchdog;
        } catch (IOException e) {
            warning.accept("warning: if this console is killed before you confirm, authentication will remain enabled: "
                    + e.getMessage());
            return new AuthWatchdog(OutputStream.nullOutputStream());
        }
    }

    /** Skips any text that the JVM prints. */
    private static void awaitReady(InputStream answers) throws IOException {
        for (int answer = answers.read(); answer != READY; answer = answers.read()) {
            if (answer < 0) {
                throw new EOFException("the watchdog process has exited");
            }
        }
    }

    /** Lets it disable authentication after {@code limit}, unless it is ended before. */
    void countDown(Duration limit) {
        try {
            pipe.write(COUNT_DOWN);
            pipe.writeLong(limit.toMillis());
            pipe.flush();
        } catch (IOException _) {
            // It was killed, and the console has its own time limit.
        }
    }

    /** @param undo whether it must disable authentication first, because the console could not */
    void end(boolean undo) {
        try (pipe) {
            if (!undo) {
                pipe.write(DISMISS);
            }
        } catch (IOException _) {
            // It has already ended.
        }
    }

    /** The watchdog's side: returns when it is dismissed or has undone the trial. */
    static void serve(EtcdClientFactory clients, InputStream fromConsole, OutputStream toConsole)
            throws IOException, InterruptedException {
        DataInputStream orders = new DataInputStream(fromConsole);
        AuthTrial trial = new AuthTrial(clients, PipedSettings.read(orders), orders.readUTF());
        EtcdSettings login = PipedSettings.read(orders);
        if (trial.isEnabled()) {
            return;
        }
        toConsole.write(READY);
        toConsole.flush();
        if (!isDismissed(orders)) {
            new Polling(Sleeper.real(), RETRY_FOR, GRACE).until(() -> isUndone(trial, login));
        }
    }

    private static boolean isDismissed(DataInputStream orders) throws IOException, InterruptedException {
        int order = orders.read();
        if (order < 0) {
            Sleeper.real().sleep(GRACE);
        }
        if (order != COUNT_DOWN) {
            return order == DISMISS;
        }
        long limit = orders.readLong() + GRACE.toMillis();
        FutureTask<Integer> next = new FutureTask<>(orders::read);
        Daemons.start("console", next);
        try {
            return next.get(limit, TimeUnit.MILLISECONDS) == DISMISS;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private static boolean isUndone(AuthTrial trial, EtcdSettings login) {
        try {
            trial.undo(login);
            return true;
        } catch (FailureException e) {
            return false;
        }
    }

    /** Passes a connection with its secrets to another process of this program. */
    private static final class PipedSettings {

        static void write(EtcdSettings settings, DataOutput pipe) throws IOException {
            EtcdSettings.Tls tls = settings.tls();
            writeAll(settings.endpoints().stream().map(Endpoint::text).toList(), pipe);
            for (Optional<Path> file : List.of(tls.caCertificate(), tls.certificate(), tls.key())) {
                writeAll(file.map(Path::toString).stream().toList(), pipe);
            }
            pipe.writeBoolean(tls.skipVerify());
            pipe.writeBoolean(tls.asked());
            writeAll(settings.credentials().map(PipedSettings::words).orElse(List.of()), pipe);
            pipe.writeLong(settings.timeouts().dial().toMillis());
            pipe.writeLong(settings.timeouts().command().toMillis());
            writeAll(settings.route().stream().toList(), pipe);
            writeAll(settings.cluster().stream().toList(), pipe);
        }

        static EtcdSettings read(DataInput pipe) throws IOException {
            return new EtcdSettings(
                            readAll(pipe).stream().map(Endpoint::new).toList(),
                            new EtcdSettings.Tls(
                                    file(pipe), file(pipe), file(pipe), pipe.readBoolean(), pipe.readBoolean()),
                            identity(readAll(pipe)),
                            new EtcdSettings.Timeouts(
                                    Duration.ofMillis(pipe.readLong()), Duration.ofMillis(pipe.readLong())),
                            EtcdSettings.KeepAlive.DEFAULT)
                    .withRoute(readAll(pipe).stream().findFirst())
                    .withCluster(readAll(pipe).stream().findFirst());
        }

        private static List<String> words(EtcdSettings.Identity identity) {
            return switch (identity) {
                case Token(String text) -> List.of(text);
                case Credentials(String user, String password) -> List.of(user, password);
            };
        }

        private static Optional<EtcdSettings.Identity> identity(List<String> words) {
            return switch (words.size()) {
                case 0 -> Optional.empty();
                case 1 -> Optional.of(new Token(words.getFirst()));
                default -> Optional.of(new Credentials(words.getFirst(), words.getLast()));
            };
        }

        private static Optional<Path> file(DataInput pipe) throws IOException {
            return readAll(pipe).stream().findFirst().map(Path::of);
        }

        private static void writeAll(List<String> words, DataOutput pipe) throws IOException {
            pipe.writeInt(words.size());
            for (String word : words) {
                pipe.writeUTF(word);
            }
        }

        private static List<String> readAll(DataInput pipe) throws IOException {
            List<String> words = new ArrayList<>();
            for (int left = pipe.readInt(); left > 0; left--) {
                words.add(pipe.readUTF());
            }
            return words;
        }
    }
}
