package dev.quorate.feature.rescue.disasters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.feature.rescue.disasters.Fault.Kind;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StatedCausesTest {

    private final StatedCauses causes = new StatedCauses(
            kind -> kind == Kind.FULL_DISK ? Set.of("etcd2") : Set.of(), () -> false, Optional.empty());

    @Test
    void anInjectedFaultIsCountedAsNamed() throws IOException {
        causes.judge(report("disk-full", "etcd2", "fact"), false);

        assertThat(causes.named()).containsExactly(Kind.FULL_DISK);
    }

    @Test
    void aFactAboutAnotherMemberOrAnotherFaultBreaksTheRule() {
        assertThatThrownBy(() -> causes.judge(report("disk-full", "etcd1", "fact"), true))
                .hasMessageStartingWith("rule 6: disk-full is stated as a fact");
        assertThatThrownBy(() -> causes.judge(report("clock-wrong", "etcd2", "fact"), true))
                .hasMessageStartingWith("rule 6: clock-wrong is stated as a fact");
    }

    @Test
    void aGuessNeitherBreaksTheRuleNorCountsAsNamed() throws IOException {
        causes.judge(report("clock-wrong", "etcd2", "guess"), false);
        causes.judge(report("disk-full", "etcd2", "guess"), false);

        assertThat(causes.named()).isEmpty();
    }

    private static Report report(String kind, String member, String certainty) throws IOException {
        return Report.of("{\"causes\": [{\"kind\": \"%s\", \"member\": \"%s\", \"certainty\": \"%s\"}]}"
                .formatted(kind, member, certainty));
    }
}
