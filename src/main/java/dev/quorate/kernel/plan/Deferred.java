package dev.quorate.kernel.plan;

import java.util.List;
import java.util.Optional;

/** A step that can be built only from the result of an earlier one. */
public final class Deferred implements Step {

    private final String title;
    private final String target;
    private final String earlier;
    private final List<String> foreseen;
    private final Making making;

    private volatile Optional<? extends Step> applied = Optional.empty();

    /** Builds the step, or returns nothing while it is too early. */
    @FunctionalInterface
    public interface Making {
        Optional<? extends Step> make() throws InterruptedException;
    }

    /**
     * @param earlier title of the step it depends on
     * @param foreseen changes that are already known, such as the files it will write
     * @param making builds the step again for each inspection; returns nothing while it is too early
     */
    public Deferred(String title, String target, String earlier, List<String> foreseen, Making making) {
        this.title = title;
        this.target = target;
        this.earlier = earlier;
        this.foreseen = List.copyOf(foreseen);
        this.making = making;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public String target() {
        return target;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<? extends Step> step = making.make();
        return step.isPresent() ? step.get().inspect() : StepState.unknownUntil(earlier, foreseen);
    }

    @Override
    public void apply() throws InterruptedException {
        applied = making.make();
        applied.orElseThrow(() -> new IllegalStateException(title + " came before " + earlier))
                .apply();
    }

    @Override
    public Optional<String> progress() {
        return applied.flatMap(Step::progress);
    }

    @Override
    public List<String> notes() {
        return applied.map(Step::notes).orElse(List.of());
    }
}
