package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceSubject;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Advice for a cluster that somebody else has built. */
class FoundClusterTest {
    private static final String NO_CERTIFICATE = "cannot listen on TLS: KeyFile and CertFile are not presented";

    @Test
    void aGuessedCertificatePathIsNotReported() {
        MemberFindings guessed = StartRulesTest.blocked(
                MemberFixtures.data(2, 10, Optional.empty()),
                SampleFacts.of(HostFact.Kind.CERTIFICATE, "etcd.crt is missing", "restore etcd.crt"));

        Diagnosis found = diagnose(
                two().stopped(guessed.assumed(OperatorException.of(ExitCode.INVALID_INPUT, "no binary", "install it")
                        .failure())));

        assertThat(found.next()).startsWith("for etcd3: install it");
        assertThat(found.next() + found.reasons()).doesNotContain("etcd.crt");
    }

    @ParameterizedTest
    @CsvSource({NO_CERTIFICATE + ", for etcd3: set peer-cert-file", "initial cluster has duplicate url, cluster adopt"})
    void aSettingThatAJoinKeepsIsCorrectedFirst(String error, String first) {
        assertThat(diagnose(two().stopped(MemberFixtures.findings(Optional.empty(), error, List.of())))
                        .next())
                .startsWith(first);
    }

    @Test
    void aMemberInARestartLoopIsCorrectedAlthoughItHasAProcess() {
        MemberFindings failing = MemberFixtures.restarting(NO_CERTIFICATE);

        assertThat(diagnose(new BrokenCluster()
                                .stopped(failing)
                                .stopped(failing)
                                .unanswering(failing))
                        .next())
                .startsWith("for etcd1, etcd2, etcd3: set");
    }

    @Test
    void anOlderEtcdIsReplacedBeforeItJoins() {
        assertThat(diagnose(new BrokenCluster()
                                .running("3.6.16")
                                .running("3.6.16")
                                .withoutData())
                        .next())
                .startsWith("for etcd3: install etcd 3.6.16");
    }

    @Test
    void aClusterWithUnusedDataIsNotCalledNew() {
        var cluster =
                new BrokenCluster().stopped(MemberFixtures.findings(Optional.empty(), "permission denied", List.of()));

        assertThat(diagnose(reporting(cluster, HostFact.Kind.OTHER_DATA)).condition())
                .isEqualTo(ClusterCondition.MISCONFIGURED);
    }

    @Test
    void unusedDataOfSomeMembersIsNamedButNotStarted() {
        Diagnosis found = diagnose(
                reporting(new BrokenCluster().withoutData().withoutData().stopped(2, 10), HostFact.Kind.OTHER_DATA));

        assertThat(found.reasons()).contains("etcd1: found");
        assertThat(found.next()).doesNotContain("use it");
    }

    @Test
    void aFailedSearchIsListed() {
        assertThat(Observation.notChecked(diagnose(reporting(two(), HostFact.Kind.OTHER_DATA_UNKNOWN))
                        .unchecked()))
                .contains("not checked on etcd1: data in other directories (found)");
    }

    @Test
    void aMemberIsNotBlamedForAnAddressThatAnotherHasCopied() {
        String url = "http://10.0.0.2:2379";

        assertThat(diagnose(
                                two().withoutData(),
                                settings("etcd2", "listen-client-urls", url)
                                        .with(List.of(SettingEntry.inEffect("advertise-client-urls", "flag", url))),
                                settings("etcd3", "listen-client-urls", url))
                        .next())
                .startsWith("cluster adopt");
    }

    @Test
    void aMemberIsNotStoppedForANameThatAnotherHasCopied() {
        ClusterEvidence all = two().unanswering().evidence();
        MemberEvidence last = all.members().getLast();
        List<MemberEvidence> members = new ArrayList<>(all.members());
        members.set(2, new MemberEvidence("etcd3", Optional.empty(), false, last.host(), "", last.findings()));

        assertThat(diagnose(all, members, settings("etcd3", "name", "etcd1")).next())
                .startsWith("for etcd3: set its name to etcd3");
    }

    @Test
    void anOnlyMemberThatListsOthersIsToldHowToAddThem() {
        assertThat(diagnose(
                                new BrokenCluster().serving(),
                                settings("etcd1", "initial-cluster", "etcd1=http://a:2380,etcd2=http://b:2380"))
                        .reasons())
                .anyMatch(reason -> reason.contains("it is the only member"));
    }

    @Test
    void membersAtOtherClientUrlsAreNotWaitedFor() {
        var cluster = new BrokenCluster()
                .unanswering(MemberFixtures.findings(
                        MemberFixtures.data(2, 10, Optional.empty()), "", List.of("etcd's configuration")));
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")))
                        .withEtcd(EtcdSpec.DEFAULT.withSource(new EtcdSpec.Source.Present()))));
        var moved = new SettingComparison(
                List.of(new ObservedSettings(
                        "etcd1",
                        new EtcdVersion(3, 5, 30),
                        Stream.of("listen-client-urls", "advertise-client-urls")
                                .map(flag -> SettingEntry.inEffect(flag, "flag", "http://10.0.0.1:4001"))
                                .toList(),
                        ObservedSettings.Coverage.NONE,
                        "")),
                Map.of());

        assertThat(DiagnosisRules.assess(cluster.evidence().with(moved))
                        .diagnosis()
                        .next())
                .contains("cluster adopt prod --force");
    }

    private static BrokenCluster two() {
        return new BrokenCluster().serving().serving();
    }

    private static BrokenCluster reporting(BrokenCluster cluster, HostFact.Kind kind) {
        cluster.runs = new RunEvidence(
                new RunReports(Map.of("etcd1", List.of(SampleFacts.of(kind, "found", "use it"))), Map.of()),
                Optional.empty());
        return cluster;
    }

    private static ObservedSettings settings(String member, String setting, String value) {
        return new ObservedSettings(
                member,
                new EtcdVersion(3, 5, 30),
                List.of(SettingEntry.inEffect(setting, "flag", value)),
                ObservedSettings.Coverage.NONE,
                "");
    }

    private static Diagnosis diagnose(BrokenCluster cluster, ObservedSettings... settings) {
        ClusterEvidence all = cluster.evidence();
        return diagnose(all, all.members(), settings);
    }

    private static Diagnosis diagnose(ClusterEvidence all, List<MemberEvidence> members, ObservedSettings... settings) {
        var subject = new EvidenceSubject(
                "etcd",
                "",
                all.subject().known(),
                Optional.of(new UnknownCluster("etcd", List.of("10.0.0.1"), "", "")));
        return DiagnosisRules.assess(new ClusterEvidence(
                        subject,
                        all.client(),
                        members,
                        all.site(),
                        all.past(),
                        all.records(),
                        all.depth(),
                        new SettingComparison(List.of(settings), Map.of()),
                        Readings.NONE))
                .diagnosis();
    }
}
