package dev.quorate.kernel.plan;

import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.concurrent.Survey;
import dev.quorate.base.reading.ReadScope;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Ties what a step reads from hosts to that step, so that each later inspection needs one request for each host. */
final class StepReads {

    private final Set<Topic> seen = ConcurrentHashMap.newKeySet();

    /** Stays the same when the plan is built again. */
    private record Topic(String title, String target) {

        static Topic of(Step step) {
            return new Topic(step.title(), step.target());
        }
    }

    private StepReads() {}

    static StepState inspect(Step step) throws InterruptedException {
        try (var _ = ReadScope.about(Topic.of(step))) {
            return step.inspect();
        }
    }

    /** The scope in which {@code step} is inspected, passes its gates and is applied. */
    static ReadScope forChange(Step step) {
        return step.unwrapped() instanceof GuardedStep ? ReadScope.afresh(Topic.of(step)) : ReadScope.open();
    }

    /** The scope for the first of {@code stages}, whose first request also serves the others. */
    static ReadScope expecting(List<Stage> stages) {
        return ReadScope.expecting(stages.stream()
                .filter(Stage::independent)
                .flatMap(stage -> stage.steps().stream())
                .map(Topic::of)
                .toList());
    }

    /** Reads what the {@link Stage#independent} ones of {@code stages} need, if the command meets them for the first time. */
    static void survey(List<Stage> stages) throws InterruptedException {
        try (ReadScope scope = ReadScope.open()) {
            Set<Topic> seen = scope.value(StepReads.class, StepReads.class, StepReads::new).seen;
            List<Pending.Work<StepState>> inspections = stages.stream()
                    .filter(Stage::independent)
                    .<Step>flatMap(stage -> stage.steps().stream())
                    .filter(step -> seen.add(Topic.of(step)))
                    .<Pending.Work<StepState>>map(step -> () -> inspect(step))
                    .toList();
            Survey.of(inspections);
        }
    }
}
