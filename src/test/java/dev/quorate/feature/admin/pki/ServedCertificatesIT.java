package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.TestCertificates;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServedCertificatesIT {

    @TempDir
    Path home;

    /** What a row has of a port: whose, in which role, with which certificate, at which address. */
    private record Served(String row) {
        boolean is(EtcdServer server, String role, TestCertificates.Pair shown, String authority) {
            Certificate certificate = PemFiles.certificates(shown.certificate()).getFirst();
            return row.startsWith(server.name() + ", " + role + ", ")
                    && row.contains(certificate.serialText())
                    && row.endsWith("valid, " + authority);
        }
    }

    private static List<Served> rows(FakeInvocation invocation) {
        return invocation.written().lines().map(Served::new).toList();
    }

    private static void assertServes(FakeInvocation invocation, EtcdCluster etcd, EtcdServer member) {
        TestCertificates certificates = etcd.certificates();
        assertThat(rows(invocation))
                .anyMatch(row -> row.is(member, "server", certificates.server(), member.authority()))
                .anyMatch(row -> row.is(member, "peer", certificates.peer(), member.peerAuthority()));
    }

    @Test
    void seesBothPortsOfEveryMember() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_7)
                .members(3)
                .mutualTls()
                .peerTls()
                .start()) {
            PkiConsole console = new PkiConsole(home, Clock.systemUTC(), etcd.settings(), new GrpcClients());

            FakeInvocation invocation = console.run("pki", "list", "--served");

            assertThat(rows(invocation)).hasSize(6);
            etcd.servers().forEach(member -> assertServes(invocation, etcd, member));
            assertThat(invocation.notes()).isEmpty();
        }
    }

    /** One of three: no quorum. One is dead and one frozen, so that its ports accept and say nothing. */
    @Test
    void seesWhatIsLeftWithoutAQuorum() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .members(3)
                .mutualTls()
                .peerTls()
                .start()) {
            PkiConsole console = new PkiConsole(home, Clock.systemUTC(), etcd.settings(), new GrpcClients());
            etcd.server(0).kill();
            etcd.server(1).freeze();
            Instant begin = Instant.now();

            FakeInvocation invocation = console.run("pki", "list", "--served");

            TimeBounds.measure(
                    "`pki list --served` without a quorum",
                    Duration.between(begin, Instant.now()),
                    Duration.ofSeconds(15));
            assertThat(rows(invocation)).hasSize(2);
            assertServes(invocation, etcd, etcd.server(2));
            assertThat(invocation.notes())
                    .hasSize(4)
                    .anyMatch(note -> note.startsWith(
                            "cannot get a certificate from " + etcd.server(0).authority()))
                    .anyMatch(note -> note.startsWith(
                            "cannot get a certificate from " + etcd.server(1).peerAuthority()));
        }
    }

    /** The session reaches nobody here, so the ports come from the endpoints, and no client certificate is shown. */
    @Test
    void seesWhatAMemberServesWithoutAQuorumAndWithoutAClientCertificate() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).mutualTls().start()) {
            Certificate server = PemFiles.certificates(
                            etcd.certificates().server().certificate())
                    .getFirst();
            PkiConsole console = new PkiConsole(
                    home, Clock.systemUTC(), etcd.endpoints().getFirst().text());

            FakeInvocation invocation = console.run("pki", "list", "--served");

            assertThat(invocation.written().lines())
                    .singleElement()
                    .asString()
                    .contains(
                            "server",
                            server.serialText(),
                            "valid",
                            etcd.server(0).authority());
            assertThat(invocation.notes())
                    .singleElement()
                    .asString()
                    .startsWith("cannot get a certificate from 127.0.0.1:");
        }
    }

    @Test
    void knowsTheCaByItsKeyAndNotByItsName() {
        try (EtcdCluster etcd =
                EtcdCluster.of(EtcdBinaries.V3_5).mutualTls().peerTls().start()) {
            Certificate authority =
                    PemFiles.certificates(etcd.certificates().authority()).getFirst();
            PkiConsole console = new PkiConsole(home, Clock.systemUTC(), etcd.settings(), new GrpcClients());
            console.run("pki", "init", "--subject", authority.subject().toString());

            FakeInvocation invocation = console.run("pki", "list", "--served");

            assertThat(invocation.written().lines()).hasSize(2).allMatch(row -> row.contains(", of another CA, "));
            assertThat(invocation.notes())
                    .hasSize(2)
                    .allMatch(note -> note.endsWith("); its issuer is a different CA with the same name"));

            console.run("pki", "import", etcd.certificates().authority().toString(), "--replace");

            assertThat(console.run("pki", "list", "--served").written().lines())
                    .hasSize(2)
                    .allMatch(row -> row.contains(", valid, "));
        }
    }
}
