package dev.quorate.diagnosis.load;

import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The sample of one member.
 *
 * @param slow whether it has answered slowly or not at all
 * @param unchecked why its host or its log was not read; empty if both were
 * @param electionTimeout in milliseconds; empty for a single member, which holds no elections
 */
public record MemberLoad(
        String name,
        boolean slow,
        Traffic traffic,
        Optional<HostLoad> host,
        SlowLog log,
        Optional<Observation> unchecked,
        Optional<Long> electionTimeout) {

    /** The highest election timeout that etcd accepts, in milliseconds. */
    private static final long MAX_ELECTION_TIMEOUT = 50_000;

    /** With a busy neighbour, a mean of this many seconds for a sync is worth reporting. */
    private static final double DISTURBED_SYNC = 0.02;

    private static final double BUSY_CPU = 0.4;

    /** In bytes per second. */
    private static final double BUSY_NEIGHBOUR = 5e6;

    /** Whether clients notice the load. */
    boolean suffers() {
        return slow
                || traffic.saturated()
                || traffic.slowApplies() >= 2
                || traffic.watchersLag()
                || starvation().isPresent();
    }

    /** Whether it works hard. Otherwise it is slow because it waits, and the number of its clients explains nothing. */
    boolean busy() {
        return traffic.cpu() >= BUSY_CPU
                || traffic.hashesPasswords()
                || traffic.defragments()
                || throttling().or(this::starvation).isPresent();
    }

    /** Whether its disk is now holding it up for about as long as an election timeout. */
    boolean stalls() {
        return traffic.slowDisk() && (log.stalling() || traffic.meanSync().orElse(0.0) >= 1);
    }

    /** A throttled process waits too. */
    private Optional<String> starvation() {
        return throttling().isPresent() ? Optional.empty() : host.flatMap(seen -> seen.starvation(traffic.cpu()));
    }

    private Optional<String> throttling() {
        return host.flatMap(seen -> seen.throttling(traffic.cpu()));
    }

    /** What overloads it or holds it up. What it waits for comes first, because then any load is too much. */
    List<Bottleneck> findings() {
        List<Bottleneck> found = new ArrayList<>();
        starvation()
                .ifPresent(text -> found.add(new Bottleneck(
                        "CPU of " + name,
                        Cause.Kind.CPU_LIMIT,
                        name,
                        List.of(text),
                        "stop or limit the other processes on the host of " + name
                                + ", or give etcd a higher priority (Nice, CPUWeight) or CPUs of its own")));
        disk().ifPresent(found::add);
        throttling()
                .ifPresent(text -> found.add(new Bottleneck(
                        "throttling",
                        Cause.Kind.CPU_LIMIT,
                        name,
                        List.of(text),
                        "raise or remove etcd's CPU limit (CPUQuota in a unit, or the limit of its container)")));
        for (LoadPattern pattern : LoadPattern.values()) {
            Optional<String> text = pattern.in(traffic, suffers() && busy());
            if (text.isEmpty()
                    && pattern == LoadPattern.LARGE_READS
                    && traffic.slowApplies() > 0
                    && log.mostlyLargeRanges()) {
                text = Optional.of("large reads: most of the slow requests in the log are for large ranges");
            }
            boolean explained = pattern.isLastResort() && !found.isEmpty();
            if (text.isPresent() && !explained) {
                found.add(new Bottleneck(
                        pattern.name(), Cause.Kind.CLIENT_LOAD, name, List.of(text.get()), pattern.remedy()));
            }
        }
        return found;
    }

    private Optional<Bottleneck> disk() {
        double mean = traffic.meanSync().orElse(0.0);
        boolean neighbour =
                host.filter(seen -> seen.otherWrites() >= BUSY_NEIGHBOUR).isPresent();
        if (!traffic.slowDisk() && !(neighbour && mean >= DISTURBED_SYNC)) {
            return Optional.empty();
        }
        String average = "takes " + Figures.seconds(mean) + " on average";
        String how =
                mean < DISTURBED_SYNC ? "stalls at times, but " + average : average + " (it should stay below 10 ms)";
        List<String> facts = new ArrayList<>(List.of("WAL fsync " + how));
        host.map(HostLoad::disk).ifPresent(facts::add);
        if (traffic.stalls() > 0) {
            facts.add("fsyncs of more than 1 s since etcd started: " + traffic.stalls()
                    + (log.stalls().isEmpty() ? "" : ", most recently " + log.lastStalls()));
        }
        fittingTimeouts().ifPresent(facts::add);
        String remedy = neighbour
                ? "stop or limit the other writers, or move etcd to a disk of its own"
                : "give etcd a faster disk of its own";
        return Optional.of(new Bottleneck("disk of " + name, Cause.Kind.SLOW_DISK, name, facts, remedy));
    }

    /** A leader sends no heartbeats while it waits for its disk, so an election timeout should be twice the longest wait. */
    private Optional<String> fittingTimeouts() {
        double longest = Math.max(traffic.slowestSync(), log.longestStall());
        long election = Math.min(MAX_ELECTION_TIMEOUT, (long) Math.ceil(longest * 2 - 0.05) * 1000);
        return electionTimeout
                .filter(current -> current < election)
                .map(_ ->
                        "a stall of %s would cause no election with heartbeat-interval %d and election-timeout %d on all members"
                                .formatted(Figures.seconds(longest), election / 10, election));
    }

    /** Who uses it, and for what. */
    List<String> activity() {
        List<String> lines = new ArrayList<>();
        String methods = traffic.busiestMethods();
        lines.add((methods.isEmpty() ? "no new requests" : "busiest methods: " + methods) + "; " + cpu());
        if (!log.requests().isEmpty()) {
            lines.add("slow requests in the log: " + log.expensiveRequests());
        }
        host.map(HostLoad::clients)
                .filter(clients -> !clients.isEmpty())
                .ifPresent(clients -> lines.add("clients: " + clients));
        return lines;
    }

    private String cpu() {
        double waiting = host.map(HostLoad::waiting).orElse(0.0);
        return "etcd uses " + Figures.percent(traffic.cpu()) + " of a CPU"
                + (waiting < 0.2 ? "" : ", and its threads wait " + Figures.seconds(waiting) + " per second for one");
    }
}
