package dev.quorate.console.repeat;

import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.StyledLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Marks the words of a text that an earlier text does not have in the same place. */
final class ChangedLines {

    /** Before each word, and after it. */
    private static final Pattern WORD_BOUNDARY = Pattern.compile("(?<=\\s)(?=\\S)|(?<=\\S)(?=\\s)");

    private ChangedLines() {}

    /** Lines that have only moved are not marked. */
    static List<StyledLine> marked(List<String> before, List<String> now) {
        Set<String> known = new HashSet<>(before);
        List<StyledLine> marked = new ArrayList<>();
        for (int index = 0; index < now.size(); index++) {
            String line = now.get(index);
            String earlier = index < before.size() ? before.get(index) : "";
            marked.add(known.contains(line) ? StyledLine.of(line) : marked(earlier, line));
        }
        return marked;
    }

    private static StyledLine marked(String before, String now) {
        List<String> earlier = words(before);
        List<String> words = words(now);
        StyledLine line = StyledLine.EMPTY;
        for (int index = 0; index < words.size(); index++) {
            String word = words.get(index);
            boolean same = word.isBlank() || earlier.size() == words.size() && word.equals(earlier.get(index));
            line = line.and(word, same ? Emphasis.NONE : Emphasis.MARKED);
        }
        return line;
    }

    private static List<String> words(String line) {
        return List.of(WORD_BOUNDARY.split(line));
    }
}
