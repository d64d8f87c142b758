package dev.quorate.change.runtime.statefulset;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.RunReports;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The advice for members that have pods and volumes. A pod cannot be moved to an address, and no host is started for it. */
record VolumeAdvice(AdviceTarget target, RunReports reports) implements MachineAdvice {

    @Override
    public List<Advice> bringBack(List<String> members, String why) {
        return reachFiles(members);
    }

    @Override
    public List<Advice> check(List<String> members, String why) {
        return reachFiles(members);
    }

    @Override
    public List<Advice> reachFiles(List<String> members) {
        List<Advice> steps = new ArrayList<>();
        List<String> unexplained = new ArrayList<>();
        for (String member : members) {
            reports.of(member).stream()
                    .filter(problem -> problem.kind() == HostFact.Kind.BLOCKED
                            || problem.kind() == HostFact.Kind.DATA_OUT_OF_REACH)
                    .findFirst()
                    .ifPresentOrElse(
                            problem ->
                                    steps.add(target.advise(Action.REMOVE_OBSTACLE, List.of(member), problem.remedy())),
                            () -> unexplained.add(member));
        }
        if (!unexplained.isEmpty()) {
            steps.add(target.advise(Action.CHECK_TEMPORARY_PODS, unexplained));
        }
        return steps;
    }

    @Override
    public Advice repairOwner(List<String> members, String command) {
        return target.advise(
                Action.REMOVE_OBSTACLE, members, "run this as root in a pod that mounts the volume: " + command);
    }

    @Override
    public Advice freeSpace(List<String> members, SpaceUse use) {
        return target.advise(Action.EXPAND_VOLUME, members);
    }

    @Override
    public Precondition.Kind lost() {
        return Precondition.Kind.VOLUMES_GONE;
    }

    /** That no temporary pod can run is no reason to give up a volume. */
    @Override
    public boolean mayBeLost(String member) {
        return reports.of(member).stream().anyMatch(problem -> problem.kind() == HostFact.Kind.DATA_OUT_OF_REACH);
    }

    @Override
    public List<Advice> replaceMachine(String member, boolean listed) {
        return List.of(discard(List.of(member)));
    }

    @Override
    public Advice restoreElsewhere(List<String> members, String snapshot, String remark) {
        return discard(members);
    }

    private Advice discard(List<String> members) {
        String commands = members.stream()
                .flatMap(member -> Stream.ofNullable(reports.discards().get(member)))
                .collect(Collectors.joining("; "));
        return target.advise(Action.DISCARD_VOLUME, members, commands);
    }
}
