package dev.quorate.cluster.home;

import dev.quorate.cluster.state.StateFile;
import dev.quorate.cluster.state.Stored;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.TlsSwitch.Modes;
import dev.quorate.model.spec.TlsSwitch.Phase;
import java.util.List;
import java.util.Optional;

/**
 * The record of an unfinished switch to TLS. While it exists, all commands see the cluster in the recorded phase, and not as its file
 * describes it.
 */
public final class TlsSwitchRecord {

    private static final int WORDS = 8;

    private TlsSwitchRecord() {}

    public static Stored<TlsSwitch> read(ClusterDirectory clusterDirectory) {
        return clusterDirectory
                .state(StateFile.TLS_SWITCH)
                .read(text -> Optional.of(parse(List.of(text.strip().split("\\s+")))));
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
}
