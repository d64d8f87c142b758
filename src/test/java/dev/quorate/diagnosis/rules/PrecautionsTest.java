package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Automation;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.model.nodeconfig.SettingEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrecautionsTest {

    @Test
    void offersToPromoteALearnerThatHasCaughtUp() {
        Diagnosis found = withLearnerAt(10);

        assertThat(found.offers()).extracting(Advice::command).containsExactly("member promote etcd3 --context prod");
        assertThat(found.offers()).extracting(Automation::of).containsExactly(Automation.ATTENDED);
        assertThat(found.reasons()).anyMatch(text -> text.contains("cannot tolerate a failure"));
        assertThat(withLearnerAt(3).offers()).isEmpty();
    }

    @Test
    void offersOneCommandForAllUnitsThatStartTooEarly() {
        Diagnosis found =
                reporting(HostFact.of("boot-network", "/etc/etcd.service.d")).diagnosis();

        assertThat(found.offers())
                .singleElement()
                .extracting(Advice::command)
                .asString()
                .startsWith("host exec --hosts etcd1,etcd2 --sudo")
                .contains("Wants=network-online.target");
        assertThat(found.concernsClients()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "mode, periodic, cluster up prod --option auto-compaction-retention=1h",
        "mode, revision, cluster up prod --option auto-compaction-retention=1000",
        "retention, 8, ''"
    })
    void offersAutoCompactionAfterAFullDatabase(String setting, String value, String next) {
        var settings = new SettingComparison(
                Stream.of("etcd1", "etcd2")
                        .map(name -> new ObservedSettings(
                                name,
                                new EtcdVersion(3, 5, 30),
                                List.of(SettingEntry.inEffect("auto-compaction-" + setting, "flag", value)),
                                ObservedSettings.Coverage.OPTIONS,
                                ""))
                        .toList(),
                Map.of());

        assertThat(DiagnosisRules.assess(
                                reporting(HostFact.of("was-full")).evidence().with(settings))
                        .diagnosis()
                        .next())
                .isEqualTo(next);
        assertThat(DiagnosisRules.assess(reporting().evidence().with(settings))
                        .diagnosis()
                        .next())
                .isEmpty();
    }

    private static BrokenCluster reporting(HostFact... facts) {
        BrokenCluster cluster = new BrokenCluster().serving().serving();
        cluster.runs = new RunEvidence(
                new RunReports(Map.of("etcd1", List.of(facts), "etcd2", List.of(facts)), Map.of()), Optional.empty());
        return cluster;
    }

    private static Diagnosis withLearnerAt(long index) {
        var status = new EndpointStatus(
                new ResponseHeader(MemberFixtures.CLUSTER, 3, 100, 2),
                "3.5.30",
                1,
                1,
                1,
                index,
                2,
                index,
                true,
                List.of());
        return reporting()
                .add(
                        Optional.of(status),
                        Optional.of(MemberFixtures.host(ServiceStatus.State.RUNNING, 1L << 40)),
                        "",
                        Optional.empty())
                .asLearner()
                .diagnosis();
    }
}
