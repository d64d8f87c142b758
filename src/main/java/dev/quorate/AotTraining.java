package dev.quorate;

import dev.quorate.base.files.Sha256;
import dev.quorate.console.run.StandardStreams;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;

/**
 * Runs typical starts once, so that the JVM can cache the classes they load and later starts are faster.
 *
 * <p>Only {@code scripts/dev/rehearse} runs it, as part of the build. The class cache is created from a single process, but the
 * program can be started in several ways: each argument is run as one line, followed by the console if standard input is a
 * terminal.
 */
final class AotTraining {

    private static final int CRYPTOGRAPHY_ROUNDS = 1_000_000;

    private AotTraining() {}

    public static void main(String[] lines) throws GeneralSecurityException {
        useCryptography();
        for (String line : lines) {
            play(List.of(line.split(" ")));
        }
        if (StandardStreams.inputIsTerminal()) {
            play(List.of());
        }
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

    private static void play(List<String> arguments) {
        Map<String, String> environment = System.getenv();
        ProgramStart launch = new ProgramStart(
                arguments, environment, StandardStreams.open(environment), StandardStreams.inputIsTerminal());
        GracefulShutdown.guarding(_ -> QuorateApplication.run(launch));
    }
}
