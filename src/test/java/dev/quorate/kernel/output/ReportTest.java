package dev.quorate.kernel.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {

    private final Report report = Report.of("prod is down.")
            .gap()
            .detail("checked: alarms")
            .gap()
            .rows("Loses", List.of("writes that reached only etcd2", "leases"))
            .row("Clients", "")
            .row("Cluster", "prod")
            .next("recover");

    @Test
    void terminalGetsTheEssentialPartsWithRowsWrappedBelowTheirText() {
        assertThat(on(Surface.terminal(32))).isEqualTo("""
                prod is down.

                  Loses    writes that reached
                           only etcd2
                           leases
                  Cluster  prod
                Next: recover
                """);
    }

    @Test
    void fullAndPipesGetTheDetails() {
        assertThat(on(Surface.terminal(80).inFull()))
                .contains("\n\nchecked: alarms\n\n")
                .isEqualTo(on(Surface.PIPE));
    }

    private String on(Surface surface) {
        var out = new ByteArrayOutputStream();
        new ViewWriter(out, surface).write(ReportView.of(report), OutputFormat.AUTO);
        return out.toString(UTF_8);
    }
}
