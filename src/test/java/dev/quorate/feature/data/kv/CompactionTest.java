package dev.quorate.feature.data.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Values;
import dev.quorate.testing.Lines;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompactionTest {

    private static final CommandSpec COMMAND = CommandSpec.named("compaction", "Compacts")
            .arguments(Compaction.REVISION)
            .flags(Compaction.KEEP, Compaction.OLDER, Compaction.PHYSICAL)
            .runs(invocation -> {});

    @ParameterizedTest
    @CsvSource({
        "compaction 5 --keep 5, only one of <revision>, --keep and --older can be specified",
        "compaction --older 1h --keep 5, only one of <revision>, --keep and --older can be specified",
        "compaction --keep 0, the newest revision cannot be compacted",
        "compaction --older 0, must be greater than 0",
        "compaction --physical, 'compaction requires <revision> (the oldest revision to keep)," + " --keep or --older'",
    })
    void wantsOneWayToSayHowFar(String line, String problem) {
        assertThatThrownBy(() -> Compaction.requireExtent(bind(line))).hasMessageContaining(problem);
    }

    @Test
    void isDestructiveHoweverFarIsSaid() {
        assertThat(Compaction.effect(bind("compaction --keep 5"))).isEqualTo(Effect.DESTROYS);
        assertThat(Compaction.effect(bind("compaction --older 1h"))).isEqualTo(Effect.DESTROYS);
        assertThat(Compaction.effect(bind("compaction"))).isEqualTo(Effect.READS);
    }

    private static Values bind(String line) {
        return Lines.bind(List.of(COMMAND), List.of(line.split(" ")));
    }
}
