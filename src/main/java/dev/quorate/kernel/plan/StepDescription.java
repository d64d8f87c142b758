package dev.quorate.kernel.plan;

import dev.quorate.base.files.BundledFile;
import dev.quorate.kernel.output.ProperName;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes a kind of step to people. The title of a step is a stable name for programs and the audit log, so the wording is
 * kept separately, in {@code steps.txt}.
 *
 * @param action an imperative in which <code>{}</code> stands for the targets
 * @param failedAction what an error says cannot be done
 */
public record StepDescription(Set<Option> options, String action, String failedAction) {

    private static final String FILE = "steps.txt";
    private static final String TARGETS = "{}";
    private static final Map<String, StepDescription> BY_TITLE = load();

    /** When and how a step is shown. */
    public enum Option {
        /** The step is a check, or changes only records or temporary files. */
        INTERNAL,
        /** The step installs a member. */
        SETUP,
        /** The step is always needed after the steps before it, even if a dry run cannot inspect it yet. */
        CERTAIN,
        /** The step only confirms the result, so the summary of a plan omits it. */
        PROOF,
        /** The warnings of the step are about clients. */
        CLIENTS,
        /** The reason for the step is obvious. */
        NO_REASON
    }

    public StepDescription {
        options = Set.copyOf(options);
    }

    /** A title without a description is used as it is. */
    public static StepDescription of(String title) {
        String action = title + " on " + TARGETS;
        return BY_TITLE.getOrDefault(title, new StepDescription(Set.of(), action, action));
    }

    static boolean exists(String title) {
        return BY_TITLE.containsKey(title);
    }

    public boolean is(Option option) {
        return options.contains(option);
    }

    /** For example, {@code start etcd2 and etcd3}. */
    public String action(Collection<String> targets) {
        return action.replace(TARGETS, inSentence(targets));
    }

    /** Like {@link #action(Collection)}, but starts with a capital letter. It has no final period. */
    public String sentence(Collection<String> targets) {
        String text = action(targets);
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** For example, {@code cannot start etcd2}. */
    public String cannot(Collection<String> targets) {
        return "cannot " + failedAction.replace(TARGETS, inSentence(targets));
    }

    /** For example, {@code etcd1, etcd2 and etcd3}. */
    public static String list(Collection<String> targets) {
        List<String> names = targets.stream().distinct().toList();
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    /** Like {@link #list}, with quotes around names that would be read as English, such as etcd's own {@code default}. */
    public static String inSentence(Collection<String> targets) {
        return list(targets.stream().map(ProperName::of).toList());
    }

    private static Map<String, StepDescription> load() {
        return BundledFile.rows(StepDescription.class, FILE)
                .map(line -> List.of(line.split(" *\\| *", -1)))
                .collect(Collectors.toUnmodifiableMap(List::getFirst, StepDescription::parse));
    }

    private static StepDescription parse(List<String> columns) {
        Set<Option> options = Arrays.stream(columns.get(1).split(" "))
                .filter(word -> !word.isEmpty())
                .map(word -> Option.valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_')))
                .collect(Collectors.toSet());
        return new StepDescription(options, columns.get(2), columns.getLast());
    }
}
