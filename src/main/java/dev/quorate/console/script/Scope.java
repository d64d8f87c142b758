package dev.quorate.console.script;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The variables that are set at a place in a script, with their possible values as far as they are written in it. */
final class Scope {

    /** Stands for values that are known only when the script runs. */
    static final Set<String> UNKNOWN = Set.of();

    /** How many combinations of values a line is checked with. */
    private static final int MAX_SAMPLES = 64;

    /** Only what differs from {@link #outer}, so that a block costs nothing for the variables that it leaves alone. */
    private final Map<String, Set<String>> values = new HashMap<>();

    private final @Nullable Scope outer;

    private Scope(@Nullable Scope outer) {
        this.outer = outer;
    }

    /** The beginning of a script. */
    static Scope first() {
        Scope first = new Scope(null);
        first.set(StatementParser.STATUS, UNKNOWN);
        return first;
    }

    /** A scope for a block. This one must not change while that one is in use. */
    Scope copy() {
        return new Scope(this);
    }

    private Optional<Set<String>> find(String name) {
        for (Scope scope = this; scope != null; scope = scope.outer) {
            Set<String> possible = scope.values.get(name);
            if (possible != null) {
                return Optional.of(possible);
            }
        }
        return Optional.empty();
    }

    boolean has(String name) {
        return find(name).isPresent();
    }

    void set(String name, Set<String> possible) {
        values.put(name, possible);
    }

    /** The values of those of {@code names} that are set are no longer known. */
    void forget(Set<String> names) {
        names.stream().filter(this::has).forEach(name -> set(name, UNKNOWN));
    }

    /** Becomes what is certain after either {@code one} or {@code other}, which are copies of it. */
    void join(Scope one, Scope other) {
        Set<String> changed = new HashSet<>(one.values.keySet());
        changed.addAll(other.values.keySet());
        for (String name : changed) {
            one.find(name)
                    .flatMap(possible -> other.find(name).map(others -> union(possible, others)))
                    .ifPresent(both -> set(name, both));
        }
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        if (one.equals(UNKNOWN) || other.equals(UNKNOWN)) {
            return UNKNOWN;
        }
        Set<String> both = new LinkedHashSet<>(one);
        both.addAll(other);
        return both.size() > MAX_SAMPLES ? UNKNOWN : both;
    }

    /** The combinations of values that {@code names} can have, without those that are not known; none if too many. */
    List<Map<String, String>> samples(Set<String> names) {
        List<Map<String, String>> samples = List.of(Map.of());
        for (String name : names) {
            if (find(name).orElse(UNKNOWN).isEmpty()) {
                continue;
            }
            if ((long) samples.size() * find(name).orElse(UNKNOWN).size() > MAX_SAMPLES) {
                return List.of();
            }
            samples = extended(samples, name);
        }
        return samples;
    }

    private List<Map<String, String>> extended(List<Map<String, String>> samples, String name) {
        List<Map<String, String>> extended = new ArrayList<>();
        for (String value : find(name).orElse(UNKNOWN)) {
            for (Map<String, String> sample : samples) {
                Map<String, String> more = new HashMap<>(sample);
                more.put(name, value);
                extended.add(more);
            }
        }
        return extended;
    }
}
