package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the hash in the text of a plan. */
public final class PlanHashes {

    private PlanHashes() {}

    /** The first hash in {@code plan}, which must have one. */
    public static String in(String plan) {
        Matcher hash = Pattern.compile("--approve (\\p{XDigit}{16})").matcher(plan);
        assertThat(hash.find()).as("a hash in: %s", plan).isTrue();
        return hash.group(1);
    }
}
