package dev.quorate.console.script;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The variables that are set at a place in a script, with their possible values as far as they are written in it. */
final class Scope {

    /** Stands for values that are known only when the script runs. */
    static final Set<String> UNKNOWN = Set.of();

    /** How many combinations of values a line is checked with. */
    private static final int MOST_SAMPLES = 64;

    private final Map<String, Set<String>> values;

    private Scope(Map<String, Set<String>> values) {
        this.values = new HashMap<>(values);
    }

    /** The beginning of a script. */
    static Scope first() {
        return new Scope(Map.of(StatementParser.STATUS, UNKNOWN));
    }

    Scope copy() {
        return new Scope(values);
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    void set(String name, Set<String> possible) {
        values.put(name, possible);
    }

    /** The values of those of {@code names} that are set are no longer known. */
    void forget(Set<String> names) {
        names.forEach(name -> values.computeIfPresent(name, (_, _) -> UNKNOWN));
    }

    /** Becomes what is certain after either {@code one} or {@code other}. */
    void join(Scope one, Scope other) {
        values.clear();
        one.values.forEach((name, possible) -> {
            Set<String> others = other.values.get(name);
            if (others != null) {
                values.put(name, union(possible, others));
            }
        });
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        if (one.equals(UNKNOWN) || other.equals(UNKNOWN)) {
            return UNKNOWN;
        }
        Set<String> both = new LinkedHashSet<>(one);
        both.addAll(other);
        return both;
    }

    /** The combinations of values that {@code names} can have, without those that are not known; none if too many. */
    List<Map<String, String>> samples(Set<String> names) {
        List<Map<String, String>> samples = List.of(Map.of());
        for (String name : names) {
            if (values.getOrDefault(name, UNKNOWN).isEmpty()) {
                continue;
            }
            samples = extended(samples, name);
            if (samples.size() > MOST_SAMPLES) {
                return List.of();
            }
        }
        return samples;
    }

    private List<Map<String, String>> extended(List<Map<String, String>> samples, String name) {
        List<Map<String, String>> extended = new ArrayList<>();
        for (String value : values.getOrDefault(name, UNKNOWN)) {
            for (Map<String, String> sample : samples) {
                Map<String, String> more = new HashMap<>(sample);
                more.put(name, value);
                extended.add(more);
            }
        }
        return extended;
    }
}
