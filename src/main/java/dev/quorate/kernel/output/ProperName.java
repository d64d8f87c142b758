package dev.quorate.kernel.output;

import java.util.Set;

/** Writes the name of a member or a cluster for use in a sentence. */
public final class ProperName {
    private static final Set<String> ENGLISH =
            Set.of(("all another backup both data default first five follower four host"
                            + " it last leader local main master member new no node old one other primary second secondary third three two")
                    .split(" "));

    private ProperName() {}

    /** {@code name}, in quotes if it is also an English word: {@code the data of 'default'}. */
    public static String of(String name) {
        return ENGLISH.contains(name) ? "'" + name + "'" : name;
    }
}
