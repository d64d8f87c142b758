package dev.quorate.testing.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Damages text that people write, as people do: words in the wrong place, lines lost, moved and doubled, bytes broken. */
public final class TextMutations {

    private static final List<String> WORDS = List.of(
            "\"",
            "'",
            "\\",
            "\n",
            "\r\n",
            "\t",
            "$",
            "${X}",
            "$X",
            "${",
            "%H",
            "%%",
            "%",
            "[",
            "]",
            "[Service]",
            "{",
            "}",
            "{{",
            "|",
            "#",
            ";",
            ":",
            ": ",
            "- ",
            "---\n",
            "&a ",
            "*a",
            "<<: ",
            "!!str ",
            "=",
            "--",
            "-o",
            "$(id)",
            "`",
            "\u0000",
            "\u001b[31m",
            "\u202e",
            "\ud83d\udca9",
            "\ud800",
            "\u2028",
            "0x7f",
            "1e999",
            "99999999999999999999",
            "-1",
            "true",
            "null",
            "~",
            "../",
            "/dev/zero",
            "[1:999999999]",
            ".include ",
            "${ENV::PATH}",
            "@x",
            "<",
            ">");

    private static final int MAX_RUN_LENGTH = 3_000;

    private final Random random;

    public TextMutations(Random random) {
        this.random = random;
    }

    /** One of {@code whole}, or a piece of each, changed one to six times. */
    public String of(List<String> whole) {
        String text = whole.get(random.nextInt(whole.size()));
        if (random.nextInt(5) == 0) {
            text += "\n" + whole.get(random.nextInt(whole.size()));
        }
        for (int count = 1 + random.nextInt(6); count > 0; count--) {
            text = once(text);
        }
        return text;
    }

    private String once(String text) {
        int at = text.isEmpty() ? 0 : random.nextInt(text.length());
        return switch (random.nextInt(7)) {
            case 0, 1, 2 -> text.substring(0, at) + WORDS.get(random.nextInt(WORDS.size())) + text.substring(at);
            case 3 -> lines(text);
            case 4 -> text.substring(0, at) + text.substring(Math.min(text.length(), at + random.nextInt(20)));
            case 5 ->
                text.substring(0, at)
                        + WORDS.get(random.nextInt(WORDS.size())).repeat(random.nextInt(MAX_RUN_LENGTH) / 3)
                        + text.substring(at);
            default ->
                new String(new Mutations(random).of(text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
        };
    }

    private String lines(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        if (lines.isEmpty()) {
            return text;
        }
        String line = lines.get(random.nextInt(lines.size()));
        switch (random.nextInt(3)) {
            case 0 -> lines.add(random.nextInt(lines.size()), line);
            case 1 -> lines.remove(line);
            default -> lines.add(random.nextInt(lines.size()), line.stripLeading());
        }
        return String.join("\n", lines);
    }
}
