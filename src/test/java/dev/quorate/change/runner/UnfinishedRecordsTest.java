package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.OperationRules;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.records.UnfinishedOperations;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Records of one operation are matched by what they are, and not by their wording. */
class UnfinishedRecordsTest {

    @Test
    void theHostsKnowASwitchToTlsAsAChangeOfSettings() {
        UnfinishedOperation paused =
                UnfinishedOperation.of(Kind.SETTINGS, "other words", "prod").inPhase("", true);

        assertThat(UnfinishedSurvey.merged(List.of(UnfinishedOperations.tlsSwitch("prod")), paused))
                .extracting(UnfinishedOperation::kind)
                .containsExactly(Kind.TLS_SWITCH);
    }

    @Test
    void aPausedRotationIsNotAheadOfTheClusterFile() {
        UnfinishedOperation paused = UnfinishedOperations.rotation("prod").inPhase("it has reached step 1 of 3", true);
        String back = OperationJournal.text(List.of(UnfinishedOperations.returnToOldAuthority("prod")));

        assertThat(OperationRules.of(OperationKind.UP, paused)).isEqualTo(OperationRules.Verdict.WAITS);
        assertThat(OperationRules.of(
                        OperationKind.UP, OperationJournal.parse(back.strip()).orElseThrow()))
                .isEqualTo(OperationRules.Verdict.ONLY_STARTS_MEMBERS);
    }

    @Test
    void aRunWithOtherArgumentsReplacesTheRecordOfTheSameCommand() {
        UnfinishedOperation first = UnfinishedOperation.of(Kind.REPLACEMENT, "member replace etcd3", "prod");
        UnfinishedOperation elsewhere = first.continuedBy("member replace etcd3 prod --host 10.0.0.9");

        assertThat(OperationRecorder.continuing(first.completedOn("etcd1"), first))
                .isEqualTo(first.completedOn("etcd1"));
        assertThat(OperationRecorder.continuing(first.completedOn("etcd1"), elsewhere))
                .isEqualTo(elsewhere);
    }
}
