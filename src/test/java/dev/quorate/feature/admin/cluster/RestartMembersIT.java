package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.StartedCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.etcd.SteadyWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rolling restarts of a real cluster of three. */
@Timeout(120)
class RestartMembersIT {

    private static final Set<String> ALL = Set.of("etcd1", "etcd2", "etcd3");
    private static final RestartRules SOAKING = new RestartRules(false, Duration.ofMillis(400));

    @TempDir
    static Path directory;

    @StartedCluster
    private static LocalCluster cluster;

    @Test
    void restartsTheLeaderLastAndLosesNoAcknowledgedWrite() throws Exception {
        Map<String, Long> before = processes();
        String leader = leader();
        List<String> order = new ArrayList<>();

        try (SteadyWriter writer = SteadyWriter.impatient(cluster.settings(), "rolling-")) {
            restart(SOAKING, new Restarts(order, () -> {}));
            assertThat(cluster.missing(writer.end())).isEmpty();
            TimeBounds.measure(
                    "longest pause of writes during a rolling restart", writer.longestGap(), Duration.ofSeconds(5));
        }
        assertThat(order).hasSize(3).last().isEqualTo(leader);
        assertThat(processes())
                .allSatisfy((name, process) -> assertThat(process).isNotEqualTo(before.get(name)));
        assertThat(cluster.host("etcd1").root().resolve("run/quorate-etcd/restart"))
                .doesNotExist();
    }

    @Test
    void goesOnWhereAnInterruptedRestartStopped() throws Exception {
        Map<String, Long> before = processes();
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();

        assertThatThrownBy(() -> restart(RestartRules.DEFAULT, new Restarts(first, () -> {
                    throw new ConsoleKilled();
                })))
                .isInstanceOf(ConsoleKilled.class);
        restart(RestartRules.DEFAULT, new Restarts(second, () -> {}));

        assertThat(first).hasSize(1);
        assertThat(second).hasSize(2).doesNotContainAnyElementsOf(first);
        assertThat(processes())
                .allSatisfy((name, process) -> assertThat(process).isNotEqualTo(before.get(name)));
    }

    @Test
    void aQuorumThatIsLostMeanwhileStopsItBeforeTheNextMember() throws Exception {
        List<String> order = new ArrayList<>();
        Restarts killing = new Restarts(order, () -> kill(order.getFirst()));

        assertThatThrownBy(() -> restart(RestartRules.DEFAULT, killing))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("only while the other members have a quorum");

        assertThat(order).hasSize(1);
        restart(RestartRules.DEFAULT, PlanListener.NONE);
        assertThat(cluster.host("etcd1").root().resolve("run/quorate-etcd/restart"))
                .doesNotExist();
    }

    private static void kill(String member) {
        try {
            cluster.host(member).services().kill(unit());
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void restart(RestartRules rules, PlanListener listener) {
        KnownCluster known = cluster.known();
        TestRuns.change(cluster.operations(), known, new RestartMembers(ALL, rules), listener)
                .requireClear();
    }

    private static String leader() throws InterruptedException {
        return cluster.state().leader().orElseThrow().name();
    }

    private static Map<String, Long> processes() throws InterruptedException {
        Map<String, Long> processes = new LinkedHashMap<>();
        for (NodeSpec member : cluster.known().spec().members()) {
            processes.put(
                    member.name(),
                    cluster.host(member.name())
                            .services()
                            .status(unit())
                            .process()
                            .orElseThrow()
                            .pid());
        }
        return processes;
    }

    private static String unit() {
        return cluster.known().spec().service().unit();
    }

    /**
     * Notes who is restarted.
     *
     * @param afterFirst what happens once the first of them serves again
     */
    private record Restarts(List<String> members, Runnable afterFirst) implements PlanListener {

        @Override
        public void stepApplying(Step step) {
            if (step.title().equals(RestartMember.TITLE)) {
                members.add(step.target());
            }
        }

        @Override
        public void stepFinished(StepOutcome outcome) {
            if (outcome.step().title().equals(RestartMember.TITLE) && members.size() == 1) {
                afterFirst.run();
            }
        }
    }

    private static final class ConsoleKilled extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }
}
