package dev.quorate.change.membership;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.host.PrepareLogDirectory;
import dev.quorate.change.step.member.MoveDataAside;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs those checks of a replacement and of a restore that change nothing, so that an operator learns on a quiet day of a member that
 * Quorate could not repair.  It blocks nothing: see {@link #problems}.
 */
public final class CheckRepairable implements CheckStep {

    private final NodeLayout layout;
    private final OperationContext cluster;
    private final boolean definitionKnown;
    private volatile Optional<StepState.Blocked> found = Optional.empty();

    private CheckRepairable(NodeLayout layout, OperationContext cluster, boolean definitionKnown) {
        this.layout = layout;
        this.cluster = cluster;
        this.definitionKnown = definitionKnown;
    }

    /** Why a repair would fail, and what the operator can do now. */
    public record Problem(String member, String what, String remedy) {}

    /** @param definitionKnown whether the operator has just been told what the members' definitions rule out */
    public static Stage of(OperationContext cluster, boolean definitionKnown) {
        return Stage.parallel(cluster.current(), layout -> new CheckRepairable(layout, cluster, definitionKnown));
    }

    /** What the steps of this kind in {@code outcomes} have found. A rehearsal that failed is a problem too. */
    public static List<Problem> problems(List<StepOutcome> outcomes) {
        List<Problem> problems = new ArrayList<>();
        for (StepOutcome outcome : outcomes) {
            if (outcome.step() instanceof CheckRepairable step) {
                step.found.ifPresent(
                        blocked -> problems.add(new Problem(step.target(), blocked.reason(), blocked.remedy())));
                outcome.failure()
                        .filter(OperatorException.class::isInstance)
                        .map(FailureException::failure)
                        .ifPresent(failure -> problems.add(new Problem(
                                step.target(),
                                "a repair could not be rehearsed: " + failure.what(),
                                Objects.requireNonNullElse(failure.hint(), "fix that error, then run doctor"))));
            }
        }
        return problems;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("rehearse a repair", layout.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<StepState.Blocked> defined =
                layout.runtime().definitions().definition(layout).obstacle();
        if (defined.isPresent()) {
            found = definitionKnown ? Optional.empty() : defined.map(CheckRepairable::unrepairable);
            return StepState.done();
        }
        for (Step step : steps()) {
            if (step.inspect() instanceof StepState.Blocked blocked) {
                found = Optional.of(unrepairable(blocked));
                return StepState.done();
            }
        }
        found = missingTool(layout.node());
        return StepState.done();
    }

    private Optional<StepState.Blocked> missingTool(Node node) throws InterruptedException {
        if (!node.runtime().owner().allows(OwnerTask.CONTROL)
                || !node.status().alive()
                || !new HostRestoreTools(cluster.tools().binaries()).needsDownload(node)) {
            return Optional.empty();
        }
        EtcdVersion version = node.version();
        String tool = RestoreTool.nameIn(version);
        return Optional.of(new StepState.Blocked(
                "a restore would first have to download etcd %s, because neither the member nor this machine has %s"
                        .formatted(version, tool),
                "install %s %s in /usr/local/bin on the host, so that a restore works without the internet"
                        .formatted(tool, version)));
    }

    private static StepState.Blocked unrepairable(StepState.Blocked blocked) {
        return new StepState.Blocked(
                "Quorate could not replace or restore this member: " + blocked.reason(), blocked.hint());
    }

    private List<Step> steps() {
        NodeLayout joining = layout.withoutData();
        List<Step> steps = new ArrayList<>(List.of(new MoveDataAside(layout.node(), cluster.timestamp())));
        if (cluster.all().size() > 1) {
            steps.addAll(PrepareLogDirectory.of(List.of(joining.node())).steps());
            JoinStages.edits(cluster.joining(joining)).forEach(stage -> steps.addAll(stage.steps()));
        }
        return steps;
    }
}
