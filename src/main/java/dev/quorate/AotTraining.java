package dev.quorate;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.files.Sha256;
import dev.quorate.console.run.StandardStreams;
import dev.quorate.kernel.command.EtcdctlMode;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;

/**
 * Runs typical starts once, so that the JVM can cache the classes they load and later starts are faster.
 *
 * <p>Only the scripts that make a class cache run it. A cache is created from a single process, but the program can be started
 * in several ways: each argument is run as one line, followed by the console if standard input is a terminal. Without
 * arguments it runs the examples of {@link FrequentCommand}, which write to the cluster in use and into the current directory.
 */
final class AotTraining {

    private static final int CRYPTOGRAPHY_ROUNDS = 1_000_000;

    private static final Duration WATCHING = Duration.ofMillis(500);

    private AotTraining() {}

    public static void main(String[] lines) throws GeneralSecurityException {
        if (lines.length == 0) {
            playFrequentLines();
            return;
        }
        useCryptography();
        for (String line : lines) {
            QuorateApplication.runProcess(line.split(" "));
        }
        if (StandardStreams.inputIsTerminal()) {
            QuorateApplication.runProcess(new String[0]);
        }
    }

    /** Each line runs for the terminal, if there is one, and as for a pipe. */
    private static void playFrequentLines() {
        List<String> lines = Stream.of(FrequentCommand.values())
                .flatMap(command -> command.examples().stream())
                .toList();
        for (String line : lines) {
            String[] words = line.split(" ");
            ending(line, () -> QuorateApplication.runProcess(words));
            ending(line, () -> playAsEtcdctl(List.of(words)));
        }
    }

    /** Interrupts a watch, which does not end by itself. */
    private static void ending(String line, Runnable play) {
        if (!line.startsWith("watch ")) {
            play.run();
            return;
        }
        ExecutorService timer = Daemons.every(WATCHING, "end the watch", Thread.currentThread()::interrupt);
        play.run();
        timer.shutdownNow();
        var _ = Thread.interrupted();
    }

    /** Encrypts and hashes as much as a snapshot, so that later starts use the processor's instructions for it at once. */
    private static void useCryptography() throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, KeyGenerator.getInstance("AES").generateKey());
        MessageDigest digest = Sha256.digest();
        byte[] data = new byte[256];
        for (int round = 0; round < CRYPTOGRAPHY_ROUNDS; round++) {
            cipher.update(data, 0, data.length, data);
            digest.update(data);
        }
    }

    private static void playAsEtcdctl(List<String> arguments) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put(EtcdctlMode.VARIABLE, "1");
        QuorateApplication.run(new ProgramStart(arguments, environment, StandardStreams.open(environment), false));
    }
}
