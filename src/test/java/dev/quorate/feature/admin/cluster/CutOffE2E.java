package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ssh.SshLimits;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A host loses its network at step boundaries of {@code cluster up}, of bare hosts and of members that are to run another
 * etcd; running it again goes on where it was.
 */
@Tag("hosts")
class CutOffE2E {

    private static final int MAX_RUNS = 60;
    private static final Set<String> STEPS = Set.of(
            "install binaries",
            "create user",
            "prepare directories",
            "distribute certificates",
            "write node configuration",
            "write unit",
            "start member");

    /** A host that is gone is given up soon. A run that fails by this on a busy machine is only one more to go on from. */
    private static final SshLimits IMPATIENT = new SshLimits(Duration.ofSeconds(3), Duration.ofSeconds(1));

    @TempDir
    private Path home;

    private final TestHosts hosts = TestHosts.fresh(3);

    @Test
    void convergesAfterACutBeforeTheMembersStart() {
        assertThat(cutUntilDone(EtcdBinaries.V3_5, "write unit"::equals)).containsExactly("write unit");
        assertSettled(EtcdBinaries.V3_5);
    }

    @Test
    @Tag("long")
    void convergesAfterACutAtEveryStep() {
        assertThat(cutUntilDone(EtcdBinaries.V3_5_OLD, _ -> true)).containsAll(STEPS);
        assertSettled(EtcdBinaries.V3_5_OLD);

        assertThat(cutUntilDone(EtcdBinaries.V3_5, _ -> true)).contains("restart member");
        assertSettled(EtcdBinaries.V3_5);
    }

    private void assertSettled(String version) {
        assertThat(up(version, PlanListener.NONE, SshLimits.DEFAULT).changes()).isZero();
    }

    /** After which steps a host was cut off before a run came to its end. */
    private Set<String> cutUntilDone(String version, Predicate<String> steps) {
        Set<String> cutAfter = new TreeSet<>();
        int runs = 0;
        while (!runsThrough(version, new Cutting(steps), cutAfter)) {
            runs++;
            assertThat(runs).as("runs that were cut off").isLessThan(MAX_RUNS);
        }
        return cutAfter;
    }

    /** Cuts the first host that has changed something in one of the chosen steps off as soon as it has. */
    private boolean runsThrough(String version, Cutting cutting, Set<String> cutAfter) {
        try {
            up(version, cutting, IMPATIENT);
            cutting.step.ifPresent(cutAfter::add);
            return cutting.host.isEmpty();
        } catch (OperatorException e) {
            cutting.step.ifPresent(cutAfter::add);
            return false;
        } finally {
            cutting.host.ifPresent(hosts::repair);
        }
    }

    private final class Cutting implements PlanListener {
        private final Predicate<String> steps;

        private Optional<String> host = Optional.empty();
        private Optional<String> step = Optional.empty();

        Cutting(Predicate<String> steps) {
            this.steps = steps;
        }

        @Override
        public void stepFinished(StepOutcome outcome) {
            String target = outcome.step().target();
            if (outcome.changed()
                    && host.isEmpty()
                    && steps.test(outcome.step().title())
                    && hosts.names().contains(target)) {
                hosts.cut(target);
                host = Optional.of(target);
                step = Optional.of(outcome.step().title());
            }
        }
    }

    private PlanReport up(String version, PlanListener listener, SshLimits limits) {
        ClusterSpec spec = TestClusters.spec("cut", hosts);
        ClusterSpec wanted = spec.withEtcd(spec.etcd()
                .withSource(new EtcdSpec.Source.File(EtcdBinaries.etcd(version).getParent()))
                .withVersion(EtcdVersion.parse(version).orElseThrow()));
        return TestRuns.change(
                TestClusters.build(home, SshQuestions.nobody(), limits),
                TestClusters.known(home, wanted),
                new ClusterUp(PlanOptions.NONE),
                listener);
    }
}
