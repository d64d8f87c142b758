package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.definition.StartGuard;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a member that has joined its {@link StartGuard}. */
public final class PreventEmptyStart extends InformedStep<StartGuard.Presence> {
    public static final String TITLE = "prevent start without data";

    private final NodeLayout layout;
    private final Node node;

    private final Purpose purpose;

    /** What happens to a member that cannot get the guard. A failure to write it always ends the plan. */
    public enum Purpose {
        /** {@code cluster guard}: the member is refused. */
        GUARD,
        /** {@code cluster up}: it is refused, unless it runs without its WAL in place. */
        APPLY,
        /** A join or a recovery: a host with read-only units can never have the drop-in, and must still be repaired. */
        REPAIR
    }

    public PreventEmptyStart(NodeLayout layout) {
        this(layout, Purpose.APPLY);
    }

    public PreventEmptyStart(NodeLayout layout, Purpose purpose) {
        this.purpose = purpose;
        this.layout = layout;
        this.node = layout.node();
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, node.name());
    }

    /** An adopted member gets only the drop-in: the tools of its owners would restart it if its files changed. So would the kubelet. */
    @Override
    protected StartGuard.Presence find() throws InterruptedException {
        boolean editable = !layout.adopted() && node.runtime().owner().allows(OwnerTask.CREATE);
        List<Path> files = Stream.of(
                        node.configuration().file(), layout.spec().service().file())
                .distinct()
                .toList();
        // A member whose volume is spared has neither a unit nor files that could get the guard.
        return OnDemandHost.unlessSpared(() -> Optional.of(new StartGuard(node).find(editable ? files : List.of())))
                .orElse(new StartGuard.Presence(true, List.of(), false));
    }

    @Override
    protected StepState judge(StartGuard.Presence found) throws InterruptedException {
        if (!found.hasLog() && !node.joined()) {
            return StepState.unknownUntil(StartMember.TITLE, "the member has no WAL in " + node.logDirectory());
        }
        if (new StartGuard(node).wouldRefuse(found) && !isRepairedAfterDeletion()) {
            String reason = "the member is running and has no write-ahead log in " + node.logDirectory();
            return purpose == Purpose.GUARD
                    ? StepState.blocked(
                            reason,
                            "run 'cluster drift' to see whether the cluster file has the member's directories, and 'recover' if its data was deleted")
                    : StepState.done("skipped because " + reason);
        }
        List<String> changes = new ArrayList<>();
        found.founding().forEach(file -> changes.add("set initial-cluster-state to existing in " + file));
        if (found.lacksDropIn()) {
            Path dropIn = new StartGuard(node).dropIn();
            if (new HostQueries(node.host()).isReadOnly(dropIn)) {
                String reason =
                        "the member can start without its data, and %s cannot be written because its directory is read-only"
                                .formatted(dropIn);
                String remedy =
                        "set initial-cluster-state to existing with the tool that manages the unit, so that the member"
                                + " cannot create an empty cluster; or make the directory writable";
                return switch (purpose) {
                    case GUARD -> StepState.blocked(reason, remedy);
                    case APPLY ->
                        StepState.blocked(
                                reason,
                                "make the directory writable; to start stopped members without that, run 'cluster up %s --start-only'"
                                        .formatted(layout.spec().name()));
                    case REPAIR -> StepState.done("not possible", List.of(reason + "; " + remedy));
                };
            }
            changes.add("write " + dropIn);
        }
        return changes.isEmpty()
                ? StepState.done()
                : StepState.needed("the member can start without its data", changes);
    }

    /** The next start of such a member must be refused until the repair has given it data. */
    private boolean isRepairedAfterDeletion() throws InterruptedException {
        return purpose == Purpose.REPAIR && OpenFiles.of(node).mayHaveDeletedData();
    }

    @Override
    protected void change(StartGuard.Presence found) throws InterruptedException {
        try {
            new StartGuard(node).set(found);
        } catch (OperatorException e) {
            throw e.describedAs(e.failure()
                    .withHint("fix that error on the host, so that the member cannot start without its data"));
        }
    }
}
