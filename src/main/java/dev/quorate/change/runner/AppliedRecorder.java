package dev.quorate.change.runner;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationRules;
import dev.quorate.change.rolling.SwitchMember;
import dev.quorate.change.rolling.WayBack;
import dev.quorate.change.step.certificate.IssueCertificates;
import dev.quorate.change.step.host.FetchBinaries;
import dev.quorate.change.step.member.AddMember;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.TlsSwitchRecord;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.model.spec.TlsSwitch;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Keeps the {@link AppliedSettings} up to date during one operation. If that {@link ClusterOperation#savesFile}, its file becomes the
 * target right before the first change: a refusal then leaves everything as it was, and an interrupted run is continued with that file.
 */
final class AppliedRecorder implements StepGate, PlanListener {

    private final KnownCluster cluster;
    private final AppliedJournal journal;
    private final Consumer<String> notes;
    private final boolean applies;
    private boolean due;

    /** The members that this run has recorded before their move. */
    private final Set<String> moving = ConcurrentHashMap.newKeySet();

    AppliedRecorder(KnownCluster cluster, ClusterOperation operation, Consumer<String> notes) {
        this.cluster = cluster;
        this.journal = new AppliedJournal(cluster.clusterDirectory());
        this.notes = notes;
        this.due = operation.savesFile()
                && UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                        .noneMatch(other -> OperationRules.of(operation.kind(), other)
                                == OperationRules.Verdict.ONLY_STARTS_MEMBERS);
        this.applies = due || operation.records(cluster).stream().anyMatch(AppliedRecorder::hasTarget);
    }

    private static boolean hasTarget(UnfinishedOperation operation) {
        return switch (operation.kind()) {
            case SETTINGS, GROW, VERSION, TLS_SWITCH, RECOVERY -> true;
            case RESTART, RENEWAL, ROTATION, SHRINK, REPLACEMENT -> false;
        };
    }

    /**
     * Belongs under the locks. The first cluster file replaces nothing, and the hints of a failure refer to the cluster by its name.
     *
     * @param recorded the switch to TLS as it was on record before the hosts were asked
     */
    void begin(Optional<TlsSwitch> recorded) {
        ClusterDirectory directory = cluster.clusterDirectory();

        Optional<TlsSwitch> found = cluster.applied().tlsSwitch();
        if (!found.equals(recorded) && TlsSwitchRecord.read(directory).value().equals(recorded)) {
            directory.state(StateFile.TLS_SWITCH).write(TlsSwitchRecord.text(found.orElseThrow()));
        }
        if (cluster.isNew() && cluster.applied().safeDefaults()) {
            journal.setSafeDefaults(true);
        }
        if (!Files.exists(directory.file())) {
            save();
        }
    }

    @Override
    public void before(Step step) {
        boolean prepares = step.unwrapped() instanceof FetchBinaries || step.unwrapped() instanceof IssueCertificates;
        if (step.changes() && !prepares) {
            save();
        }
        if (step.unwrapped() instanceof SwitchMember change && change.moves()) {
            beforeMove(change.member());
        }
    }

    /**
     * A move can be interrupted anywhere, and only the record says where to move the member back from, so the record is written first.
     * A member that is already on record keeps its entry until the move is complete, because it may still be at that earlier place.
     */
    private void beforeMove(String member) {
        if (applies && !cluster.applied().switched().containsKey(member)) {
            moving.add(member);
            record(member, settings -> withMember(settings, member));
        }
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        Step step = outcome.step();
        String member = step.target();
        boolean switches = applies && step.completesMember();
        if (outcome.changed() && (switches || step.unwrapped() instanceof AddMember)) {
            record(member, settings -> withMember(settings, member));
        }
        if (moving.remove(member) && hasGoneBack(outcome)) {
            record(member, settings -> settings.without(member));
        }
    }

    private static boolean hasGoneBack(StepOutcome outcome) {
        return outcome.failure().filter(OperatorException.class::isInstance).isPresent()
                && outcome.step().unwrapped() instanceof SwitchMember change
                && change.wayBack().filter(WayBack::hasNothingToUndo).isPresent();
    }

    /** During a switch to TLS, the phase says what the members run. */
    private void record(String member, UnaryOperator<AppliedSettings> change) {
        if (!cluster.isSwitchingToTls() && cluster.spec().member(member).isPresent()) {
            orWarn("the new settings of " + member, () -> journal.update(change));
        }
    }

    /** An abort may have dropped the target while the member was being switched. */
    private AppliedSettings withMember(AppliedSettings settings, String member) {
        return (applies ? settings.towards(cluster.document()) : settings).with(member, cluster.document());
    }

    /** A plan that is complete without a change has found that the hosts match the file. */
    void after(PlanReport report) {
        if (report.obstacles().none()) {
            save();
        }
    }

    /** A failure that leaves nothing to continue has applied nothing. */
    void afterFailure() {
        if (applies
                && UnfinishedOperations.of(cluster.clusterDirectory()).stream().noneMatch(AppliedRecorder::hasTarget)) {
            orWarn("that the cluster file was not applied", journal::abandonTarget);
        }
    }

    synchronized void save() {
        if (due) {
            cluster.keep();
            due = false;
        }
    }

    /** The hosts are as they are, so stopping halfway would only make it worse. */
    private void orWarn(String what, Runnable write) {
        try {
            write.run();
        } catch (OperatorException e) {
            notes.accept("warning: could not record %s: %s"
                    .formatted(what, e.failure().what()));
        }
    }
}
