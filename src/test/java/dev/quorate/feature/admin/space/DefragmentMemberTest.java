package dev.quorate.feature.admin.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DefragmentMemberTest {

    private static final String A = "http://10.0.0.1:2379";
    private static final String B = "http://10.0.0.2:2379";
    private static final String C = "http://10.0.0.3:2379";
    private static final DefragPolicy POLICY =
            new DefragPolicy(DefragRule.DEFAULT, Map.of(), FreeDisk.UNKNOWN, false, false);

    @Test
    void theLeaderHandsOverAndComesLast() throws Exception {
        FakeCluster cluster =
                three().answering(A, 1, 1, 9).answering(B, 2, 1, 9).answering(C, 3, 1, 9);

        assertThat(step("a", cluster, POLICY).turn())
                .isGreaterThan(step("b", cluster, POLICY).turn());
        assertThat(step("a", cluster, POLICY).inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.changes())
                                .extracting(Change::text)
                                .first()
                                .asString()
                                .startsWith("first transfer the leadership to "));
    }

    @Test
    void refusesWhereTheQuorumWouldBeLost() throws Exception {
        FakeCluster cluster = three().answering(A, 1, 1, 9).answering(B, 2, 1, 9);
        DefragPolicy outage = new DefragPolicy(DefragRule.DEFAULT, Map.of(), FreeDisk.UNKNOWN, false, true);

        assertBlocked(
                step("b", cluster, POLICY),
                "no quorum without this member: 1 of 3 voting members would be healthy, and 2 are required");
        assertThat(step("b", cluster, outage).inspect()).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void countsTheVotesAgainAfterASuspend() {
        FakeCluster cluster =
                three().answering(A, 1, 1, 9).answering(B, 2, 1, 9).answering(C, 3, 1, 9);
        Sleeper suspended = new Sleeper() {
            private int readings;

            @Override
            public void sleep(Duration duration) {}

            // The first check reads the clock twice.
            @Override
            public long currentTimeMillis() {
                if (++readings <= 2) {
                    return 0;
                }
                cluster.answering(C, 3, 0, 9);
                return 60_000;
            }
        };

        assertThatThrownBy(step("b", cluster, POLICY, suspended)::apply)
                .hasMessageContaining("no quorum without this member");
    }

    @Test
    void refusesReleasesThatCorruptDataByIt() throws Exception {
        FakeCluster cluster = three().running("3.5.4")
                .answering(A, 1, 1, 9)
                .answering(B, 2, 1, 9)
                .answering(C, 3, 1, 9);
        DefragPolicy forced = new DefragPolicy(DefragRule.DEFAULT, Map.of(), FreeDisk.UNKNOWN, true, false);

        assertBlocked(step("b", cluster, POLICY), "defragmentation can corrupt data in etcd 3.5.4");
        assertThat(step("b", cluster, forced).inspect()).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void warnsOfReleasesThatSeldomDo() throws Exception {
        FakeCluster cluster = three().running("3.5.16")
                .answering(A, 1, 1, 9)
                .answering(B, 2, 1, 9)
                .answering(C, 3, 1, 9);

        assertThat(step("b", cluster, POLICY).inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.changes())
                                .extracting(Change::text)
                                .singleElement()
                                .asString()
                                .contains("warning: critical: a snapshot applied during defrag corrupts the database"));
    }

    @Test
    void refusesWithoutRoomForTheNewFile() throws Exception {
        FakeCluster cluster =
                three().answering(A, 1, 1, 9).answering(B, 2, 1, 9).answering(C, 3, 1, 9);
        DefragPolicy full = new DefragPolicy(DefragRule.DEFAULT, Map.of(), _ -> Optional.of(16_000L), false, false);

        assertBlocked(
                step("b", cluster, full),
                "the new database file needs 16 kB in addition to the old file, but the disk has only 16 kB free");
    }

    @Test
    void leavesAMemberAloneThatIsNotWorthIt() throws Exception {
        FakeCluster cluster =
                three().answering(A, 1, 1, 9).answering(B, 2, 1, 9).answering(C, 3, 1, 9);
        DefragPolicy strict =
                new DefragPolicy(DefragRule.parse("fragmented > 40%"), Map.of(), FreeDisk.UNKNOWN, false, false);

        assertThat(step("b", cluster, strict).inspect())
                .isEqualTo(StepState.done("20 kB, of which 4.1 kB or 20% is free"));
    }

    private static void assertBlocked(DefragmentMember step, String reason) throws Exception {
        assertThat(step.inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason()).contains(reason));
    }

    private static FakeCluster three() {
        return new FakeCluster(A, B, C).member(1, "a", A).member(2, "b", B).member(3, "c", C);
    }

    private static DefragmentMember step(String member, FakeCluster cluster, DefragPolicy policy) {
        return step(member, cluster, policy, _ -> {});
    }

    private static DefragmentMember step(String member, FakeCluster cluster, DefragPolicy policy, Sleeper clocks) {
        EtcdSettings settings = new EtcdSettings(
                List.of(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Polling polling = new Polling(clocks, Duration.ofSeconds(1), Duration.ofSeconds(1));
        return new DefragmentMember(
                member, new RunningCluster("test", _ -> cluster, settings, polling), policy, () -> true);
    }
}
