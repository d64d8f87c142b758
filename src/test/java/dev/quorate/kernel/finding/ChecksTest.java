package dev.quorate.kernel.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChecksTest {

    private static final Check<String> NOTED = (name, findings) -> findings.note(name + " is new", "watch it");
    private static final Check<String> SLOW =
            (name, findings) -> findings.warning(name + " is slow", "look at its disk");
    private static final Check<String> DOWN = (name, findings) -> findings.blocker(name + " is down", "start it");
    private static final Check<String> FULL = (name, findings) -> findings.blocker(name + " is full", "start it");

    private final List<String> notes = new ArrayList<>();

    @Test
    void findEverythingWorstFirst() {
        Checks<String> checks = Checks.of(NOTED, SLOW, Checks.of(DOWN, SLOW));

        assertThat(checks.findings("etcd1"))
                .extracting(Finding::message)
                .containsExactly("etcd1 is down", "etcd1 is slow", "etcd1 is new");
    }

    @Test
    void passOnWhatDoesNotBlock() {
        Checks.of(SLOW).pass("etcd1", notes::add);

        assertThat(notes).containsExactly("warning: etcd1 is slow (look at its disk)");
    }

    @Test
    void refuseWithAllThatBlocksAndEachRemedyOnce() {
        assertThatThrownBy(() -> Checks.of(DOWN, SLOW, FULL).pass("etcd1", notes::add))
                .hasMessage("etcd1 is down\n  and etcd1 is full")
                .extracting("failure.hint")
                .isEqualTo("start it");
        assertThat(notes).isEmpty();
    }
}
