package dev.quorate.diagnosis.detect;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.load.Bottleneck;
import dev.quorate.diagnosis.load.FailedStreams;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.load.RefusedRequests;
import dev.quorate.diagnosis.load.Traffic;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.health.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detectors for a cluster whose members run, but serve their clients slowly or not at all. */
final class LoadDetectors {

    private LoadDetectors() {}

    static Optional<Problem> timeouts(ClusterEvidence evidence, ClusterState state) {
        LoadEvidence load = evidence.client().load();
        List<String> blocked = load.blockedGateways();
        if (!blocked.isEmpty()) {
            return Problem.ifAny(
                    ClusterCondition.OVERLOADED,
                    blocked.stream().flatMap(LoadDetectors::blockedGateway).toList(),
                    Repair.of(
                            Action.CHANGE_SETTING,
                            blocked,
                            "make the HTTP clients close watches, or raise max-concurrent-streams and restart etcd"));
        }
        return Problem.ifAny(
                ClusterCondition.OVERLOADED,
                load.timeouts(),
                repairs -> load.findings().stream().noneMatch(Bottleneck::delaysRequests)
                        ? RepairOptions.of(
                                repairs.members().readLogs(List.of(), "shows what the members are waiting for"))
                        : relieve(load.findings()).plan(repairs));
    }

    private static Stream<Cause> blockedGateway(String member) {
        return Stream.of(
                Cause.fact(
                        Cause.Kind.SLOW_REQUEST,
                        member,
                        "its JSON gateway does not respond, although it answers over gRPC"),
                Cause.guess(
                        Cause.Kind.FAILED_REQUESTS,
                        member,
                        "watches have used up max-concurrent-streams, which all HTTP clients share"));
    }

    /** A member that is too busy to answer looks like one that hangs, but neither a restart nor a longer timeout cures it. */
    static Optional<Problem> silenced(ClusterEvidence evidence) {
        LoadEvidence load = evidence.client().load();
        List<String> answering = evidence.answering();
        return Problem.when(
                load.explainsSilence(member -> !answering.contains(member)) && !evidence.tooFewRun(),
                ClusterCondition.OVERLOADED,
                relieve(load.findings()).preferred());
    }

    /** A member sends no messages while it waits for its disk, which looks like a fault of the network. */
    static Optional<Problem> stalledDisks(ClusterEvidence evidence) {
        Map<String, String> remedies = new LinkedHashMap<>();
        evidence.client()
                .load()
                .stalledDisks()
                .forEach(disk -> remedies.put(
                        disk.member(), "the disk stalls, and etcd cannot answer meanwhile; " + disk.remedy()));
        boolean allRun =
                evidence.members(condition -> !condition.canVote() || condition == MemberCondition.STOPPED).stream()
                        .allMatch(member -> remedies.containsKey(member.name()));
        return Problem.when(
                        allRun && !remedies.isEmpty() && (!evidence.allServe() || evidence.writesHang()),
                        Repair.each(Action.REMOVE_OBSTACLE, remedies))
                .map(problem -> evidence.writesHang() ? problem : problem.named(ClusterCondition.OVERLOADED));
    }

    /** A member that is receiving the database looks like one that is cut off. Nothing arrives at a wrong URL. */
    static Optional<Problem> transfer(ClusterEvidence evidence, ClusterState state) {
        List<MemberEvidence> absent = evidence.members(condition -> condition != MemberCondition.SERVES);
        boolean waits = absent.size() == 1
                && new RosterRow(evidence, absent.getFirst()).wrongEntry().isEmpty()
                && Set.of(MemberCondition.RUNS, MemberCondition.NO_LEADER)
                        .contains(evidence.conditionOf(absent.getFirst()));
        return Problem.when(
                waits
                        && evidence.client().load().members().stream()
                                .anyMatch(member -> member.traffic().sendsDatabase()),
                Repair.of(Action.WAIT_FOR_TRANSFER, MemberEvidence.names(absent))
                        .preferred());
    }

    /** Load that nobody notices needs no repair, and a slow disk needs none at once. */
    static Optional<Problem> load(ClusterEvidence evidence) {
        LoadEvidence load = evidence.client().load();
        return Problem.ifAny(
                load.causes(),
                relieve(load.findings().stream().filter(load::isUrgent).toList()));
    }

    private static Repair relieve(List<Bottleneck> found) {
        String remedies = found.stream().map(Bottleneck::remedy).distinct().collect(Collectors.joining("; "));
        return found.isEmpty() ? Repair.NONE : Repair.of(Action.REDUCE_LOAD, List.of(), remedies);
    }

    static Optional<Problem> gatewayOff(ClusterEvidence evidence) {
        List<String> off = evidence.client().load().unusableGateways().stream()
                .filter(PathTrial::switchedOff)
                .map(PathTrial::member)
                .toList();
        return Problem.when(!off.isEmpty(), enableGateway(off));
    }

    /** The gateway may be off on purpose. */
    private static Repair enableGateway(List<String> members) {
        return repairs ->
                RepairOptions.of(repairs.setOption(Setting.ENABLE_GRPC_GATEWAY, "true", "enables the JSON gateway")
                        .orElseGet(() -> repairs.step(
                                Action.CHANGE_SETTING,
                                members,
                                "set enable-grpc-gateway to true, and restart one member at a time"))
                        .onlyIf(Precondition.Kind.HTTP_CLIENTS));
    }

    /** Only the client's owner knows whether a refusal is a fault. */
    static Optional<Problem> refusals(ClusterEvidence evidence) {
        Set<String> remedies = new LinkedHashSet<>();
        List<Cause> causes = new ArrayList<>();
        evidence.client().serving().traffic().forEach((member, traffic) -> {
            var refused = new RefusedRequests(traffic, evidence.client().load().hasLogins());
            causes.addAll(refused.causes(member));
            remedies.addAll(refused.remedies());
        });
        Collection<Traffic> all = evidence.client().serving().traffic().values();
        if (all.size() == evidence.members().size()) {
            for (FailedStreams.Sign sign : new FailedStreams(all).signs()) {
                causes.add(Cause.fact(Cause.Kind.FAILED_REQUESTS, sign.fact()));
                causes.add(new Cause(Cause.Kind.FAILED_REQUESTS, "", false, "probably " + sign.guess()));
                remedies.add(sign.remedy());
            }
        }
        return Problem.ifAny(
                causes,
                remedies.isEmpty()
                        ? Repair.NONE
                        : Repair.of(
                                Action.REPAIR_CONNECTION,
                                List.of(),
                                "if the refused requests should succeed, " + String.join("; ", remedies)));
    }
}
