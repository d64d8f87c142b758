package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.Interruption;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class VisibleOutputTest {

    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private final AtomicBoolean interrupted = new AtomicBoolean();
    private final VisibleOutput output = new VisibleOutput(shown, interrupted::get, Palette.NONE);

    @Test
    void whatATerminalWouldObeyOrNobodyWouldSeeIsShown() throws IOException {
        write("a\u001b]0;x\u0007\r\u009b\u202e\u200b\ud83d\ude00é\t\n");

        assertThat(shown.toString(StandardCharsets.UTF_8))
                .isEqualTo("a\\x1b]0;x\\x07\\x0d\\u009b\\u202e\\u200b\ud83d\ude00é\t\n");
    }

    @Test
    void charactersMayComeInPieces() throws IOException {
        for (byte one : "é漢\ud83d\ude00".getBytes(StandardCharsets.UTF_8)) {
            output.write(one);
        }
        output.write(0xe6);
        output.flush();

        assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo("é漢\ud83d\ude00\\xe6");
    }

    @Test
    void whatIsGainedAndLostIsColouredWhereThatIsWanted() throws IOException {
        VisibleOutput coloured = new VisibleOutput(shown, interrupted::get, Palette.BASIC);

        coloured.write("    + name: e1\u001b[2J", Emphasis.ofChange("    + name"));
        coloured.write("- name: e2", Emphasis.ofChange("- name"));
        coloured.write("start etcd", Emphasis.ofChange("start etcd"));
        coloured.flush();

        assertThat(shown.toString(StandardCharsets.UTF_8))
                .isEqualTo("\u001b[32m    + name: e1\\x1b[2J\u001b[0m\u001b[31m- name: e2\u001b[0mstart etcd");
    }

    @Test
    void nothingIsColouredWhereThatIsNotWanted() throws IOException {
        output.write("+ name: e1", Emphasis.BAD);
        output.flush();

        assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo("+ name: e1");
        assertThat(Palette.of(Map.of("TERM", "xterm"))).isEqualTo(Palette.BASIC);
        assertThat(Palette.of(Map.of("TERM", "xterm", "NO_COLOR", "1"))).isEqualTo(Palette.NONE);
        assertThat(Palette.of(Map.of("TERM", "dumb"))).isEqualTo(Palette.NONE);
        assertThat(Palette.of(Map.of())).isEqualTo(Palette.NONE);
    }

    @Test
    void nothingMoreIsWrittenOnceTheLineWasInterrupted() throws IOException {
        write("before");
        interrupted.set(true);

        assertThatThrownBy(() -> write("after")).matches(Interruption::isSilent);
        output.flush();
        assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo("before");
    }

    private void write(String text) throws IOException {
        output.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
