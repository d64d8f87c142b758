package dev.quorate.console.help;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.BundledFile;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.CommandNode;
import dev.quorate.console.line.QuorateCommand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the tasks and commands that match a question in ordinary words.
 *
 * <p>Not every word has to match, but a page that shares only a stray word with the question is no answer. A word counts more if few pages have it, and more in a title than in the text.
 */
final class HelpSearch {

    private static final double TITLE = 4;
    private static final double SUMMARY = 3;
    private static final double TEXT = 1;

    /** The share of its weight that a word keeps if only a synonym matches. */
    private static final double SYNONYM = 0.8;

    /** Results that score less than this share of the best one are not shown. */
    private static final double CUTOFF = 0.4;

    /** How much more a topic about the program itself counts if the question names Quorate. */
    private static final double NAMED = 3;

    /** How much more a task counts than a command. It shows several commands, so it answers more questions. */
    private static final double TASK = 1.25;

    private static final int MAX_RESULTS = 5;

    /** A task or a command. {@code help NAME} shows it. */
    record Page(String name, String summary, Optional<Task> task) {}

    private record Entry(Page page, Map<String, Double> weights) {}

    private record Match(Page page, double score) {}

    private final SearchTerms terms = new SearchTerms();
    private final List<Task> aboutQuorate = Task.aboutQuorate();
    private final Map<String, String> keywords = BundledFile.rows(HelpSearch.class, "keywords.txt")
            .map(row -> row.split(" \\| ", 2))
            .collect(Collectors.toMap(cells -> cells[0], cells -> cells[1]));
    private final List<Entry> entries = new ArrayList<>();

    HelpSearch(CommandCatalog catalog) {
        for (Task task : Task.all()) {
            add(new Page(task.name(), "", Optional.of(task)), task.keywords(), String.join(" ", task.text()));
        }
        catalog.listedByGroup().values().forEach(group -> group.forEach(this::add));
    }

    /** The command that {@code words} abbreviate, for a question that no page fits. A single word may be a mistyped command. */
    static CommandNode abbreviated(Binder binder, List<String> words) {
        try {
            return binder.place(words);
        } catch (OperatorException e) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "no help was found for \"" + String.join(" ", words) + "\"",
                    Hint.fix("try other words, or run help tasks")
                            .plus("; ", words.size() == 1 ? e.failure().next() : Hint.NONE));
        }
    }

    /** Whether every word of {@code question} occurs in the help. */
    boolean knows(String question) {
        return SearchTerms.of(question).stream().allMatch(term -> pagesWith(term) > 0);
    }

    /** The best matches first; empty if no page fits. */
    List<Page> find(String question) {
        Map<String, Double> rarity = new HashMap<>();
        SearchTerms.of(question).stream()
                .filter(term -> pagesWith(term) > 0)
                .forEach(term -> rarity.put(term, Math.log(1 + (double) entries.size() / pagesWith(term))));
        boolean named = question.toLowerCase(Locale.ROOT).contains("quorate");
        List<Match> ranked = entries.stream()
                .filter(entry -> fits(entry, SearchTerms.of(question), rarity.keySet()))
                .map(entry ->
                        new Match(entry.page, score(entry, rarity) * (named && isAboutQuorate(entry) ? NAMED : 1)))
                .sorted(Comparator.comparing((Match match) -> match.page.name.equalsIgnoreCase(question))
                        .thenComparingDouble(Match::score)
                        .reversed())
                .toList();
        return ranked.stream()
                .takeWhile(match -> match.score >= CUTOFF * ranked.getFirst().score)
                .limit(MAX_RESULTS)
                .map(Match::page)
                .toList();
    }

    private boolean isAboutQuorate(Entry entry) {
        return entry.page.task().filter(aboutQuorate::contains).isPresent();
    }

    /**
     * A page fits if it has all words. If it has only some, one of them must be in its title or summary. A verb such as "make" is not enough if
     * the help does not know the others, which then probably say what the question is about.
     */
    private boolean fits(Entry entry, List<String> asked, Set<String> known) {
        List<Double> found = known.stream()
                .map(term -> weight(entry, term))
                .filter(weight -> weight > 0)
                .toList();
        if (found.isEmpty() || found.size() == asked.size()) {
            return !found.isEmpty();
        }
        boolean subject = known.stream().anyMatch(term -> weight(entry, term) >= SUMMARY && !terms.isGeneralVerb(term));
        return Collections.max(found) > TEXT && (subject || found.size() > 1 || known.size() == asked.size());
    }

    /** A page gains by having more of the words, and by having few other words in its title. */
    private double score(Entry entry, Map<String, Double> rarity) {
        double[] matches = rarity.entrySet().stream()
                .mapToDouble(term -> weight(entry, term.getKey()) * term.getValue())
                .filter(score -> score > 0)
                .toArray();
        List<String> asked = rarity.keySet().stream().map(terms::meaning).toList();
        double titleShare = SearchTerms.of(entry.page.name).stream()
                .mapToInt(term -> asked.contains(terms.meaning(term)) ? 1 : 0)
                .average()
                .orElse(0);
        return Arrays.stream(matches).sum()
                * Math.sqrt(matches.length * (1 + titleShare))
                * (entry.page.task().isPresent() ? TASK : 1);
    }

    private double weight(Entry entry, String term) {
        return Math.max(entry.weights.getOrDefault(term, 0.0), entry.weights.getOrDefault(terms.meaning(term), 0.0));
    }

    private long pagesWith(String term) {
        return entries.stream().filter(entry -> weight(entry, term) > 0).count();
    }

    private void add(QuorateCommand command) {
        StringBuilder text = new StringBuilder(command.getGroup() + " " + command.getHelp());
        command.getOptions().forEach(flag -> text.append(" " + flag.longName() + " " + flag.description()));
        add(
                new Page(command.getName(), command.getDescription(), Optional.empty()),
                command.getDescription() + " " + keywords.getOrDefault(command.getName(), ""),
                text.toString());
    }

    private void add(Page page, String summary, String text) {
        Map<String, Double> weights = new HashMap<>();
        Map.of(TITLE, page.name, SUMMARY, summary, TEXT, text).forEach((weight, words) -> {
            for (String term : SearchTerms.of(words)) {
                weights.merge(term, weight, Math::max);
                weights.merge(terms.meaning(term), weight * SYNONYM, Math::max);
            }
        });
        entries.add(new Entry(page, weights));
    }
}
