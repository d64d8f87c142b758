package dev.quorate.kernel.output;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The release of etcdctl whose output format is used, byte for byte. */
public enum Compat {
    /** Prints what the responses contain. Anything that is not in a response is written as {@link #V3_5} does. */
    AUTO("auto"),
    V3_5("3.5"),
    V3_6("3.6"),
    V3_7("3.7");

    private final String word;

    Compat(String word) {
        this.word = word;
    }

    /** The release as an operator writes it. */
    public String word() {
        return word;
    }

    public static List<String> words() {
        return Arrays.stream(values()).map(Compat::word).toList();
    }

    public static Optional<Compat> of(String word) {
        return Arrays.stream(values())
                .filter(compat -> compat.word.equals(word))
                .findFirst();
    }

    /** Whether output is pinned to {@code release} or a newer one. */
    public boolean since(Compat release) {
        return this != AUTO && compareTo(release) >= 0;
    }
}
