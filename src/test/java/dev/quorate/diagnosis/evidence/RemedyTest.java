package dev.quorate.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.Hint;
import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.audit.AuditNote;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemedyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            run 'cluster up' again to continue                                    |
            run 'recover prod' and follow its advice                              |
            to see the data of each member, run: recover prod                     |
            mount it; then run 'cluster up' again to continue                     | mount it
            correct the file, then run the command again                          | correct the file
            run the same command again, or run 'recover abort prod' to go back    | run 'recover abort prod' to go back
            run 'cluster adopt' again with --force                                | run 'cluster adopt' again with --force
            run recover; to use the other cluster, specify its endpoints          | to use the other cluster, specify its endpoints
            """)
    void keepsOnlyWhatRepairsSomethingInAnEntryOfAnEarlierRelease(String hint, String remedy) {
        assertThat(remedy(List.of("hint: " + hint))).isEqualTo(Optional.ofNullable(remedy));
    }

    @Test
    void readsTheKindsOfANewEntryAndNotItsWords() {
        Hint again = Hint.repeat("have another go");

        assertThat(remedy(AuditNote.about(again))).isEmpty();
        assertThat(remedy(AuditNote.about(Hint.fix("run 'cluster up' again").plus(", then ", again))))
                .contains("run 'cluster up' again");
        assertThat(AuditNote.about(again)).containsExactly("hint: have another go", "steps: REPEAT");
    }

    private static Optional<String> remedy(List<String> notes) {
        var event = AuditEvent.of(AuditEvent.Kind.CHANGE, "cluster restart", notes);
        var entry = new AuditEntry(Instant.EPOCH, "ann", "prod", event, 1, Duration.ZERO);
        return new FailedRepair(entry, FailedRepair.Outcome.FAILED, List.of()).remedy();
    }
}
