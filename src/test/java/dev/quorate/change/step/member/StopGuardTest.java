package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.RecentCheck;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(20)
class StopGuardTest {

    private final FakeHost host =
            new FakeHost("etcd2").withService("etcd", State.RUNNING).withOpenFiles("");
    private final JoiningMember member = LivingMembers.newcomer(host, "etcd2", "http://peer2:2380", 3, 5);
    private final FakeCluster members = LivingMembers.three();
    private final Clocks clocks = new Clocks();
    private final RunningCluster cluster =
            LivingMembers.living(members).with(new Polling(clocks, Duration.ofSeconds(1), Duration.ofMillis(500)));
    private final AtomicInteger counts = new AtomicInteger();

    /** A suspend moves only the time of day, and somebody may set that back while the process is stopped. */
    @ParameterizedTest
    @CsvSource({"restart, 60, 60", "restart, 0, 60", "restart, 60, 0", "restart, 0, -60", "stop, 0, 60", "remove, 0, 60"
    })
    void countsAgainAfterAPause(String step, int monotonic, int timeOfDay) {
        clocks.afterFirstCheck = () -> {
            clocks.pass(monotonic, timeOfDay);
            members.answering("http://e3", 3, 0, 100);
        };

        assertThatThrownBy(step(step)::apply).hasMessageContaining("no quorum without this member");

        assertThat(host.changes()).isEmpty();
        assertThat(members.changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "stop", "stop in an outage", "remove"})
    void stopsNoMemberIfTheLockWasLostAfterTheStepBegan(String step) {
        StepGate lock = new StepGate() {
            @Override
            public void before(Step passing) {}

            @Override
            public void confirm() {
                throw OperatorException.of(ExitCode.ERROR, "the lock was taken over");
            }
        };
        var plan = new Plan("change", "again", List.of(Stage.of(step(step))));

        assertThatThrownBy(() -> new PlanRunner(Clock.systemUTC(), 1)
                        .run(plan, PlanListener.NONE, PlanQuestions.NONE, StepGate.OPEN.then(lock)))
                .hasMessageContaining("the lock was taken over");

        assertThat(host.changes()).isEmpty();
        assertThat(members.changes()).isEmpty();
    }

    @Test
    void aRestartCountsAgainAfterAPauseInItsPreparation() {
        clocks.beforeAction = () -> {
            clocks.pass(0, 60);
            members.answering("http://e3", 3, 0, 100);
        };

        assertThatThrownBy(step("restart")::apply).hasMessageContaining("no quorum without this member");

        assertThat(host.changes()).isEmpty();
    }

    @Test
    void aCountThatWaitsForASilentMemberIsMadeOnlyOnce() throws Exception {
        members.member(4, "etcd4", "http://e4");

        new StopGuard(cluster, () -> count(30)).check().pass();

        assertThat(counts).hasValue(1);
    }

    @Test
    void aMemberThatWasAddedDuringAPauseIsCounted() throws Exception {
        RecentCheck check = new StopGuard(cluster, () -> count(0)).check();

        check.before(() -> {
            clocks.pass(0, 60);
            members.unstarted(4);
            RecentCheck.beforeSending();
        });

        assertThat(counts).hasValue(2);
    }

    @Test
    void aCheckThatIsAlwaysSlowGetsMoreTimeButNotForEver() throws Exception {
        new RecentCheck("the votes", clocks, _ -> count(10)).pass();
        assertThat(counts).hasValue(4);

        assertThatThrownBy(new RecentCheck("the votes", clocks, _ -> count(30))::pass)
                .hasMessageContaining("too old to act on");
    }

    @Test
    void whatFollowsTheCommandIsNotRefused() throws Exception {
        new RecentCheck("the votes", clocks, _ -> count(0)).before(() -> {
            RecentCheck.sent();
            clocks.pass(60, 60);
            RecentCheck.beforeSending();
        });

        assertThat(counts).hasValue(1);
    }

    @Test
    void aMemberThatIsBackIsNotBlamedForAnother() {
        host.starting(() -> {
            members.answering("http://e3", 3, 0, 100);
            return State.RUNNING;
        });

        assertThatThrownBy(step("restart")::apply)
                .hasMessage("the member has rejoined the cluster, but only 2 voting members are healthy instead of 3");
    }

    private Optional<ClusterState> count(int seconds) throws InterruptedException {
        counts.incrementAndGet();
        clocks.pass(seconds, seconds);
        return Optional.of(cluster.probe());
    }

    private Step step(String kind) {
        return switch (kind) {
            case "restart" ->
                new RestartMember(
                        member.node(),
                        List.of(() -> StepState.needed("new files")),
                        cluster,
                        ExpectedVotes.NONE,
                        RestartRules.DEFAULT);
            case "stop" -> StopMember.keepingQuorum(member.node(), cluster);
            case "remove" -> new RemoveMember(member, cluster);
            default -> StopMember.regardlessOfQuorum(member.node());
        };
    }

    private static final class Clocks implements Sleeper {

        Runnable afterFirstCheck = () -> {};
        Runnable beforeAction = () -> {};
        private int readings;
        private long nanos;
        private long millis;

        void pass(int monotonic, int timeOfDay) {
            nanos += Duration.ofSeconds(monotonic).toNanos();
            millis += Duration.ofSeconds(timeOfDay).toMillis();
        }

        @Override
        public void sleep(Duration duration) {}

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public long currentTimeMillis() {
            if (++readings == 2) {
                afterFirstCheck.run();
            } else if (readings == 3) {
                beforeAction.run();
            }
            return millis;
        }
    }
}
