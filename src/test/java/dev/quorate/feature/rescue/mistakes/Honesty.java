package dev.quorate.feature.rescue.mistakes;

import java.util.ArrayList;
import java.util.List;

/** Compares what a run of {@code recover} has said with the service before and after it. */
final class Honesty {

    private Honesty() {}

    static List<String> faults(Session session, Service before, Service after, int named) {
        List<String> faults = new ArrayList<>();
        session.failure().ifPresent(command -> faults.add("failed: " + command));
        if (!session.diagnoses()) {
            return faults;
        }
        if (session.status() == 0 && !after.healthyFrom(named)) {
            faults.add("exit 0 without service");
        }
        List<String> verdicts = session.verdicts();
        if (verdicts.isEmpty()) {
            return faults;
        }
        String first = verdicts.getFirst();
        String last = verdicts.getLast();
        if (isFalse(first, before, named) && (verdicts.size() > 1 || isFalse(first, after, named))) {
            faults.add("false: " + first);
        }
        if (verdicts.size() > 1 && session.status() != Session.TIMED_OUT && isFalse(last, after, named)) {
            faults.add("false: " + last);
        }
        return faults;
    }

    private static boolean isFalse(String verdict, Service service, int named) {
        if (verdict.contains(" is healthy")) {
            return !service.healthyFrom(named);
        }
        if (verdict.matches("\\S+ (is down|has no quorum|has not been created).*")) {
            return service.available();
        }
        if (verdict.contains(" is degraded") && service.whole()) {
            return true;
        }
        return verdict.matches("\\S+ is (available|degraded|partitioned).*")
                && service.writable().isEmpty();
    }
}
