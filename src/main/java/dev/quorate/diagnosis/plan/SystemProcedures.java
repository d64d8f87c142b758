package dev.quorate.diagnosis.plan;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.RestorableSnapshot;
import dev.quorate.diagnosis.repair.Repairs;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The procedures of k3s, RKE2 and Talos, which manage the membership themselves. The member list only suggests which system runs
 * the members, so the operator must confirm it.
 */
record SystemProcedures(Repairs repairs, List<Member> members) {

    /** k3s and RKE2 name a member after its node, with a random suffix. */
    private static final Pattern K3S_NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*-[0-9a-f]{8}");

    /** All three systems use such peer URLs, and so do many other clusters. */
    private static final Pattern PEER_URL =
            Pattern.compile("https://(?:(\\d+(?:\\.\\d+){3})|\\[([\\p{XDigit}:]+)]):2380");

    /**
     * Both options. That of k3s comes first, because its names are good evidence.
     *
     * @param guard adds the loss and the preconditions to the first step of an option
     */
    RepairOptions ordered(List<Advice> ofSystem, List<Advice> general, UnaryOperator<Advice> guard) {
        List<Advice> own = option(
                ofSystem,
                first -> guard.apply(
                        first.onlyIf(isK3s() ? Precondition.Kind.RUN_BY_K3S : Precondition.Kind.RUN_BY_TALOS)));
        List<Advice> standard = option(general, guard);
        return isK3s()
                ? RepairOptions.of(own).or(standard)
                : RepairOptions.of(standard).or(own);
    }

    private List<Advice> option(List<Advice> steps, UnaryOperator<Advice> guard) {
        if (steps.isEmpty()) {
            return steps;
        }
        List<Advice> all = new ArrayList<>(steps);
        Advice first = guard.apply(all.getFirst());
        all.set(0, first);
        all.replaceAll(step -> step.action() == Action.BOOTSTRAP_TALOS ? step.losing(first.loss()) : step);
        all.add(repairs.step(Action.VERIFY_REPAIR));
        return all;
    }

    List<Advice> replacement(List<Member> leaving) {
        List<Advice> steps = new ArrayList<>();
        if (isK3s()) {
            steps.addAll(byHosts());
        } else if (mayBeTalos()) {
            String staying = addresses(except(leaving).stream().limit(1).toList());
            leaving.forEach(member ->
                    steps.add(repairs.step(Action.REMOVE_TALOS_MEMBER, name(member), staying, member.hexId())));
            steps.add(reset(leaving));
        }
        return steps;
    }

    /** Makes a new cluster from the data of {@code survivor}. */
    List<Advice> continuation(Member survivor) {
        if (isK3s()) {
            return byHosts();
        }
        if (!mayBeTalos()) {
            return List.of();
        }
        String address = addresses(List.of(survivor));
        return List.of(
                repairs.step(Action.COPY_TALOS_DATABASE, name(survivor), address),
                reset(members),
                repairs.step(Action.BOOTSTRAP_TALOS, address, "rescued.db"));
    }

    List<Advice> restore(RestorableSnapshot source) {
        String file = source.snapshot().file().toString();
        List<Member> first = members.stream().limit(1).toList();
        if (isK3s()) {
            return byHosts();
        }
        if (!mayBeTalos() || source.compressed()) {
            return List.of();
        }
        return List.of(
                reset(members),
                repairs.step(
                        Action.BOOTSTRAP_TALOS,
                        addresses(first),
                        ShellCommand.quote(file) + (source.databaseCopy() ? " --recover-skip-hash-check" : "")));
    }

    /** Their steps depend on settings that only the hosts show. */
    private List<Advice> byHosts() {
        return List.of(repairs.step(
                Action.USE_OTHER_SYSTEM,
                "do not use etcdutl or 'member add', because these systems manage the members themselves; to see their steps, run 'recover --hosts %s'"
                        .formatted(addresses(members.subList(0, 1)))));
    }

    private Advice reset(List<Member> nodes) {
        return repairs.step(Action.RESET_TALOS, names(nodes), addresses(nodes));
    }

    private boolean isK3s() {
        return mayBeTalos()
                && members.stream()
                        .filter(Member::started)
                        .allMatch(member -> K3S_NAME.matcher(member.name()).matches());
    }

    private boolean mayBeTalos() {
        return !members.isEmpty()
                && members.stream()
                        .allMatch(member -> !member.peerUrls().isEmpty()
                                && member.peerUrls().stream().allMatch(PEER_URL.asMatchPredicate()));
    }

    private List<Member> except(List<Member> others) {
        return members.stream()
                .filter(member -> member.started() && !others.contains(member))
                .toList();
    }

    private static String addresses(List<Member> nodes) {
        return nodes.stream()
                .map(member -> PEER_URL.matcher(member.peerUrls().getFirst()).replaceFirst("$1$2"))
                .collect(Collectors.joining(","));
    }

    private static List<String> name(Member member) {
        return List.of(member.name());
    }

    private static List<String> names(List<Member> nodes) {
        return nodes.stream().map(Member::name).toList();
    }
}
