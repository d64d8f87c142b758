package dev.quorate.diagnosis.rules;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** A seeded sample of the clusters of {@link EveryAdviceIT}, for the quick tests. */
class SampledAdviceTest extends AdviceInvariants {

    SampledAdviceTest() {
        super(sample());
    }

    private static List<Supplier<BrokenCluster>> sample() {
        List<Supplier<BrokenCluster>> clusters = everyCluster();
        Collections.shuffle(clusters, new Random(1));
        return clusters.subList(0, 400);
    }
}
