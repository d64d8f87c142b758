package dev.quorate.diagnosis.plan;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.membership.UnmanagedMember;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.health.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The steps by which an operator lets members join again without their data.
 *
 * @param members the member list of the cluster that they must join
 */
record ManualReplacement(Repairs repairs, List<Member> members) {

    /** For members that do not answer. Only the operator can see whether their data is still usable. */
    RepairOptions ofDown(List<String> down) {
        return options(down, first -> first.onlyIf(Precondition.Kind.DATA_UNUSABLE, down));
    }

    /** For members that {@code recover member} would rebuild. Those that are {@code down} must leave as well. */
    RepairOptions insteadOf(List<Advice> rebuilds, List<String> down) {
        List<String> names = Stream.concat(rebuilds.stream().flatMap(step -> step.members().stream()), down.stream())
                .distinct()
                .toList();
        Advice model = rebuilds.getFirst();
        return options(
                names,
                first -> first.losing(model.loss()).onlyIfAlso(model).onlyIf(Precondition.Kind.DATA_UNUSABLE, down));
    }

    /** For learners that no replacement on this machine will promote. */
    RepairOptions ofLearners() {
        RepairOptions options = RepairOptions.NONE;
        ClusterState state = repairs.evidence().state().orElseThrow();
        for (Member member : members) {
            boolean recorded = repairs.evidence().records().replacements().stream()
                    .anyMatch(record -> record.successor(state).is(member));
            if (!member.started() && !recorded) {
                List<String> id = List.of(member.hexId());
                // The member list has no name for it yet, so the operator's own name replaces the placeholder.
                List<Advice> steps =
                        new ArrayList<>(start(UnmanagedMember.of("YOUR_MEMBER_NAME", member), id, members));
                if (member.learner()) {
                    steps.add(repairs.step(Action.PROMOTE_LEARNER, id));
                }
                options = options.or(steps);
            }
        }
        return options;
    }

    private RepairOptions options(List<String> names, UnaryOperator<Advice> guard) {
        List<Member> leaving = names.stream()
                .flatMap(name -> members.stream().filter(member -> member.name().equals(name)))
                .toList();
        if (leaving.isEmpty()) {
            return RepairOptions.NONE;
        }
        var systems = new SystemProcedures(repairs, members);
        return systems.ordered(systems.replacement(leaving), steps(leaving), guard);
    }

    /** etcd adds no member while another one is down, so all but the first leave at once, and are added one by one later. */
    private List<Advice> steps(List<Member> leaving) {
        List<Member> later = leaving.subList(1, leaving.size());
        List<Member> present = new ArrayList<>(members);
        present.removeAll(later);
        List<Advice> steps = new ArrayList<>();
        for (Member member : later) {
            steps.add(repairs.step(
                    Action.REMOVE_MEMBER,
                    List.of(member.name()),
                    "removes the member temporarily; a later step adds it again"));
        }
        steps.add(repairs.step(
                Action.REPLACE_THROUGH_API, List.of(leaving.getFirst().name())));
        steps.addAll(start(leaving.getFirst(), present));
        for (Member member : later) {
            List<String> name = List.of(member.name());
            present.add(member);
            steps.add(repairs.step(Action.ADD_LEARNER, name, Quoting.of(String.join(",", member.peerUrls()))));
            steps.addAll(start(member, present));
            steps.add(repairs.step(Action.PROMOTE_LEARNER, name));
        }
        return steps;
    }

    private List<Advice> start(Member member, List<Member> present) {
        return start(UnmanagedMember.of(member.name(), member), List.of(member.name()), present);
    }

    private List<Advice> start(MemberIdentity member, List<String> name, List<Member> present) {
        return List.of(
                repairs.step(Action.CLEAR_DATA, name),
                repairs.step(
                        Action.START_AS_JOINING,
                        name,
                        member.joinVariables(present).toArray(String[]::new)));
    }
}
