package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The built program in a locale that is not installed, as {@code ssh} passes one on. */
class MissingLocaleE2E {

    @TempDir
    private Path home;

    @Test
    void namesFilesThatAreNotAscii() throws Exception {
        BuiltProgram.Result result = new BuiltProgram(home)
                .script(
                        "cd \"$HOME\" && echo 'set compat 3.5' >ü.q && env LC_ALL=xx_YY.UTF-8 \"$QUORATE\" run ü.q",
                        Map.of("LC_ALL", "C.UTF-8"),
                        List.of());

        assertThat(result.error()).doesNotContain("Error:");
        assertThat(result.status()).isZero();
    }
}
