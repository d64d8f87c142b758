package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClusterHistory;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.finding.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterAdviceTest {

    @Test
    void doesNotCallAClusterHealthyNextToAFullDisk() {
        Assessment assessment =
                new BrokenCluster().serving().serving().servingOnFullDisk().assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.SERVES_ON_FULL_DISK);
        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .withFullDisk()
                        .diagnosis()
                        .advice()
                        .getFirst()
                        .effect())
                .startsWith("free some disk space on the host of etcd3");
    }

    @Test
    void ratesAWrongClockAsDoctorDoes() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .servingAhead(Duration.ofHours(1))
                .stopped(2, 9)
                .diagnosis();

        assertThat(found.severity()).isEqualTo(Severity.BLOCKER);
        assertThat(found.next())
                .isEqualTo("correct the clock of etcd2, for example with NTP, then cluster up prod --start-only");
    }

    @Test
    void replacesNoMemberThatOnlyCannotBeSeen() {
        Assessment assessment =
                new BrokenCluster().serving().off().off().deciding().assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.PARTLY_HIDDEN);
        assertThat(assessment.diagnosis().advice()).extracting(Advice::command).containsExactly("");
    }

    @Test
    void makesANewClusterOnlyIfTooFewMembersKeptTheirAddresses() {
        assertThat(adviceAfterMoving("etcd1", "etcd3")).isEqualTo("recover force-new-cluster prod --from etcd2");
        assertThat(adviceAfterMoving("etcd1")).isEqualTo("cluster up prod --start-only");
    }

    @Test
    void keepsTheRescuedClusterWhenTheOldMajorityComesBack() {
        var leftOut = new ClusterHistory(Instant.MIN, Set.of("etcd2", "etcd3"), Set.of(), Optional.empty());

        for (BrokenCluster split :
                List.of(afterRescue(1_000_000_100), afterRescue(2000).recorded(leftOut))) {
            assertThat(split.diagnosis().advice())
                    .extracting(Advice::command)
                    .containsExactly("recover member etcd2 prod", "recover member etcd3 prod");
            assertThat(split.diagnosis().reasons().getLast())
                    .endsWith("snapshot save stray-c1.db --endpoints etcd2:2379 --context prod");
        }
    }

    private static BrokenCluster afterRescue(long revision) {
        return new BrokenCluster()
                .serving()
                .rescued("etcd1", revision)
                .answering(0xc1, "etcd2", 2236)
                .answering(0xc1, "etcd3", 2236);
    }

    private static String adviceAfterMoving(String... members) {
        return new BrokenCluster()
                .stopped(2, 8)
                .stopped(2, 9)
                .stopped(2, 8)
                .recorded(new ClusterHistory(Instant.MIN, Set.of(), Set.of(members), Optional.empty()))
                .diagnosis()
                .advice()
                .getFirst()
                .command();
    }
}
