package dev.quorate.diagnosis.load;

import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.kernel.output.ByteSize;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a cluster serves its clients.
 *
 * @param members the samples; none unless there were signs of strain
 */
public record LoadEvidence(List<PathTrial> paths, List<MemberLoad> members) {

    public static final LoadEvidence NONE = new LoadEvidence(List.of(), List.of());

    /** Each kind once, for the member that uses most CPU time. Clients spread their load, so the others would only repeat it. */
    public List<Bottleneck> findings() {
        Map<String, Bottleneck> found = new LinkedHashMap<>();
        busiestFirst()
                .flatMap(member -> member.findings().stream())
                .forEach(each -> found.putIfAbsent(each.topic(), each));
        return List.copyOf(found.values());
    }

    private Stream<MemberLoad> busiestFirst() {
        return members.stream()
                .sorted(Comparator.comparingDouble(member -> -member.traffic().cpu()));
    }

    /** Whether clients notice it, and the operator can end it now. */
    public boolean isUrgent(Bottleneck finding) {
        return finding.kind() != Cause.Kind.SLOW_DISK
                && members.stream().anyMatch(each -> each.name().equals(finding.member()) && each.suffers());
    }

    /** Whether the load on one of {@code silent} can be why it does not answer. */
    public boolean explainsSilence(Predicate<String> silent) {
        return members.stream()
                .filter(member -> silent.test(member.name()) && member.slow() && member.busy())
                .flatMap(member -> member.findings().stream())
                .anyMatch(found -> found.kind() != Cause.Kind.SLOW_DISK && found.delaysRequests());
    }

    /** The disks that are slow enough to silence their members, or to cause elections. */
    public List<Bottleneck> stalledDisks() {
        return members.stream()
                .filter(MemberLoad::stalls)
                .flatMap(member -> member.findings().stream())
                .filter(found -> found.kind() == Cause.Kind.SLOW_DISK)
                .toList();
    }

    public boolean reportsDiskOf(String member) {
        return findings().stream()
                .anyMatch(each ->
                        each.kind() == Cause.Kind.SLOW_DISK && each.member().equals(member));
    }

    /**
     * The requests that timed out. On an overloaded machine that may be our own fault, so it takes a second source: a finding, or the
     * time that this process did not wait for a CPU.
     */
    public List<Cause> timeouts() {
        boolean explained = findings().stream().anyMatch(Bottleneck::delaysRequests);
        Stream<Cause> own = paths.stream()
                .filter(path -> path.surelyTimedOut() || (explained && path.timedOut()))
                .map(LoadEvidence::cause);
        Stream<Cause> others = members.stream()
                .filter(member -> member.slow() && explained)
                .flatMap(
                        member -> member
                                .traffic()
                                .abandoned()
                                .map(text -> Cause.fact(Cause.Kind.SLOW_REQUEST, member.name(), text))
                                .stream());
        return Stream.concat(own, others).toList();
    }

    private static Cause cause(PathTrial path) {
        return path.member().isEmpty()
                ? Cause.fact(Cause.Kind.SLOW_REQUEST, path.text())
                : Cause.fact(Cause.Kind.SLOW_REQUEST, path.member(), path.text());
    }

    /** The slowest path, and what the members of the findings are doing. Nothing if there is neither a finding nor a timeout. */
    public List<Cause> activity() {
        Set<String> named = findings().stream().map(Bottleneck::member).collect(Collectors.toSet());
        if (named.isEmpty() && timeouts().isEmpty()) {
            return List.of();
        }
        Stream<Cause> slowest = paths.stream()
                .filter(path -> path.slow() && timeouts().isEmpty())
                .max(Comparator.comparing(PathTrial::took))
                .map(LoadEvidence::cause)
                .stream();
        Stream<Cause> doing = busiestFirst()
                .filter(member -> named.isEmpty() || named.contains(member.name()))
                .limit(stalledDisks().isEmpty() ? Math.max(1, named.size()) : 1)
                .flatMap(member ->
                        member.activity().stream().map(text -> Cause.fact(Cause.Kind.ACTIVITY, member.name(), text)));
        return Stream.concat(slowest, doing).toList();
    }

    /** The transfers, the findings, then the activity. */
    public List<Cause> causes() {
        Stream<Cause> transfers = members.stream()
                .filter(member -> member.traffic().sendsDatabase())
                .map(member -> Cause.fact(
                        Cause.Kind.ACTIVITY,
                        member.name(),
                        "it is sending its database (%s) to a member, which cannot serve until it has arrived; on a slow link, the transfer also delays heartbeats and new connections"
                                .formatted(ByteSize.text(member.traffic().gauge(Traffic.DATABASE)))));
        return Stream.of(
                        transfers,
                        findings().stream()
                                .flatMap(found ->
                                        found
                                                .causes(found.kind() == Cause.Kind.CLIENT_LOAD && !isUrgent(found))
                                                .stream()),
                        activity().stream())
                .flatMap(each -> each)
                .toList();
    }

    /** What the {@link #activity} lacks. */
    public List<Observation> unchecked() {
        return activity().isEmpty()
                ? List.of()
                : members.stream()
                        .flatMap(member -> member.unchecked().stream())
                        .distinct()
                        .toList();
    }

    /** The members on which only the gateway hangs. */
    public List<String> blockedGateways() {
        boolean othersWork =
                paths.stream().noneMatch(path -> path.path() != Observation.Subject.GATEWAY && path.slow());
        return paths.stream()
                .filter(path -> othersWork && path.timedOut())
                .map(PathTrial::member)
                .toList();
    }

    /** The gateways that are off or fail. That is a choice or a fault, depending on the clients. */
    public List<PathTrial> unusableGateways() {
        return paths.stream()
                .filter(path -> path.path() == Observation.Subject.GATEWAY && path.answer() == Observation.Answer.NO)
                .toList();
    }

    /** Whether authentication is known to be enabled. */
    public boolean hasLogins() {
        return paths.stream().anyMatch(path -> path.path() == Observation.Subject.LOGIN);
    }
}
