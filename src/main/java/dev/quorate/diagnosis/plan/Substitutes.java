package dev.quorate.diagnosis.plan;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.repair.Repairs;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What takes the place of a step that vetting withdraws. */
public record Substitutes(Planner planner) {

    private Repairs repairs() {
        return planner.repairs();
    }

    private ClusterEvidence evidence() {
        return repairs().evidence();
    }

    /** For repairs that depend on hosts which were not checked. */
    public RepairOptions diagnosis() {
        return RepairOptions.of(repairs().step(Action.DIAGNOSE))
                .followedBy(planner.problems().afterwards().stream()
                        .flatMap(problem -> problem.repair().plan(repairs()).steps().stream())
                        .takeWhile(step -> step.action() != Action.SET_OPTION) // what follows it depends on it
                        .filter(step -> step.action().endpointsSuffice())
                        .toList());
    }

    /** What is left to do if {@code step} does not help. */
    public Advice withoutEffect(Advice step) {
        return step.action() == Action.RECOVER_SPACE
                ? repairs().space().withoutCompaction().steps().getFirst()
                : unexplained();
    }

    private Advice unexplained() {
        List<String> clear = MemberEvidence.names(stopped()
                .filter(member -> member.findings()
                        .filter(found -> found.installation().canRun())
                        .isPresent())
                .toList());
        String checked = clear.isEmpty()
                ? ""
                : "; it found no problem with the program, the data directory, or its owner and permissions on "
                        + String.join(", ", clear);
        return repairs().step(Action.FIND_CAUSE, checked, repairs().machines().whereLogsAre());
    }

    /** With the loss and the preconditions of the refused command, it keeps its place among the options. */
    public Advice enabling(Advice refused, String remedy) {
        return repairs()
                .step(Action.ENABLE_COMMAND, refused.members(), refused.command(), remedy)
                .losing(refused.loss())
                .onlyIfAlso(refused);
    }

    /** Whether root's login is missing, and the runtime does not know where the password is. */
    public boolean mayLogIn() {
        return evidence().client().serving().hashes().allRefused()
                && !evidence().target().hasUser()
                && evidence().site().runs().first(HostFact.Kind.ROOT_LOGIN).isEmpty();
    }

    /** Like {@link #enabling}. A later dry run shows whether anything but the login is missing. */
    public Advice logIn(Advice refused) {
        return repairs()
                .logIn("checks again whether '%s' can run".formatted(refused.command()))
                .about(refused.members())
                .losing(refused.loss())
                .onlyIfAlso(refused);
    }

    /** For a step that the owner of the members refuses. */
    public static Advice ofOwner(Advice refused, String procedure) {
        return refused.target()
                .advise(Action.USE_OTHER_SYSTEM, refused.members(), procedure)
                .onlyIfAlso(refused);
    }

    /** What must precede another attempt at a command that has failed. */
    public Advice beforeRetry(Optional<String> remedy) {
        return remedy.map(how -> repairs().step(Action.FIX_FAILURE, how)).orElseGet(this::unexplained);
    }

    /**
     * While the others have a quorum, a member that crashes on every start can get their data, if etcd blames its own.
     *
     * @param error with which a start has failed, for a member whose log has none
     */
    public RepairOptions rebuilds(Optional<String> error) {
        List<String> names = MemberEvidence.names(stopped()
                .filter(member -> evidence().quorum() && member.is(ServiceStatus.State.DEAD))
                .filter(member -> member.findings()
                        .map(MemberFindings::reason)
                        .filter(reason -> !reason.isEmpty())
                        .or(() -> error)
                        .filter(LogReason::blamesData)
                        .isPresent())
                .filter(member -> !member.misconfigured()
                        && member.findings().stream()
                                .allMatch(files -> files.installation().canRun()))
                .toList());
        return planner.withPrerequisites(RepairOptions.of(repairs().members().rebuildEach(names)));
    }

    /** For reading the logs, if their error is already quoted and understood. */
    public RepairOptions ofLoggedError() {
        return RecentErrors.cause(
                        evidence().members(condition -> condition != MemberCondition.SERVES).stream()
                                .flatMap(member -> evidence().log(member).stream()),
                        evidence().records().now())
                .filter(known -> !known.namesMember())
                .map(known -> repairs().step(Action.FOLLOW_LOG_REMEDY, known.remedy()))
                .or(() -> revert(MemberCondition.RUNS))
                .map(RepairOptions::of)
                .orElse(RepairOptions.NONE);
    }

    /** Empty unless all members in {@code condition} have had the same change since they last served. */
    public Optional<Advice> revert(MemberCondition condition) {
        List<Optional<HostFact>> changes = evidence().members(condition::equals).stream()
                .map(member -> evidence().changesOf(member).stream().findFirst().filter(HostFact::hasRemedy))
                .toList();
        boolean same = changes.stream()
                        .map(change -> change.map(fact -> fact.details().getLast()))
                        .distinct()
                        .count()
                == 1;
        return same
                ? changes.getFirst()
                        .map(change -> repairs().step(Action.CHANGE_SETTING, sharing(change), change.remedy()))
                : Optional.empty();
    }

    /** Of the members in a crash loop, some have a process at any moment. */
    private List<String> sharing(HostFact change) {
        return evidence()
                .names(member -> evidence().changesOf(member).stream()
                        .anyMatch(other -> other.remedy().equals(change.remedy())));
    }

    /** What must precede a start after which etcd has exited {@code exits} times. A remedy that needs other members may not work. */
    public Advice before(Advice start, int exits) {
        String hint = rebuilds(Optional.empty()).all().isEmpty()
                ? ""
                : "; the error points to damaged data, so unless you find another cause, rebuild the member as shown below";
        return stopped()
                .flatMap(member -> member.known().stream())
                .filter(line -> line.kind() == KnownLogLine.Kind.CAUSE && !line.namesMember())
                .findFirst()
                .map(line -> repairs().step(Action.FOLLOW_LOG_REMEDY, start.members(), line.remedy()))
                .or(() -> revert(MemberCondition.STOPPED))
                .orElseGet(() -> repairs().step(Action.FIX_EXIT, start.members(), Integer.toString(exits), hint));
    }

    private Stream<MemberEvidence> stopped() {
        return evidence().members(MemberCondition.STOPPED::equals).stream();
    }
}
