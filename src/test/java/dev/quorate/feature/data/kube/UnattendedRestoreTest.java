package dev.quorate.feature.data.kube;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.testing.FakeInvocation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnattendedRestoreTest {

    @Test
    void yesIsNoProofThatTheControllersWereRestarted() {
        var writer = new ObjectWriter(
                new FakeInvocation(null, OutputFormat.SIMPLE).assumingYes(),
                null,
                null,
                new CollectorReset.ByOperator("its Lease is missing"),
                Optional.empty());
        var write = new RestoredObjects.Entry(null, Optional.empty(), RestoredObjects.Action.CREATE);

        assertThatThrownBy(() -> writer.announce(List.of(write)))
                .hasMessageContainingAll("nothing was restored", "its Lease is missing");
    }
}
