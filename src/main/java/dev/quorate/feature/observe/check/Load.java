package dev.quorate.feature.observe.check;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.ValueType;
import java.util.List;
import java.util.Locale;

/** The available loads, as defined by etcdctl ({@code etcdctl/ctlv3/command/check.go}). */
enum Load {
    S("small", 150, 50, 10_000),
    M("medium", 1_000, 200, 100_000),
    L("large", 8_000, 500, 1_000_000),
    XL("xLarge", 15_000, 1_000, 3_000_000);

    static final ValueType<String> WORD =
            new ValueType<>("s|m|l|xl", List.of("s", "m", "l", "xl"), CompletionKind.CHOICE, word -> word);

    private final String longName;
    private final int rate;
    private final int clients;
    private final int keys;

    Load(String longName, int rate, int clients, int keys) {
        this.longName = longName;
        this.rate = rate;
        this.clients = clients;
        this.keys = keys;
    }

    static Load of(String word) {
        for (Load load : values()) {
            if (word.equals(load.longName) || word.equals(load.name().toLowerCase(Locale.ROOT))) {
                return load;
            }
        }
        throw OperatorException.of(
                ExitCode.BAD_FEATURE,
                "unknown load option " + word,
                "the loads are s (small), m (medium), l (large) and xl (xLarge)");
    }

    /** Requested writes per second. The cluster must reach 90 % of them. */
    int rate() {
        return rate;
    }

    /** Number of concurrent clients. */
    int clients() {
        return clients;
    }

    /** Number of keys to write when memory use is measured. */
    int keys() {
        return keys;
    }
}
