package dev.quorate.model.nodeconfig;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The flags in the text of a manifest that has one on each line, as kubeadm writes it. An edit keeps all other bytes. */
public record FlagLines(String text) {
    private static final Pattern LINE =
            Pattern.compile("(?m)^( *- +)[\"']?--([a-z0-9-]+)(?![a-z0-9-])[^\\r\\n]*(\\r?\\n|\\z)");
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@+\\[\\]-]*(?<!:)");

    /** With {@code flag} set to {@code value}. A new flag gets its place in alphabetical order. Unchanged if the text has no such lines. */
    public FlagLines with(String flag, String value) {
        List<MatchResult> lines = LINE.matcher(text).results().toList();
        if (lines.isEmpty()) {
            return this;
        }
        Optional<MatchResult> own =
                lines.stream().filter(line -> line.group(2).equals(flag)).findFirst();
        MatchResult next = own.or(() -> lines.stream()
                        .filter(line -> line.group(2).compareTo(flag) > 0)
                        .findFirst())
                .orElse(lines.getLast());
        String line = next.group(1) + quoted("--" + flag + "=" + value) + (text.contains("\r\n") ? "\r\n" : "\n");
        boolean last = next.group(2).compareTo(flag) < 0 && !next.group(3).isEmpty();
        int start = last ? next.end() : next.start();
        return new FlagLines(text.substring(0, start) + line + text.substring(own.isPresent() ? next.end() : start));
    }

    public FlagLines without(String flag) {
        return new FlagLines(LINE.matcher(text)
                .replaceAll(line -> line.group(2).equals(flag) ? "" : Matcher.quoteReplacement(line.group())));
    }

    private static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "''") + "'";
    }
}
