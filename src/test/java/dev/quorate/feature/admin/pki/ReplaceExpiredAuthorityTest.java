package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.x509.FileNames;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.IndexEntry;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplaceExpiredAuthorityTest {

    private static final Clock CLOCK = Clock.systemUTC();

    @TempDir
    private Path directory;

    @Test
    void isContinuedUntilHostsHaveTheNewCertificates() {
        KnownCluster cluster = expired();
        ReplaceExpiredAuthority replacement = new ReplaceExpiredAuthority(CLOCK, PkiStore.NO_PASSPHRASE);

        replacement.begin(cluster);

        PkiStore store = cluster.pki(CLOCK);
        AuthorityRotation interrupted = new AuthorityRotation(store, CLOCK);
        assertThat(interrupted.isFinished()).isTrue();
        assertThat(interrupted.hasExpired()).isTrue();

        List<IndexEntry> entries = store.entries();
        replacement.begin(cluster);
        assertThat(store.entries()).isEqualTo(entries);

        interrupted.end();
        assertThat(interrupted.hasExpired()).isFalse();
    }

    private KnownCluster expired() {
        ClusterDocument document = ClusterDocument.parse(directory.resolve("cluster.yaml"), """
            name: prod
            members: [{name: etcd1, address: 10.0.0.1}]
            """);
        KnownCluster cluster = KnownCluster.of(document, new StateDirectory(directory));
        PkiStore past = cluster.pki(Clock.offset(CLOCK, Duration.ofDays(-20_000)));
        past.createAuthority(
                cluster.spec().certificates().authority().request(), FileNames.crt("ca"), Optional.empty());
        past.issue(
                past.authority(PkiStore.NO_PASSPHRASE),
                new ClusterCertificates(cluster.spec()).plan().requests());
        return cluster;
    }
}
