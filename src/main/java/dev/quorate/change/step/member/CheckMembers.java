package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares the members of a running cluster with those of its cluster file. Members that the file does not name keep voting,
 * but nobody maintains them, so they are reported as warnings. Differences that a running cluster would refuse or not survive
 * block the plan. If the cluster does not answer, the recorded members are compared instead.
 *
 * @param expected the members the file names
 * @param onRecord the recorded names of members that joined
 * @param moving the names of members that the plan moves to the addresses and ports of the file
 */
public record CheckMembers(
        List<JoiningMember> expected, List<String> onRecord, RunningCluster cluster, Set<String> moving)
        implements CheckStep {

    public CheckMembers {
        expected = List.copyOf(expected);
        onRecord = List.copyOf(onRecord);
        moving = Set.copyOf(moving);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check members", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<ClusterState> state = probe();
        List<MemberConflict> conflicts = state.map(seen -> MemberConflict.between(expected, seen, moving))
                .orElseGet(List::of);
        if (!conflicts.isEmpty()) {
            return StepState.blocked(
                    joined(conflicts, MemberConflict::what), joined(conflicts, MemberConflict::remedy));
        }
        List<String> warnings = state.map(seen -> strangers(seen.listed()))
                .orElseGet(() -> onRecord.stream()
                        .filter(name -> expected.stream()
                                .noneMatch(member -> member.node().isCalled(name)))
                        .map(name -> warning(name, "is recorded as a member"))
                        .toList());
        return StepState.leaving("", warnings);
    }

    private static String joined(List<MemberConflict> conflicts, Function<MemberConflict, String> part) {
        return conflicts.stream().map(part).distinct().collect(Collectors.joining("; "));
    }

    private Optional<ClusterState> probe() throws InterruptedException {
        try {
            return cluster.tryProbe();
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }

    private List<String> strangers(List<Member> members) {
        List<Member> known = expected.stream()
                .flatMap(member -> member.among(members).stream())
                .toList();
        return members.stream()
                .filter(member -> !known.contains(member))
                .map(member -> member.started()
                        ? warning(member.name(), "is a member")
                        : ("member %s was added with the peer URL %s, which is not in the cluster file. When the"
                                        + " cluster has a quorum, remove it with 'member remove %s'")
                                .formatted(member.hexId(), String.join(",", member.peerUrls()), member.hexId()))
                .toList();
    }

    private String warning(String name, String what) {
        UsableHints hints = UsableHints.of(expected.getFirst().node());
        return hints.in(("%s %s, but is not in the cluster file. To remove it, add it to the file again and run"
                        + " 'cluster down --member %s'. If its host no longer exists, run 'member remove %s'")
                .formatted(name, what, name, name));
    }
}
