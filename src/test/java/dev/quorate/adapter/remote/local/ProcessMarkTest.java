package dev.quorate.adapter.remote.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessMarkTest {

    @Test
    void aZombieExistsUntilItsLastThreadHasExited() {
        ProcessMark mark = new ProcessMark(4711, 900, "boot");

        assertThat(mark.state(zombie(3))).contains('Z');
        assertThat(mark.state(zombie(1))).isEmpty();
    }

    private static List<String> zombie(int threads) {
        return List.of("Z 1 4711 4711 0 -1 4227084 90 0 0 0 5 2 0 0 20 0 %d 0 900 0 0"
                .formatted(threads)
                .split(" "));
    }
}
