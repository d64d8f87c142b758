package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command that reads a file, given a device that never ends. */
class EndlessFileTest {

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run /dev/zero",
                "get k --endpoints https://127.0.0.1:1 --cacert /dev/zero",
                "get k --endpoints https://127.0.0.1:1 --cert /dev/zero --key /dev/zero",
                "get k --endpoints 127.0.0.1:1 --user root --password-file /dev/zero",
                "snapshot status /dev/zero",
                "cluster lint --file /dev/zero",
                "cluster import /dev/zero zeros",
                "pki show /dev/zero",
                "pki verify /dev/zero",
                "pki lint --directory PKI --config /dev/zero",
                "pki import --directory PKI /dev/zero",
                "pki issue --directory PKI --from /dev/zero",
                "host copy-key --hosts 127.0.0.1:1 --public-key /dev/zero",
            })
    void endsWithOneError(String line) {
        Result result = new Program(home).run(line.replace("PKI", home + "/pki").split(" "));

        assertThat(result.status()).isNotZero();
        assertThat(result.error()).first().asString().startsWith("Error: ").contains("/dev/zero");
        assertThat(result.error()).noneMatch(text -> text.contains("out of memory"));
    }
}
