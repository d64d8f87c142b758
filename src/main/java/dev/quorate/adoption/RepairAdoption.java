package dev.quorate.adoption;

import java.util.Optional;

/** Tells {@code cluster adopt} that it is a step of a repair, and hands it what the diagnosis has just read from the same hosts. */
public final class RepairAdoption {

    private static final ScopedValue<Optional<Adoption>> FOUND = ScopedValue.newInstance();

    private RepairAdoption() {}

    /** @param found empty if the diagnosis has not read the hosts */
    public static void during(Optional<Adoption> found, Runnable command) {
        ScopedValue.where(FOUND, found).run(command);
    }

    /** If so, a repair follows, which makes its own checks. */
    public static boolean isActive() {
        return FOUND.isBound();
    }

    /** What the diagnosis has found, or else the result of {@code reading} the hosts. */
    public static Adoption foundOr(ScopedValue.CallableOp<Adoption, InterruptedException> reading)
            throws InterruptedException {
        Optional<Adoption> found = FOUND.orElse(Optional.empty());
        return found.isPresent() ? found.get() : reading.call();
    }
}
