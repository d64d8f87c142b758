package dev.quorate.base.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ToleratedTest {

    @Test
    void aThreadReportsOneLineForAsLongAsItsCommandRuns() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        Runnable failing = () -> Tolerated.failure("read the journal", new IOException("bad\n\u001bsector"));
        Thread late;

        try (var _ = new Tolerated(lines::add)) {
            Thread.ofPlatform().start(failing).join();
            late = Thread.ofPlatform().unstarted(failing);
        }
        late.start();
        late.join();

        assertThat(lines).containsExactly("debug: could not read the journal: java.io.IOException: bad sector");
    }
}
