package dev.quorate.change.stages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.x509.RevocationList;
import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.adoption.CheckCertificates;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.testing.CertifiedMembers;
import dev.quorate.testing.FakeHost;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a peer port is told to refuse must never lock out a member. */
class PeerPortStepsTest {

    private static final String RULE = "configuration: {options: {peer-cert-allowed-hostname: localhost}}";
    private static final String NO_NAME = "certificates: {loopback-names: [127.0.0.1]}";
    private static final Path LIST = Path.of("/etc/etcd/ca.crl");

    private static final String WITH_LIST = "configuration: {options: {peer-crl-file: %s}}".formatted(LIST);

    private PkiStore pki;

    @BeforeEach
    void open(@TempDir Path directory) {
        pki = PkiStore.at(directory, Clock.systemUTC());
    }

    @Test
    void aRequiredNameMustBeInTheOldAndTheNewCertificate() throws Exception {
        assertThat(change("token: prod", RULE, true)).isEqualTo(StepState.done());
        assertThat(change(RULE + ", " + NO_NAME, RULE, true)).isEqualTo(StepState.done());
        assertThat(change(NO_NAME, RULE, true)).asString().contains("first install the new certificates");
        assertThat(change(NO_NAME, RULE, false)).isInstanceOf(StepState.Blocked.class);
        assertThat(change(RULE, RULE + ", " + NO_NAME, true)).isInstanceOf(StepState.Blocked.class);
    }

    @Test
    void theNameStaysUntilNoMemberRequiresIt() throws Exception {
        assertThat(change(RULE, NO_NAME, true)).isInstanceOf(StepState.Blocked.class);
        assertThat(change(RULE, "token: prod", true)).isEqualTo(StepState.done());
    }

    @Test
    void anInstalledCertificateWithoutTheNameIsAFault() throws Exception {
        List<NodeLayout> members = CertifiedMembers.of(pki, RULE + ", " + NO_NAME);

        assertThat(new CheckCertificates(members.getFirst(), Clock.systemUTC(), members, false).inspect())
                .asString()
                .contains("peer.crt lacks the name localhost");
        assertThat(new CertificatesInUse(members.getFirst()).obstacles(members)).hasSize(1);
    }

    /** An imported CA issues certificates only for a member that joins or moves. */
    @ParameterizedTest
    @CsvSource({"EXISTING, pki import", "NEW, --without etcd1"})
    void aBareHostGetsAdviceThatHelps(MemberSettings.State state, String advice) throws Exception {
        ClusterSpec spec = CertifiedMembers.spec("token: prod");
        var bare = new NodeLayout(spec, spec.members().getFirst(), new FakeHost("etcd1"), state, true);

        assertThat(new CheckCertificates(bare, Clock.systemUTC()).inspect())
                .asString()
                .contains(advice);
    }

    @Test
    void aHostGetsAllThatAnybodyHasRevoked() throws Exception {
        List<NodeLayout> members = CertifiedMembers.of(pki, WITH_LIST);
        Step step = copy(members, false);
        step.apply();
        assertThat(revokedOn(members.getFirst())).isEmpty();
        assertThat(step.inspect()).isEqualTo(StepState.done());

        give(members.getFirst(), BigInteger.ONE);
        give(members.getLast(), BigInteger.TWO);
        assertThat(step.inspect()).isInstanceOf(StepState.Needed.class);
        step.apply();

        assertThat(revokedOn(members.getFirst())).containsExactlyInAnyOrder(BigInteger.ONE, BigInteger.TWO);
        assertThat(step.inspect()).isEqualTo(StepState.done());
    }

    @Test
    void onlyARecoveryGoesOnIfNoListCanBeRead() throws Exception {
        List<NodeLayout> members = CertifiedMembers.of(pki, WITH_LIST);
        ((FakeHost) members.getLast().host()).withFile(LIST, "damaged", FileAccess.PUBLIC);

        assertThat(copy(members, false).inspect()).isInstanceOf(StepState.Blocked.class);
        assertThat(copy(members, true).inspect()).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void aRevocationThatOnlyThisMachineKnowsLocksNoMemberOut() throws Exception {
        List<NodeLayout> members = CertifiedMembers.of(pki, WITH_LIST);
        BigInteger serial = pki.require("etcd2-peer").certificate().serial();
        Files.write(pki.directory().resolve(StoreRevocations.LIST), listOf(serial));

        assertThat(copy(members, false).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("pki renew");
    }

    private Step copy(List<NodeLayout> members, boolean recovering) {
        return new CopyRevocationList(
                members.getFirst(), Setting.PEER_CRL_FILE, List.of(members.getLast()), pki, recovering);
    }

    private byte[] listOf(BigInteger serial) {
        return new StoreRevocations(pki)
                .current(List.of(new RevocationList.Entry(serial, Instant.EPOCH, RevocationReason.UNSPECIFIED)));
    }

    private void give(NodeLayout member, BigInteger serial) throws InterruptedException {
        member.host().files().write(LIST, listOf(serial), FileAccess.PUBLIC);
    }

    private static List<BigInteger> revokedOn(NodeLayout member) throws InterruptedException {
        return RevocationList.parse(member.host().files().read(LIST)).orElseThrow().stream()
                .map(RevocationList.Entry::serial)
                .toList();
    }

    private StepState change(String before, String after, boolean issued) throws Exception {
        List<NodeLayout> members = CertifiedMembers.of(pki, before).stream()
                .map(old -> new NodeLayout(CertifiedMembers.spec(after), old.member(), old.host(), old.state(), true)
                        .after(Optional.of(old.node())))
                .toList();
        return new CheckPeerName(members.getFirst(), List.of(members.getLast()), issued).inspect();
    }
}
