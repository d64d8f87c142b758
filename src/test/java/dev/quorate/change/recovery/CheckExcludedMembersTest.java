package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.GuardTrial;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CheckExcludedMembersTest {

    private static final String A = "http://10.0.0.1:2379";
    private static final String B = "http://10.0.0.2:2379";
    private static final String C = "http://10.0.0.3:2379";

    private final FakeCluster members =
            new FakeCluster(B, C).member(1, "a", A).member(2, "b", B).member(3, "c", C);

    @Test
    void refusesToLeaveOutMembersThatStillHaveAQuorum() throws Exception {
        members.answering(B, 2, 2, 9).answering(C, 3, 2, 9);

        assertThat(step("b", "c").inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason())
                                .isEqualTo("b, c are still serving requests, but the recovery excludes their hosts"));
    }

    @Test
    void leavesOutMembersThatAreTooFewOrHaveNoLeader() throws Exception {
        members.answering(B, 2, 2, 9).answering(C, 3, 2, 9);
        assertThat(step("c").inspect()).isInstanceOf(StepState.Done.class);

        members.answering(B, 2, 0, 9).answering(C, 3, 0, 9);
        assertThat(step("b", "c").inspect()).isInstanceOf(StepState.Done.class);
    }

    @Test
    void refusesToLeaveOutAMajorityThatListensButRefusesTheHandshake() throws Exception {
        members.answering(B, 2, 2, 9)
                .answering(C, 3, 2, 9)
                .refusingLogins(new Failure("bad certificate", Hint.NONE, ExitCode.BAD_CONNECTION, Refusal.TLS_FAILED));

        assertThat(step("b", "c").inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("accept connections", "bad certificate");
    }

    @Test
    void refusesIfItCannotAskMembersThatWouldHaveAQuorum() throws Exception {
        RunningCluster standard = step().others();
        RunningCluster unreadable = new RunningCluster(
                "test",
                _ -> {
                    throw OperatorException.of(ExitCode.IO, "cannot read ca.crt");
                },
                standard.settings(),
                standard.polling());

        assertThat(new CheckExcludedMembers(unreadable, Set.of("b", "c"), 2).inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason()).contains("b, c", "ca.crt"));
        assertThat(new CheckExcludedMembers(unreadable, Set.of("b"), 2).inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @Test
    void asksMembersAgainThatWereSilentInThePreview() {
        var trial = new GuardTrial();
        var silent = new FakeCluster(B, C);
        members.answering(B, 2, 2, 9).answering(C, 3, 2, 9);
        RunningCluster standard = step().others();
        long silence = ReadScope.now();
        var remembering = new RunningCluster(
                "test",
                _ -> ReadScope.current().orElseThrow().acceptsSilence(silence) ? silent : members,
                standard.settings(),
                standard.polling());

        StepState found = trial.after(
                CheckExcludedMembers.class, () -> new CheckExcludedMembers(remembering, Set.of("b", "c"), 2), () -> {});

        assertThat(found).isInstanceOf(StepState.Blocked.class);
    }

    private CheckExcludedMembers step(String... names) {
        EtcdSettings settings = new EtcdSettings(
                List.of(new Endpoint(B), new Endpoint(C)),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Polling polling = new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofSeconds(1));
        return new CheckExcludedMembers(new RunningCluster("test", _ -> members, settings, polling), Set.of(names), 2);
    }
}
