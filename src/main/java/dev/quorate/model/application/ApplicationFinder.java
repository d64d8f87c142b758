package dev.quorate.model.application;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Recognizes applications from keys, which may be added in any order. */
public final class ApplicationFinder {

    private static final List<Application> APPLICATIONS = Stream.of(Application.values())
            .filter(application -> application != Application.KUBERNETES_OVERRIDE)
            .toList();

    private static final int ALL_MARKERS = Integer.MAX_VALUE;

    /** For each candidate, a bit for each of its markers that was seen. */
    private final Map<FoundApplication, Integer> seen = new HashMap<>();

    public void add(String key) {
        for (Application application : APPLICATIONS) {
            KeyShape shape = application.keys();
            if (shape.prefixSuffices() && key.startsWith(shape.usualPrefix())) {
                seen.put(new FoundApplication(application, shape.usualPrefix()), ALL_MARKERS);
            }
            for (int index = 0; index < shape.markers().size(); index++) {
                int marker = index;
                KeyShape.prefixOf(key, shape.markers().get(index))
                        .ifPresent(prefix -> see(new FoundApplication(application, prefix), marker));
            }
        }
    }

    private void see(FoundApplication candidate, int marker) {
        seen.merge(candidate, 1 << marker, (before, now) -> before | now);
    }

    /** The applications that the keys identify, in the order of the table and of their prefixes. */
    public List<FoundApplication> found() {
        return sorted(seen.keySet().stream().filter(this::isIdentified));
    }

    /** Those of which some keys were seen, but not enough. More keys with their prefixes would decide. */
    public List<FoundApplication> undecided() {
        return sorted(seen.keySet().stream().filter(candidate -> !isIdentified(candidate)));
    }

    private boolean isIdentified(FoundApplication candidate) {
        int markers = seen.getOrDefault(candidate, 0);
        boolean needsSecond = candidate.application().keys().markers().size() > 1;
        return (markers & 1) == 1 && (!needsSecond || markers > 1);
    }

    private static List<FoundApplication> sorted(Stream<FoundApplication> applications) {
        return applications
                .sorted(Comparator.comparing(FoundApplication::application).thenComparing(FoundApplication::prefix))
                .toList();
    }
}
