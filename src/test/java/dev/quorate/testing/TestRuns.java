package dev.quorate.testing;

import dev.quorate.base.failure.Interruption;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.runner.RunRequest;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import java.util.ArrayList;
import java.util.List;

/** Runs operations for tests that watch or interrupt their steps: with the locks, the checks and the shared record, but without an operator. */
public final class TestRuns {

    private TestRuns() {}

    public static PlanReport change(
            OperationRunner runner, KnownCluster cluster, ClusterOperation operation, PlanListener listener) {
        List<PlanReport> reports = new ArrayList<>();
        // As a command, so that it begins again if the copy had to be updated.
        CommandSpec command = CommandSpec.named("change", "Runs an operation")
                .runs(line -> reports.add(
                        runner.run(RunRequest.of(line, cluster, operation).reportingTo(listener))));
        var invocation = new FakeInvocation(Lines.bind(List.of(command), List.of("change")), OutputFormat.SIMPLE);
        try {
            command.handler().run(invocation);
            return reports.getFirst();
        } catch (RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
