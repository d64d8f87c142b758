package dev.quorate.console.terminal;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds lines of the history by parts of their words, in any order: {@code etcd2 repl} finds {@code member replace etcd2}. */
final class WordSearch {

    private final ReaderHistory history;
    private List<String> found = List.of();
    private int shown;

    WordSearch(ReaderHistory history) {
        this.history = history;
    }

    /** Forgets the search, when a new line begins. */
    void reset() {
        found = List.of();
    }

    /** The newest line with all words of {@code typed}; the next older one if {@code typed} is the previous result. */
    Optional<String> next(String typed) {
        if (!found.isEmpty() && found.get(shown).equals(typed)) {
            shown = (shown + 1) % found.size();
        } else {
            found = matches(typed);
            shown = 0;
        }
        return found.stream().skip(shown).findFirst();
    }

    private List<String> matches(String typed) {
        List<String> words = List.of(typed.toLowerCase(Locale.ROOT).split("\\s+"));
        return IntStream.iterate(history.last(), index -> index >= history.first(), index -> index - 1)
                .mapToObj(history::get)
                .filter(line -> words.stream().allMatch(line.toLowerCase(Locale.ROOT)::contains))
                .distinct()
                .toList();
    }
}
