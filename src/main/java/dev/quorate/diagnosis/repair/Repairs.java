package dev.quorate.diagnosis.repair;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.health.UncomparedMember;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the steps of a {@link Repair}.
 *
 * @param below the repairs of the invariants that are violated further down the ladder
 */
public record Repairs(ClusterEvidence evidence, List<Repair> below) {

    /** Enough to hash a database of several gigabytes from a slow disk. */
    private static final Duration HASH_TIMEOUT = Duration.ofMinutes(30);

    /** What the ladder would advise without the invariant that asks. */
    public RepairOptions next() {
        return below.isEmpty()
                ? RepairOptions.NONE
                : ordered(below.getFirst().plan(new Repairs(evidence, below.subList(1, below.size()))));
    }

    /** Whether Quorate may change the settings of the members. */
    public boolean mayConfigure() {
        return evidence.site().runs().allows(OwnerTask.CONFIGURE);
    }

    /** A step about the whole cluster. */
    public Advice step(Action action, String... arguments) {
        return step(action, List.of(), arguments);
    }

    /** A copy that is out of date may have an old CA or old addresses, so its connection is repaired by an update. */
    public Advice step(Action action, List<String> members, String... arguments) {
        AdviceTarget target = evidence.target();
        if (action == Action.REPAIR_CONNECTION && target.isOutdated()) {
            return target.advise(
                    Action.UPDATE_COPY,
                    List.of(),
                    target.adoption().orElseThrow().strip());
        }
        return target.advise(action, members, arguments);
    }

    public MemberAdvice members() {
        return new MemberAdvice(this, evidence);
    }

    public RebuildAdvice rebuild() {
        return new RebuildAdvice(this, evidence);
    }

    /** What the runtime of the members advises. */
    public MachineAdvice machines() {
        return evidence.site().runs().advice(evidence.target());
    }

    /** {@code step}, if the machines of {@code members} are permanently lost. */
    public Advice ifLost(Advice step, List<String> members) {
        return step.onlyIf(machines().lost(), members);
    }

    /** Empty if another system owns the settings of the members. */
    public Optional<Advice> setOption(Setting option, String value, String effect) {
        return mayConfigure()
                ? Optional.of(step(Action.SET_OPTION, option.flag() + "=" + value, effect))
                : Optional.empty();
    }

    public SpaceAdvice space() {
        return new SpaceAdvice(this, evidence);
    }

    /** A cluster that was just found on its hosts has no context, so it is found again. */
    public Advice logIn(String purpose) {
        String cluster = evidence.subject()
                .unknown()
                .filter(_ -> evidence.hosts() && !evidence.target().isOutdated())
                .map(UnknownCluster::forDiagnosis)
                .orElse(evidence.target().context());
        return step(Action.LOG_IN, cluster, purpose);
    }

    /** The steps that let the failed checks succeed. */
    public List<Advice> checkAgain() {
        if (new EvidenceObservations(evidence)
                .unchecked().stream()
                        .anyMatch(each -> each.subject() == Observation.Subject.BLOCKERS && each.preventsHealthy())) {
            return List.of(step(Action.DIAGNOSE_SLOWLY, "30s"));
        }
        List<PathTrial> failed = evidence.client().load().paths().stream()
                .filter(path -> path.observation().preventsHealthy())
                .toList();
        if (!failed.isEmpty()) {
            return List.of(
                    failed.stream().allMatch(PathTrial::slow)
                            ? step(Action.DIAGNOSE)
                            : members().readLogs(List.of(), "the logs may show why these requests fail"));
        }
        List<String> hosts = new EvidenceObservations(evidence)
                .unchecked().stream()
                        .filter(each -> each.preventsHealthy() && each.subject() != Observation.Subject.DATA_HASHES)
                        .map(Observation::member)
                        .distinct()
                        .toList();
        if (!hosts.isEmpty()) {
            return machines().check(hosts, "the hosts of " + String.join(", ", hosts) + " could not be checked");
        }
        List<UncomparedMember.Reason> reasons = evidence.client().serving().hashes().uncompared().stream()
                .map(UncomparedMember::reason)
                .toList();
        if (reasons.contains(UncomparedMember.Reason.TIMED_OUT)) {
            return List.of(step(Action.COMPARE_SLOWLY, HASH_TIMEOUT.toMinutes() + "m"));
        }
        return List.of(
                evidence.client().serving().hashes().allRefused()
                        ? logIn("compares the members' data, which only root may do")
                        : step(Action.DIAGNOSE));
    }

    /**
     * Sorts {@code options}. Where a step gives something up, such as a host, the step that gets it back is added before it, and the
     * original step becomes the alternative.
     */
    public RepairOptions ordered(RepairOptions options) {
        RepairOptions ordered = RepairOptions.NONE;
        for (Option option : options.all()) {
            List<Advice> present = options.or(ordered).steps();
            List<Advice> instead = Stream.of(Precondition.Kind.values())
                    .flatMap(kind -> otherwise(kind, option).stream())
                    .filter(step -> present.stream()
                            .noneMatch(other -> other.action() == step.action()
                                    && !Collections.disjoint(other.members(), step.members())))
                    .toList();
            ordered = instead.isEmpty()
                    ? ordered.or(option.steps())
                    : ordered.or(new Option(option.now()).then(instead).steps()).or(option.later());
        }
        return ordered.safestFirst();
    }

    /** The steps that lose nothing, and help if the preconditions of this kind in {@code option} are false. */
    private List<Advice> otherwise(Precondition.Kind kind, Option option) {
        List<String> members = option.steps().stream()
                .flatMap(step -> step.assumes(kind).stream())
                .filter(name -> !evidence.names(MemberEvidence::canNeverJoin).contains(name))
                .distinct()
                .sorted()
                .toList();
        if (members.isEmpty()) {
            return List.of();
        }
        if (kind == machines().lost()) {
            return machines().bringBack(members, "");
        }
        return kind.otherwise().map(action -> step(action, members)).stream().toList();
    }
}
