package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotationKeysTest {

    @Test
    void anEncryptedAuthorityIsRefusedBeforeThePlan(@TempDir Path home) throws IOException {
        var console = new PkiConsole(home, Clock.systemUTC());
        Path passphrase = Files.writeString(home.resolve("passphrase"), "a long passphrase\n");
        console.run("pki", "init", "--encrypt", "--passphrase-file", passphrase.toString());
        PkiStore store = PkiStore.at(console.pki(), Clock.systemUTC());
        ClusterSpec spec = ClusterSpec.of("test", List.of(NodeSpec.of("etcd1", "10.0.0.1")));
        var keys = new RotationKeys(spec, store, new AuthorityRotation(store, Clock.systemUTC()));

        assertThatThrownBy(() -> keys.require(false)).hasMessageContaining("the CA key is encrypted");
    }
}
