package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestPortsTest {

    private final List<Integer> ports =
            Stream.generate(() -> TestPorts.next("127.0.0.1")).limit(160).toList();

    @Test
    void givesNoPortTwiceAndNoneOfASandbox() {
        assertThat(ports).doesNotHaveDuplicates().noneMatch(port -> port % 100 == 79 || port % 100 == 80);
    }

    @Test
    void nobodyElseCanReserveTheBlockOfAPortThatWasGiven() {
        assertThat(ports)
                .allMatch(
                        port -> TestPorts.listen("127.0.0.1", port / 100 * 100).isEmpty());
    }
}
