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

class FailedRepairTest {

    @Test
    void takesNoRemedyFromTheWordsOfAnEntryWithoutKinds() {
        assertThat(remedy(List.of(AuditNote.HINT.of("fix it, then run the command again"))))
                .isEmpty();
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
        return new FailedRepair(entry, FailedRepair.Outcome.FAILED, List.of(), false, false).remedy();
    }
}
