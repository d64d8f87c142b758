package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.testing.Waits;
import java.net.NoRouteToHostException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SilentHostTest {

    private static final Pending.Work<String> OFF = () -> {
        throw new OperatorException(Failure.of(ExitCode.BAD_CONNECTION, "no route"), new NoRouteToHostException());
    };
    private static final Pending.Work<String> ON = () -> "connected";

    private final SilentHost host = new SilentHost();

    @Test
    void isTriedAgainOnlyByAGuard() throws Exception {
        try (ReadScope scope = ReadScope.open()) {
            assertThatThrownBy(() -> host.connect(scope, OFF, OFF)).hasMessageContaining("no route");
            try (ReadScope guard = ReadScope.afresh("guard")) {
                assertThat(host.connect(guard, ON, OFF)).isEqualTo("connected");
            }
            assertThatThrownBy(() -> host.connect(scope, OFF, OFF)).hasMessageContaining("no route");
            ReadScope.forget();
            assertThatThrownBy(() -> host.connect(scope, ON, OFF)).hasMessageContaining("no route");
        }
    }

    @Test
    void isFoundInTheBackgroundWhenItComesBack() {
        try (ReadScope scope = ReadScope.open()) {
            assertThatThrownBy(() -> host.connect(scope, OFF, OFF)).hasMessageContaining("no route");
            assertThatThrownBy(() -> host.connect(scope, ON, ON)).hasMessageContaining("no route");

            Waits.await("the host")
                    .atMost(Duration.ofSeconds(20))
                    .ignoreExceptions()
                    .until(() -> host.connect(scope, ON, ON), "connected"::equals);
        }
    }
}
