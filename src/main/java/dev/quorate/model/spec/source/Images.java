package dev.quorate.model.spec.source;

import java.util.ArrayList;
import java.util.List;

/** The commands that container images run. */
final class Images {

    private static final String PROGRAM = "etcd";

    private Images() {}

    /**
     * Adds {@code etcd} in front of {@code words} if they are only flags and {@code image} is an image of etcd, which runs etcd
     * by default.
     */
    static List<String> command(String image, List<String> words) {
        boolean flags = words.isEmpty() || words.getFirst().startsWith("-");
        if (!flags || !name(image).startsWith(PROGRAM)) {
            return words;
        }
        List<String> all = new ArrayList<>(words);
        all.addFirst(PROGRAM);
        return all;
    }

    /** Whether one of the words, or a script among them, contains the program {@code etcd}. */
    static boolean startsEtcd(List<String> words) {
        return words.stream().anyMatch(word -> word.matches("(?s)(.*[\\s/;&(\"'])?etcd([\\s\"';&)].*)?"));
    }

    private static String name(String image) {
        return image.substring(image.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
    }
}
