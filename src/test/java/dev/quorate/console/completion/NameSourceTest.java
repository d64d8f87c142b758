package dev.quorate.console.completion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.command.CompletionKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NameSourceTest {

    private final NameSource source = new NameSource(CompletionKind.CERTIFICATE, () -> List.of("etcd1", "root"));

    @Test
    void proposesNames() {
        assertThat(source.propose("").list()).extracting(Proposal::value).containsExactly("etcd1", "root");
    }

    @Test
    void proposesFilesBehindASlash(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("other.crt"), "");

        assertThat(source.propose(directory + "/o").list())
                .extracting(Proposal::value)
                .containsExactly(directory + "/other.crt");
    }
}
