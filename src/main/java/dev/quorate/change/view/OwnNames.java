package dev.quorate.change.view;

import dev.quorate.kernel.plan.Change;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names and addresses of members, so that lines that differ in nothing else can be shown as one.
 *
 * @param members the placeholders for each member's names and address, by member: {@code <address>} for
 *     {@code 10.0.0.1}
 */
public record OwnNames(Map<String, Map<String, String>> members) {

    public static final OwnNames NONE = new OwnNames(Map.of());

    public static OwnNames of(ClusterSpec spec) {
        Map<String, Map<String, String>> members = new LinkedHashMap<>();
        spec.members().forEach(member -> members.put(member.name(), words(member)));
        return new OwnNames(members);
    }

    private static Map<String, String> words(NodeSpec member) {
        Map<String, String> words = new LinkedHashMap<>();
        words.put(member.address(), "<address>");
        words.putIfAbsent(member.name(), "<name>");
        words.putIfAbsent(member.dnsName(), "<dns-name>");
        return words;
    }

    /** {@code change} with placeholders for the names and address of {@code member}. */
    Change without(String member, Change change) {
        return change.reworded(text -> without(member, text));
    }

    /** {@code change} with placeholders for the names and addresses of all members except {@code member}. */
    Change withoutOthers(String member, Change change) {
        return change.reworded(text -> withoutOthers(member, text));
    }

    /** {@code line} with placeholders for the names and address of {@code member}. */
    String without(String member, String line) {
        return replaced(line, Optional.ofNullable(members.get(member)).orElse(Map.of()), "");
    }

    /** {@code line} with placeholders for the names and addresses of all members except {@code member}. */
    String withoutOthers(String member, String line) {
        String replaced = line;
        for (Map.Entry<String, Map<String, String>> other : members.entrySet()) {
            if (!other.getKey().equals(member)) {
                replaced = replaced(replaced, other.getValue(), "of each other member");
            }
        }
        return replaced;
    }

    int others() {
        return members.size() - 1;
    }

    private static String replaced(String line, Map<String, String> words, String whose) {
        List<String> longestFirst = words.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        String replaced = line;
        for (String word : longestFirst) {
            String own = words.getOrDefault(word, word);
            String mark = whose.isEmpty() ? own : own.replace(">", " " + whose + ">");
            replaced = Pattern.compile("(?<![\\w.:<-])" + Pattern.quote(word) + "(?![\\w>-]|\\.\\w)")
                    .matcher(replaced)
                    .replaceAll(Matcher.quoteReplacement(mark));
        }
        return replaced;
    }
}
