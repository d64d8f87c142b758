package dev.quorate.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BundledFetchTest {

    @Test
    void givesAReasonOnceThoughItsNumbersDiffer() {
        List<String> complaints = List.of(
                "curl: (28) Timeout after 5001 ms",
                "sid has 3.5.31, no longer 3.5.30; curl: (28) Timeout after 5002 ms");

        assertThat(BundledFetch.eachOnce(complaints))
                .isEqualTo("curl: (28) Timeout after 5001 ms; sid has 3.5.31, no longer 3.5.30");
    }
}
