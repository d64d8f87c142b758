package dev.quorate.etcdctl;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ids that etcd made while a section ran, which are others on each side. In lines {@code $1} is the first lease that was
 * granted and {@code $A1} the first member that was added; in answers they become names.
 */
final class DifferentialIds {

    private static final List<Pattern> NEW_LEASES = List.of(
            Pattern.compile("lease ([0-9a-f]{16}) granted"),
            Pattern.compile("\"ID\":(\\d+),\"TTL\""),
            Pattern.compile("\"ID\" : (\\d+)\n\"TTL\""),
            Pattern.compile("\"ID\" : ([0-9a-f]{16})\n\"TTL\""));
    private static final List<Pattern> NEW_MEMBERS = List.of(
            Pattern.compile("Member +([0-9a-f]{1,16}) added"),
            Pattern.compile("\"member\":\\{\"ID\":(\\d+)"),
            Pattern.compile("\"member\":\\{\"ID\":\"([0-9a-f]+)"),
            Pattern.compile("\"MemberID\" : (\\d+)\n\"Name\" : \"\""));

    private final List<Long> leases = new ArrayList<>();
    private final List<Long> members = new ArrayList<>();

    /** Learns what {@code output} of a line that makes something says. */
    void learn(DifferentialCase line, byte[] output) {
        String text = new String(output, StandardCharsets.ISO_8859_1);
        if (line.words().contains("grant")) {
            learn(NEW_LEASES, text, leases);
        } else if (line.words().contains("add") && line.words().contains("member")) {
            learn(NEW_MEMBERS, text, members);
        }
    }

    private static void learn(List<Pattern> patterns, String text, List<Long> ids) {
        for (Pattern pattern : patterns) {
            Matcher made = pattern.matcher(text);
            if (made.find()) {
                boolean decimal = pattern.pattern().contains("(\\d+)");
                ids.add(Long.parseUnsignedLong(made.group(1), decimal ? 10 : 16));
                return;
            }
        }
    }

    List<String> filledIn(List<String> words) {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < leases.size(); i++) {
            values.put("$" + (i + 1), String.format("%016x", leases.get(i)));
        }
        for (int i = 0; i < members.size(); i++) {
            values.put("$A" + (i + 1), Long.toHexString(members.get(i)));
        }
        return words.stream().map(word -> replaced(word, values)).toList();
    }

    String harmonized(String text) {
        Map<String, String> names = new LinkedHashMap<>();
        for (int i = 0; i < leases.size(); i++) {
            name(leases.get(i), "LEASE" + (i + 1), names);
        }
        for (int i = 0; i < members.size(); i++) {
            name(members.get(i), "ADDED" + (i + 1), names);
        }
        return replaced(text, names);
    }

    private static void name(long id, String name, Map<String, String> names) {
        names.put(String.format("%16x", id), name);
        names.put(String.format("%016x", id), name);
        names.put(Long.toHexString(id), name);
        names.put(Long.toUnsignedString(id), name);
    }

    static String replaced(String text, Map<String, String> replacements) {
        String replaced = text;
        for (Map.Entry<String, String> one : replacements.entrySet()) {
            replaced = replaced.replace(one.getKey(), one.getValue());
        }
        return replaced;
    }
}
