package dev.quorate.change.rolling;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives a member its previous files back if a change of them fails, and starts it with them if it was restarted meanwhile. The
 * change still counts as failed. Only the host is needed for that, because etcd may not answer without this member.
 *
 * @param restart the step that restarts the member
 * @param files those that the change may write or remove
 * @param undo steps that undo what the change has done besides, such as a new peer URL in the member list
 */
public record WayBack(RestartMember restart, ChangedFiles files, List<Step> undo) {

    /** Lists files on the host of a member, right before they are changed. */
    @FunctionalInterface
    public interface ChangedFiles {
        Collection<Path> paths() throws InterruptedException;
    }

    /** Writes the files and restarts the member. */
    @FunctionalInterface
    interface Switch {
        void make() throws InterruptedException;
    }

    public WayBack(RestartMember restart, ChangedFiles files) {
        this(restart, files, List.of());
    }

    /** A member that is down has no state to return to. */
    void around(Switch change) throws InterruptedException {
        Optional<Long> process = process();
        if (process.isEmpty()) {
            change.make();
            return;
        }
        previous().keep(process.get(), files.paths());
        try {
            change.make();
        } catch (OperatorException e) {
            throw adding(e, goBack(process));
        }
        previous().discard();
    }

    /** {@code failure}, with a line that says what was done about it. */
    static FailureException adding(OperatorException failure, Optional<String> result) {
        return result.<FailureException>map(text -> failure.describedAs(
                        failure.failure().withWhat(failure.failure().what() + "\n" + text)))
                .orElse(failure);
    }

    /** Says what was done; empty if there was nothing to put back. */
    private Optional<String> goBack(Optional<Long> formerProcess) throws InterruptedException {
        try {
            if (process().equals(formerProcess)) {
                return withUndo(previous().putBack().map(previous()::withoutRestart), undoTheRest());
            }
            if (restart.isServing()) {
                previous().discard();
                return Optional.empty();
            }
            Optional<String> obstacle = obstacle();
            if (obstacle.isPresent()) {
                previous().discard();
                return Optional.of("The previous files were not put back, because " + obstacle.get() + ".");
            }
            Optional<String> done = previous().putBack();
            Optional<Failure> notUndone = undoTheRest();
            Optional<String> result = done.isPresent() ? Optional.of(startAgain(done.get())) : done;
            return withUndo(result, notUndone.isPresent() ? undoTheRest() : notUndone);
        } catch (OperatorException e) {
            return Optional.of(PreviousFiles.notPutBack(e));
        }
    }

    /** Whether the {@link #undo} steps are done; false if that cannot be checked. */
    public boolean hasNothingToUndo() {
        try {
            for (Step step : undo) {
                if (!(step.inspect() instanceof StepState.Done)) {
                    return false;
                }
            }
            return true;
        } catch (OperatorException e) {
            Tolerated.failure("check what a failed change has left", e);
            return false;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Returns why it has failed, if it has. These steps need etcd, which may not answer until this member runs again. */
    private Optional<Failure> undoTheRest() throws InterruptedException {
        try {
            for (Step step : undo) {
                if (step.inspect() instanceof StepState.Needed) {
                    step.apply();
                }
            }
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.failure());
        }
    }

    private Optional<String> withUndo(Optional<String> result, Optional<Failure> notUndone) {
        Optional<String> gap = notUndone.map(
                why -> "The member list may still have the new peer URLs of %s: %s".formatted(name(), why.what()));
        return Stream.concat(result.stream(), gap.stream()).reduce((first, second) -> first + "\n" + second);
    }

    private String startAgain(String done) throws InterruptedException {
        try {
            restart.again();
            return "Quorate %s. %s is serving again.".formatted(done, name());
        } catch (OperatorException e) {
            return "Quorate %s, but %s did not come back: %s"
                    .formatted(done, name(), e.failure().what());
        }
    }

    /** etcd refuses data of a cluster whose version is a later minor release than its own. */
    private Optional<String> obstacle() throws InterruptedException {
        Node node = restart.node();
        Optional<EtcdVersion> former = restart.formerVersion().filter(version -> isOlder(version, node.version()));
        if (former.isEmpty()) {
            return Optional.empty();
        }
        Optional<MemberDatabase> database = node.readIdentity().flatMap(StoredIdentity::database);
        if (database.isEmpty()) {
            return Optional.of(
                    "Quorate could not check whether etcd %s can still use the data".formatted(former.get()));
        }
        return Stream.of(
                        database.get().cluster().clusterVersion(),
                        database.get().storageVersion())
                .flatMap(Optional::stream)
                .filter(version -> isOlder(former.get(), version))
                .findFirst()
                .map(version -> "the data already has version %s, which etcd %s cannot use"
                        .formatted(version.minorVersion(), former.get()));
    }

    private static boolean isOlder(EtcdVersion one, EtcdVersion other) {
        return !one.atLeast(new EtcdVersion(other.major(), other.minor(), 0));
    }

    private Optional<Long> process() throws InterruptedException {
        return restart.node().status().process().map(ServiceStatus.Running::pid);
    }

    private PreviousFiles previous() {
        return new PreviousFiles(restart.node());
    }

    private String name() {
        return restart.node().name();
    }
}
