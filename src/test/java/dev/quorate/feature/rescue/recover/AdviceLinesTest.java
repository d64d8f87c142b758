package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdviceLinesTest {

    @Test
    void theAdoptionIsShownOnce() {
        var target = new AdviceTarget("", "", Optional.of(" etcd --hosts 10.0.0.1"), false, List.of());
        RepairOptions advice = RepairOptions.of(target.advise(Action.REPLACE_MEMBER, List.of("etcd3")))
                .or(target.advise(Action.REBUILD_MEMBER, List.of("etcd3")));

        assertThat(AdviceLines.of(advice))
                .filteredOn(line -> !line.startsWith(" "))
                .containsExactly(
                        "do: cluster adopt etcd --hosts 10.0.0.1", "or: (after the adoption) recover member etcd3");
    }

    @Test
    void foldsAManualFallbackOnlyOnATerminal() {
        AdviceTarget target = AdviceTarget.of("");
        RepairOptions advice = RepairOptions.of(target.advise(Action.DIAGNOSE_OVER_SSH, List.of(), " --hosts a"))
                .or(
                        target.advise(Action.CLEAR_DATA, List.of("a")).onlyIf(Precondition.Kind.RESTORE_WANTED),
                        target.advise(Action.RESTORE_MEMBER, List.of("a"), "etcdutl snapshot restore"));

        assertThat(String.join("\n", AdviceLines.report(advice).lines(false)))
                .contains("a procedure of 2 manual steps")
                .doesNotContain("etcdutl");
        assertThat(String.join("\n", AdviceLines.of(advice))).contains("$ etcdutl snapshot restore");
    }
}
