package dev.quorate.console.help;

import dev.quorate.base.files.BundledFile;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reduces English text to the terms that a search compares: word stems, without filler words and numbers. */
final class SearchTerms {

    private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern RELEASE = Pattern.compile("(?<!\\S)v?3\\.\\d[.\\d]*");
    private static final Pattern PLURAL = Pattern.compile("(?<=..[^su])s$");
    private static final Pattern ENDING = Pattern.compile("(?<=...)(ied|ie|y|ying|ing|ional|ion|ed|e)$");
    private static final Pattern DOUBLED = Pattern.compile("(?<=([gnpt]))\\1$");
    private static final Set<String> FILLERS = Set.of(("a an the to my our your is are was be been of from i we you me"
                    + " how do does can could should want need what which why when where in on at for with and or it"
                    + " its this that there as by if has have way etcd etcdctl quorate please into after about s t"
                    + " am did will would any some them they these those just now right currently really still"
                    + " two three four five six seven second third fourth fifth several couple")
            .split(" "));

    /** These are about a state, whereas their stem is a command. */
    private static final Map<String, String> STATES =
            Map.of("connected", "connection", "connecting", "connection", "connection", "connection");

    /** These say nothing about the subject of a question. */
    private static final List<String> GENERAL_VERBS =
            of("add delete list change check get put set run use start stop move copy write find let");

    private final Map<String, String> meanings = new HashMap<>();

    SearchTerms() {
        BundledFile.text(SearchTerms.class, "synonyms.txt")
                .lines()
                .forEach(line -> of(line).forEach(term -> meanings.put(term, line)));
    }

    static List<String> of(String text) {
        return SEPARATOR
                .splitAsStream(RELEASE.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("release"))
                .filter(word -> !word.chars().allMatch(Character::isDigit) && !FILLERS.contains(word))
                .map(word -> without(PLURAL, word))
                .map(word -> STATES.getOrDefault(word, without(DOUBLED, without(ENDING, word))))
                .distinct()
                .toList();
    }

    /** The same value for a term and all its synonyms. */
    String meaning(String term) {
        return meanings.getOrDefault(term, term);
    }

    boolean isGeneralVerb(String term) {
        return GENERAL_VERBS.stream().map(this::meaning).anyMatch(meaning(term)::equals);
    }

    private static String without(Pattern ending, String word) {
        return ending.matcher(word).replaceFirst("");
    }
}
