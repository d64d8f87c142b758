package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.node.HostFact;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StopReasonsTest {

    @ParameterizedTest
    @CsvSource({
        "ActiveState=inactive ExecMainCode=2 ExecMainStatus=1, etcd.service: Deactivated successfully., SIGHUP",
        "ActiveState=inactive PartOf=docker.service, Stopped etcd., whenever docker.service",
        "ActiveState=failed, bind: cannot assign requested address, does not wait",
        "ActiveState=failed, open /data/.touch: permission denied, RequiresMountsFor=/data",
        "ActiveState=failed Result=protocol Restart=no, ended, in the foreground",
        "ActiveState=failed Result=signal Restart=no, killed, does not restart"
    })
    void saysWhatWouldStopItAgain(String unit, String line, String reason) {
        assertThat(reasons(unit, line))
                .singleElement()
                .extracting(fact -> fact.what() + "; " + fact.remedy())
                .asString()
                .contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stopped etcd.", "a log that does not show the end"})
    void blamesNobodyForTheSignalOfAnOrdinaryStop(String line) {
        assertThat(reasons("ActiveState=inactive ExecMainCode=2 ExecMainStatus=15 Requires=sysinit.target", line))
                .isEmpty();
    }

    private static List<HostFact> reasons(String unit, String line) {
        return new StopReasons(ServiceStatus.facts(Stream.of(unit.split(" "))), List.of(line), "/data").problems();
    }

    @ParameterizedTest
    @CsvSource({
        "After=network.target, 1",
        "After=network-online.target, 1",
        "After=network-online.target Wants=network-online.target, 0"
    })
    void anEarlyStartCanRecurUntilTheUnitWaits(String unit, int facts) {
        var reasons = new StopReasons(
                ServiceStatus.facts(Stream.of(unit.split(" "))), List.of("bind: cannot assign requested address"), "/");

        assertThat(reasons.atNextBoot(Path.of("/etc/etcd.service.d"))).hasSize(facts);
    }
}
