package dev.quorate.testing.fuzz;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;
import java.util.regex.Pattern;

/** One round: its random numbers, an empty directory of its own, and what was tried. */
public final class FuzzRound {

    private static final Pattern STACK_TRACE = Pattern.compile("(?m)^\\s*at [\\w.$/]+\\(");
    private static final int INPUT_SHOWN = 2_000;

    private final long seed;
    private final Random random;
    private final Path directory;
    private volatile String input = "";

    FuzzRound(long seed, Path directory) {
        this.seed = seed;
        this.random = new Random(mixed(seed));
        this.directory = directory;
    }

    /** Seeds that follow each other would begin with the same numbers (the finalizer of SplitMix64). */
    private static long mixed(long seed) {
        long mixed = seed * 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    public long seed() {
        return seed;
    }

    public Random random() {
        return random;
    }

    /** Is deleted after the round. */
    public Path directory() {
        return directory;
    }

    /** Keeps what is tried for the report of a fault. */
    public void input(String text) {
        input = text;
    }

    public void input(byte[] bytes) {
        input = new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Fails if {@code text}, written for a terminal, holds a raw control byte, a stack trace or an internal error. */
    public void shown(String text) {
        text.codePoints().filter(FuzzRound::isHarmful).findFirst().ifPresent(codePoint -> {
            throw new AssertionError("a raw U+%04X is written for a terminal: %s".formatted(codePoint, escaped(text)));
        });
        if (text.contains("internal error")) {
            throw new AssertionError("an internal error: " + escaped(text));
        }
        if (STACK_TRACE.matcher(text).find()) {
            throw new AssertionError("a stack trace: " + escaped(text));
        }
    }

    /** What was tried, in one line of printable characters. */
    String inputForReport() {
        String text = escaped(input);
        return text.length() <= INPUT_SHOWN ? text : text.substring(0, INPUT_SHOWN) + "…";
    }

    private static boolean isHarmful(int codePoint) {
        boolean layout = codePoint == '\n' || codePoint == '\t';
        boolean direction =
                (codePoint >= 0x202a && codePoint <= 0x202e) || (codePoint >= 0x2066 && codePoint <= 0x2069);
        return !layout && (Character.isISOControl(codePoint) || direction);
    }

    private static String escaped(String text) {
        var escaped = new StringBuilder();
        text.chars().forEach(each -> {
            if (each >= ' ' && each < 0x7f) {
                escaped.append((char) each);
            } else {
                escaped.append("\\u").append(HexFormat.of().toHexDigits((char) each));
            }
        });
        return escaped.toString();
    }
}
