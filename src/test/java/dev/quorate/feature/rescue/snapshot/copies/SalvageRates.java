package dev.quorate.feature.rescue.snapshot.copies;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The share of keys that a salvage gets back, for each kind of damage. */
final class SalvageRates {

    /** With fewer seeds, a mean depends too much on the pages that they have hit. */
    private static final int FEWEST_SEEDS = 13;

    private final Map<PageDamage, List<Outcome>> outcomes = new EnumMap<>(PageDamage.class);

    /**
     * @param right the percentage of keys that have their value
     * @param inFiles the percentage whose value a scan finds in the damaged files
     * @param equal whether no key differs in any way
     */
    record Outcome(double right, double inFiles, boolean equal, boolean calledExact) {}

    void add(PageDamage damage, Outcome outcome) {
        outcomes.computeIfAbsent(damage, _ -> new ArrayList<>()).add(outcome);
    }

    /** Prints the means, and checks those of enough seeds. */
    void verify() {
        List<String> missed = new ArrayList<>();
        outcomes.forEach((damage, all) -> {
            double right = mean(all, Outcome::right);
            String line = "%s: %d seeds, %d equal, %d called exact, %.2f%% right of %.2f%% in the files, goal %.1f%%"
                    .formatted(
                            damage,
                            all.size(),
                            all.stream().filter(Outcome::equal).count(),
                            all.stream().filter(Outcome::calledExact).count(),
                            right,
                            mean(all, Outcome::inFiles),
                            damage.possible);
            System.out.println(line);
            if (all.size() >= FEWEST_SEEDS && right < damage.required(mean(all, Outcome::inFiles))) {
                missed.add(line);
            }
        });
        assertThat(missed).as("more than one point below the goal").isEmpty();
    }

    private static double mean(List<Outcome> all, ToDoubleFunction<Outcome> share) {
        return all.stream().mapToDouble(share).average().orElseThrow();
    }
}
