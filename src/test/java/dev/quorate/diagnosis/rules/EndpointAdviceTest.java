package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.records.Replacement;
import dev.quorate.diagnosis.evidence.ClientEvidence;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.EvidenceSubject;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.PastData;
import dev.quorate.diagnosis.evidence.PeerNetwork;
import dev.quorate.diagnosis.evidence.RestorableSnapshot;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.evidence.SiteEvidence;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.feature.rescue.recover.AdviceLines;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.testing.Golden;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The procedures that {@code recover} prints if it has only the endpoints. */
class EndpointAdviceTest {

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> K3S = List.of("cp-1-0a1b2c3d", "cp-2-1a1b2c3d", "cp-3-2a1b2c3d");

    @Test
    void printsEachProcedure() {
        List<String> lines = new ArrayList<>();
        for (ClusterEvidence evidence : List.of(
                evidence(state("http", NAMES, 2)),
                evidence(state("http", List.of("a", "b", "c", "d", "e"), 3)),
                evidence(state("http", List.of("a", "b", "c", ""), 3)),
                evidence(state("https", NAMES, 2)),
                evidence(state("https", NAMES, 1)),
                evidence(state("https", K3S, 2)),
                evidence(state("https", K3S, 1)),
                withSnapshot(state("https", NAMES, 1)),
                withSnapshot(state("https", K3S, 1)))) {
            Diagnosis diagnosis = DiagnosisRules.assess(evidence).diagnosis();
            lines.add(
                    "== " + String.join(", ", MemberEvidence.names(evidence.members())) + ": " + diagnosis.condition());
            lines.addAll(AdviceLines.of(diagnosis.options()));
            assertThat(diagnosis.steps())
                    .noneMatch(step -> step.conditional() || step.loss().writes());
        }

        Golden.of(EndpointAdviceTest.class).check("procedures.txt", String.join("\n", lines) + "\n");
    }

    /** A database of etcd 3.5 can lack the name of a member that was added later, although it has been voting for long. */
    @Test
    void restoresAVotingMemberWithoutAName() {
        ClusterState named = state("http", NAMES, 1);
        List<MemberState> members = new ArrayList<>(named.members());
        members.set(
                2,
                new MemberState(
                        new Member(3, "", List.of("http://etcd-2.etcd:2380"), List.of(), false),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ZERO));

        List<Advice> steps = advice(withSnapshot(new ClusterState(MemberFixtures.CLUSTER, members, Optional.empty())));

        assertThat(steps)
                .filteredOn(step -> step.action() == Action.RESTORE_MEMBER)
                .hasSize(3)
                .allMatch(step -> step.shell().contains("etcd-2.etcd=http://etcd-2.etcd:2380"));
    }

    /** A member that began alone with etcd's defaults, and then got a peer on another host. */
    @ParameterizedTest
    @CsvSource({"http://10.0.0.1:2379, http://10.0.0.1:2380", "http://localhost:2379, http://ADDRESS OF a:2380"})
    void restoresALoopbackPeerUrlWithAnAddressThatTheOthersReach(String endpoint, String peerUrl) {
        List<MemberState> members = new ArrayList<>(state("http", NAMES, 1).members());
        members.set(
                0,
                new MemberState(
                        new Member(1, "a", List.of("http://localhost:2380"), List.of("http://localhost:2379"), false),
                        Optional.of(new Endpoint(endpoint)),
                        members.getFirst().status(),
                        Optional.empty(),
                        Duration.ZERO));

        List<Advice> steps = advice(evidence(new ClusterState(MemberFixtures.CLUSTER, members, Optional.empty())));

        assertThat(steps)
                .filteredOn(step -> step.action() == Action.RESTORE_MEMBER)
                .hasSize(3)
                .allMatch(step ->
                        step.shell().contains("a=" + peerUrl) && !step.shell().contains("localhost"));
        assertThat(steps)
                .filteredOn(step -> step.text().contains("listen-peer-urls"))
                .singleElement()
                .satisfies(step -> assertThat(step.members()).containsExactly("a"));
    }

    @Test
    void quotesNamesForTheShell(@TempDir Path directory) {
        String name = "it's $(echo x) *";
        List<Advice> restore = advice(evidence(state("http", List.of(name, "b", "c"), 1)));
        List<Advice> replace = advice(evidence(state("http", List.of("a", "b", name), 2)));

        String command = restore.stream()
                .filter(step -> step.members().equals(List.of(name)))
                .map(Advice::shell)
                .collect(Collectors.joining());
        String settings =
                replace.stream().flatMap(step -> step.settings().stream()).collect(Collectors.joining(" "));

        assertThat(Shell.run(
                                directory,
                                List.of(
                                        "sh",
                                        "-c",
                                        "ETCD_DATA_DIR='/a b' ETCD_WAL_DIR='/c d'; printf '%s\\n' " + command))
                        .lines())
                .contains("--name=" + name, "--data-dir=/a b", "--wal-dir=/c d");
        assertThat(Shell.run(directory, List.of("sh", "-c", settings + " printenv ETCD_NAME")))
                .isEqualTo(name + "\n");
    }

    @Test
    void continuesAReplacementThatWasInterruptedAfterTheRemoval() {
        ClusterEvidence evidence = evidence(state("http", List.of("a", "b"), 2));
        var record = new Replacement("c", 3, List.of("http://10.0.0.3:2380"));

        Diagnosis diagnosis = DiagnosisRules.assess(
                        evidence.with(evidence.records().with(List.of(record), Optional.empty())))
                .diagnosis();

        assertThat(diagnosis.steps().getFirst().command()).isEqualTo("member replace c");
        assertThat(diagnosis.severity()).isEqualTo(Severity.WARNING);
    }

    private static List<Advice> advice(ClusterEvidence evidence) {
        return DiagnosisRules.assess(evidence).diagnosis().advice();
    }

    /** The first {@code answering} members answer. One without a name is a learner that has not started. */
    private static ClusterState state(String scheme, List<String> names, int answering) {
        List<MemberState> members = new ArrayList<>();
        for (int id = 1; id <= names.size(); id++) {
            String name = names.get(id - 1);
            String host = scheme + "://10.0.0." + id;
            Optional<EndpointStatus> status = id > answering
                    ? Optional.empty()
                    : Optional.of(MemberFixtures.status(answering > names.size() / 2 ? 1 : 0));
            members.add(new MemberState(
                    new Member(id, name, List.of(host + ":2380"), List.of(host + ":2379"), name.isEmpty()),
                    Optional.of(new Endpoint(host + ":2379")),
                    status,
                    Optional.empty(),
                    Duration.ZERO));
        }
        return new ClusterState(MemberFixtures.CLUSTER, members, Optional.empty());
    }

    private static ClusterEvidence withSnapshot(ClusterState state) {
        var snapshot = new VerifiedSnapshot(
                Path.of("/backup/last night.db"),
                "ab".repeat(32),
                Instant.EPOCH,
                7,
                9,
                1,
                Optional.of(new EtcdVersion(3, 5, 0)),
                false,
                List.of());
        ClusterEvidence evidence = evidence(state);
        return evidence.with(evidence.records()
                .with(List.of(), Optional.of(new RestorableSnapshot(snapshot, false, false, state.listed()))));
    }

    private static ClusterEvidence evidence(ClusterState state) {
        return new ClusterEvidence(
                new EvidenceSubject(
                        "shop",
                        "",
                        EvidenceSubject.Known.ENDPOINTS,
                        Optional.of(new UnknownCluster("shop", List.of("10.0.0.1"), "", ""))),
                ClientEvidence.of(state, ServingEvidence.NONE),
                state.members().stream().map(MemberEvidence::withoutHost).toList(),
                SiteEvidence.withoutHosts(PeerNetwork.NONE),
                new PastData(List.of(), Optional.empty(), Optional.empty()),
                LocalRecords.NONE,
                new Depth(Depth.Level.REPAIR, Duration.ZERO, Duration.ofSeconds(5)));
    }
}
