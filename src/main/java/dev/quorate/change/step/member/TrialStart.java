package dev.quorate.change.step.member;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.TrialProgram;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Lets etcd itself judge new settings or a new binary, on one host, before any member gets them. No release has a mode that only
 * checks, and some errors arise only while the server is built.
 *
 * <p>A trial lacks what the unit provides, such as credentials and limits. So a failure counts only if the settings that the member
 * has had so far do start in the same way.
 */
public final class TrialStart extends InformedStep<Optional<TrialStart.Candidate>> {

    private static final String TITLE = "trial start";

    private final String cluster;
    private final Choice choice;
    private Optional<StepState> result = Optional.empty();

    /**
     * A member that is about to change.
     *
     * @param certificates the files that its host does not have yet
     */
    public record Candidate(NodeLayout layout, TrialProgram program, List<NodeFile> certificates) {}

    /** Finds the member whose host is used; none if there is nothing to try. */
    @FunctionalInterface
    public interface Choice {
        Optional<Candidate> find() throws InterruptedException;
    }

    public TrialStart(String cluster, Choice choice) {
        this.cluster = cluster;
        this.choice = choice;
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, cluster);
    }

    /** It leaves nothing behind. */
    @Override
    public boolean changes() {
        return false;
    }

    @Override
    protected Optional<Candidate> find() throws InterruptedException {
        return result.isPresent() ? Optional.empty() : choice.find();
    }

    @Override
    protected StepState judge(Optional<Candidate> found) {
        if (found.isEmpty()) {
            return result.orElseGet(StepState::done);
        }
        if (found.get().program() instanceof TrialProgram.Unavailable(String reason)) {
            return notTried(reason);
        }
        Node node = found.get().layout().node();
        return StepState.needed(
                "they have not been tried yet",
                List.of("start etcd %s on %s with scratch data and private sockets, and stop here if it fails"
                        .formatted(node.version(), node.host().name())));
    }

    private static StepState notTried(String reason) {
        return StepState.done("not tried", List.of("the new settings were not tried, because " + reason));
    }

    @Override
    protected void change(Optional<Candidate> found) throws InterruptedException {
        Candidate candidate = found.orElseThrow();
        result = Optional.of(
                switch (candidate.program()) {
                    case TrialProgram.OnHost(Path path) -> start(candidate, path);
                    case TrialProgram.Copied copied -> startCopy(candidate, copied);
                    case TrialProgram.Unavailable(String reason) -> notTried(reason);
                });
    }

    private static StepState startCopy(Candidate candidate, TrialProgram.Copied copy) throws InterruptedException {
        boolean passed = false;
        try {
            if (copy.installation().inspect() instanceof StepState.Needed) {
                copy.installation().apply();
            }
            if (copy.installation().inspect() instanceof StepState.Blocked blocked) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the new binary was copied to %s for a trial start, but %s"
                                .formatted(candidate.layout().host().name(), blocked.reason()),
                        blocked.hint());
            }
            StepState state = start(candidate, copy.path());
            passed = true;
            return state;
        } finally {
            if (!passed) {
                candidate.layout().host().files().delete(copy.path());
            }
        }
    }

    private static StepState start(Candidate candidate, Path program) throws InterruptedException {
        Node node = candidate.layout().node();
        String host = node.host().name();
        return switch (new TrialRun(node, program, candidate.certificates()).run()) {
            case TrialRun.Result.Started() -> StepState.done("etcd started on " + host);
            case TrialRun.Result.Unknown(String reason) ->
                notTried("the trial on %s had no result: %s".formatted(host, reason));
            case TrialRun.Result.Exited(String reason) -> {
                if (formerSettingsFail(candidate.layout())) {
                    yield notTried("a trial on %s fails with the current settings too. With the new ones, etcd said: %s"
                            .formatted(host, reason));
                }
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "etcd %s exited in a trial start on %s: %s".formatted(node.version(), host, reason),
                        "correct the cluster file");
            }
        };
    }

    private static boolean formerSettingsFail(NodeLayout layout) throws InterruptedException {
        Optional<Node> former = layout.former();
        return former.isPresent()
                && new TrialRun(former.get(), former.get().program().etcd(), List.of()).run()
                        instanceof TrialRun.Result.Exited;
    }
}
