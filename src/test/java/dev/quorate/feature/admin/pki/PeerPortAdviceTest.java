package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.model.spec.file.ClusterFile;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerPortAdviceTest {

    private static final String ONLY_MEMBERS = "peer-cert-allowed-hostname: localhost";

    @TempDir
    private Path home;

    private PkiConsole console;

    @Test
    void noClientGetsTheNameOfTheMembers() {
        build("peer-cert-allowed-hostname: ''");
        console.run("pki", "request", "guest", "--profile", "client", "--san", "localhost");
        describe(ONLY_MEMBERS);

        for (String command : List.of(
                "issue app --san localhost",
                "request app --san localhost",
                "issue app --from " + console.file("guest.csr"))) {
            assertThatThrownBy(() -> console.run(("pki " + command + " --profile client").split(" ")))
                    .hasMessageContaining("would accept it as a peer");
        }
        assertThat(console.file("app.crt")).doesNotExist();
        console.run("pki", "issue", "app", "--profile", "client", "--san", "app.example");
        assertThat(console.file("app.crt")).exists();
    }

    private void build(String options) {
        console = new PkiConsole(home, Clock.systemUTC());
        describe(options);
        console.run("pki", "init");
        console.run("pki", "issue");
    }

    private void describe(String options) {
        ClusterFile.write(new ClusterDirectory(console.pki().getParent()).file(), """
            name: test
            members: [{name: etcd1, address: 10.0.0.1}]
            configuration: {form: flags, options: {%s}}
            """.formatted(options), true);
    }
}
