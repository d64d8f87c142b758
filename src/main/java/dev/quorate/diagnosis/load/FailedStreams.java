package dev.quorate.diagnosis.load;

import dev.quorate.session.health.Metrics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds watches and lease renewals that fail. etcd reports these inside a stream, so no counter of errors has them. They show only as
 * requests without their usual effect: watches only while fewer than four are open, and renewals only if all of them fail.
 *
 * @param members all members, because only the leader counts renewals
 */
public record FailedStreams(Collection<Traffic> members) {
    private static final String EVENTS = "etcd_debugging_mvcc_events_total";
    private static final String RENEWED = "etcd_debugging_lease_renewed_total";

    private static final String KEEP_ALIVE = "LeaseKeepAlive";
    static final List<String> LINES = List.of(EVENTS, RENEWED);

    /** More than Quorate's own check of a watch sends, in one period. */
    private static final int FEWEST = 4;

    /** What was counted, what that probably means, and what to do then. */
    public record Sign(String fact, String guess, String remedy) {}

    public List<Sign> signs() {
        List<Sign> signs = new ArrayList<>();
        if (members.stream().anyMatch(FailedStreams::watchesEnd)) {
            signs.add(
                    new Sign(
                            "clients keep opening watches that end without an event",
                            "they ask for a revision that was compacted, or for keys that their user may not read",
                            "make the client read the keys again and watch from that revision, or give its user a role for them"));
        }
        double renewals = members.stream()
                .mapToDouble(member -> messages(member, KEEP_ALIVE))
                .sum();
        double ever = total(Traffic.MESSAGES_IN, Traffic.isOf(KEEP_ALIVE));
        // The members are not read at the same instant, so their totals must agree.
        if (renewals >= FEWEST
                && ever - total(RENEWED, _ -> true) > renewals
                && rise(RENEWED) == 0
                && members.stream().allMatch(member -> has(member, RENEWED))) {
            signs.add(new Sign(
                    "clients keep asking to renew leases, but none is renewed",
                    "those leases have expired, and their keys are gone",
                    "make the client get a new lease and write its keys again when a renewal fails"));
        }

        return signs;
    }

    private static boolean watchesEnd(Traffic member) {
        return messages(member, "Watch") >= FEWEST
                && member.gauge(Traffic.WATCHERS) < FEWEST
                && has(member, EVENTS)
                && member.rate(EVENTS) == 0;
    }

    private static boolean has(Traffic member, String counter) {
        return member.period().after().value(counter).isPresent();
    }

    private static double messages(Traffic member, String method) {
        return member.period().rise(Traffic.MESSAGES_IN, Traffic.isOf(method));
    }

    private double rise(String counter) {
        return members.stream()
                .mapToDouble(member -> member.period().rise(counter, _ -> true))
                .sum();
    }

    private double total(String counter, Predicate<Metrics.Sample> wanted) {
        return members.stream()
                .mapToDouble(member -> member.period().after().sum(counter, wanted))
                .sum();
    }
}
