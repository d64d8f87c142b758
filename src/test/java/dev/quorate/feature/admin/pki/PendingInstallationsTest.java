package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.pki.Installation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.testing.FakeInvocation;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PendingInstallationsTest {
    @TempDir
    private Path home;

    private PkiConsole console;

    @BeforeEach
    void buildCluster() {
        console = new PkiConsole(home, Clock.systemUTC());
        var directory = new ClusterDirectory(console.pki().getParent());
        ClusterSpec spec = ClusterSpec.of("test", List.of(NodeSpec.of("etcd1", "10.0.0.1")));
        ClusterFile.write(directory.file(), SpecWriter.write(spec, ""), false);
        run("pki init");
        run("pki issue");
        JoinedMembers.keep(directory, spec);
    }

    @ParameterizedTest
    @CsvSource({
        "pki renew --all, pki renew --install",
        "pki renew etcd1-peer --new-key, pki renew --install",
        "pki renew --ca, pki renew --install",
        "pki issue etcd1-server --profile server --san etcd.example, pki renew --install",
        "pki import PKI/etcd1-peer.crt PKI/etcd1-peer.key --name etcd1-server, pki renew --install",
        "pki init --replace, only on this machine"
    })
    void aChangeOnThisMachineEndsWithWhatTheHostsNeed(String command, String advice) {
        assertThat(run(command).notes()).last().asString().contains(advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pki issue", "pki issue app --profile client", "pki renew client", "pki list"})
    void nothingIsSaidIfTheHostsAreNotAffected(String command) {
        assertThat(run(command).notes()).noneMatch(note -> note.contains("hosts"));
    }

    @Test
    void aDraftWithErrorsHidesNeitherTheMembersNorWhatTheyNeed() {
        var directory = new ClusterDirectory(console.pki().getParent());
        KnownCluster.of(ClusterFile.read(directory.file()), directory).recordApplied();
        ClusterFile.write(directory.file(), "members: [", true);

        assertThat(run("pki issue etcd1-server --profile server --san etcd.example")
                        .notes())
                .last()
                .asString()
                .contains("pki renew --install");
    }

    @Test
    void listsWarnUntilEveryPresentMemberHasTheCertificate() {
        install("etcd1:/old/server.crt");
        install("removed:/server.crt");
        run("pki renew --all");

        assertThat(run("pki list").notes()).singleElement().asString().contains("yet: etcd1-server;");
        assertThat(run("pki expiring").notes()).last().asString().contains("yet: etcd1-server;");

        install("etcd1:/new/server.crt");

        assertThat(run("pki list").notes()).isEmpty();
    }

    @Test
    void aRevocationThatTheMembersWereNotSeenToEnforceIsPending() {
        run("pki revoke client --directory PKI");

        FakeInvocation list = run("pki list");

        assertThat(list.written()).contains("revocation pending").doesNotContain("revoked");
        assertThat(list.notes()).last().asString().contains("may still accept", "--option client-crl-file=", "pki crl");
        assertThat(run("pki show client").written()).contains("revocation pending");
    }

    private void install(String where) {
        PkiStore store = PkiStore.at(console.pki(), Clock.systemUTC());
        store.record(List.of(new Installation(store.require("etcd1-server"), where)));
    }

    private FakeInvocation run(String command) {
        return console.run(command.replace("PKI", console.pki().toString()).split(" "));
    }
}
