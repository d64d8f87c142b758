package dev.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.reading.PeerTrust;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.CertifiedMembers;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerPortCheckTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        token: t                                                 | run 'cluster up --option peer-cert-allowed-hostname=localhost'
        etcd: {version: 3.4.23}                                  | run 'cluster up --option peer-cert-allowed-hostname=localhost'
            etcd: {version: 3.5.14}                                  | set configuration.form to flags; then run
        certificates: {loopback-names: [127.0.0.1]}              | run 'cluster up --option peer-cert-allowed-hostname=127.0.0.1'
            certificates: {loopback-names: []}                       | on a machine that has the CA, add peer.localhost
        configuration: {tls: {peers: auto}}                      | restrict the peer port
        configuration: {options: {peer-cert-allowed-cn: client}} | give the client a new certificate
        """)
    void notesEachMemberThatAcceptsAClient(String settings, String remedy) throws Exception {
        assertThat(findings(settings)).hasSize(2).allSatisfy(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.NOTE);
            assertThat(finding.remedy()).startsWith(remedy);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "configuration: {options: {peer-cert-allowed-hostname: localhost}}",
                "certificates: {peer-authority: {node-file: peers.crt}}",
                "configuration: {tls: {peers: none}}"
            })
    void isSilentOtherwise(String settings) throws Exception {
        assertThat(findings(settings)).isEmpty();
    }

    private List<Finding> findings(String settings) throws Exception {
        PkiStore pki = PkiStore.at(directory, Clock.systemUTC());
        List<HostReply<Readings.HostFiles>> files = new ArrayList<>();
        for (NodeLayout member : CertifiedMembers.of(pki, settings)) {
            files.add(HostReply.of(
                    member.name(),
                    member,
                    each -> new Readings.HostFiles(List.of(), Optional.empty(), List.of(), PeerTrust.of(each))));
        }
        var readings = new Readings(
                List.of(),
                Readings.Store.NONE,
                Readings.Backups.NONE,
                new Readings.Hosts(files, List.of(), Map.of()),
                ClientCertificate.in(pki));
        return SampleReadings.outcome(
                        "client-as-peer", new ClusterState(1, List.of(), Optional.empty()), readings, Instant.EPOCH)
                .findings();
    }
}
