package dev.quorate.cluster.home;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.TlsSwitch.Modes;
import dev.quorate.model.spec.TlsSwitch.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The record of an unfinished switch to TLS. While it exists, all commands see the cluster in the recorded phase, and not as its file
 * describes it.
 */
public final class TlsSwitchRecord {

    private static final int WORDS = 8;

    private TlsSwitchRecord() {}

    /** @throws OperatorException if the record cannot be read: without it, members would get settings that cut them off */
    public static Optional<TlsSwitch> of(ClusterDirectory clusterDirectory) {
        Path file = clusterDirectory.tlsSwitch();
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(List.of(Files.readString(file).strip().split("\\s+"))));
        } catch (NoSuchFileException _) {
            return Optional.empty(); // the switch has just ended
        } catch (IOException | IllegalArgumentException _) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "cannot read " + file + ", which records how far the switch to TLS has come",
                    "restore the file from a backup; or delete it and run 'cluster adopt' with --force");
        }
    }

    private static TlsSwitch parse(List<String> words) {
        if (words.size() != WORDS) {
            throw new IllegalArgumentException(words.size() + " words");
        }
        return new TlsSwitch(
                new Modes(TlsMode.valueOf(words.get(1)), TlsMode.valueOf(words.get(4))),
                new Modes(TlsMode.valueOf(words.get(2)), TlsMode.valueOf(words.get(5))),
                Phase.valueOf(words.get(7)));
    }

    public static String text(TlsSwitch change) {
        return line("clients", change.from().clients(), change.to().clients())
                + line("peers", change.from().peers(), change.to().peers())
                + "phase %s\n".formatted(change.phase());
    }

    private static String line(String port, TlsMode from, TlsMode to) {
        return "%s %s %s\n".formatted(port, from, to);
    }

    /** @throws OperatorException if the record cannot be written */
    public static void write(ClusterDirectory clusterDirectory, TlsSwitch change) {
        try {
            AtomicFile.write(clusterDirectory.tlsSwitch(), text(change));
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + clusterDirectory.tlsSwitch(), e);
        }
    }
}
