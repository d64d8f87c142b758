package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.nodeconfig.UnitName;
import dev.quorate.model.nodeconfig.WrittenSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangesSinceServingTest {

    private static final Path UNIT = Path.of("/etc/systemd/system/etcd.service");

    @Test
    void namesWhatWasAddedChangedAndRemoved() {
        List<HostFact> found = changes(
                "--name a --max-wals 3 --snapshot-count 7", "argument --max-wals=9", "variable ETCD_MAX_TXN_OPS=200");

        assertThat(found)
                .extracting(HostFact::what)
                .containsExactly(
                        "changed since its last successful start: " + UNIT,
                        "max-txn-ops was 200 when it last kept running, and is not set now",
                        "max-wals was 9 when it last kept running, and is 3 now",
                        "snapshot-count was not set when it last kept running, and is 7 now");
        assertThat(found.getFirst().remedy()).contains("max-txn-ops, max-wals, snapshot-count");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "changed /usr/bin/etcd",
                "argument --data-dir=/old",
                "variable ETCD_WAL_DIR=/old",
                "argument --force-new-cluster"
            })
    void neverAdvisesUndoingWhatCanLoseData(String before) {
        assertThat(changes("--name a", before)).extracting(HostFact::remedy).containsOnly("");
    }

    @Test
    void neverAdvisesAnOlderProgramAtAnotherPath() {
        assertThat(new ChangesSinceServing(
                                List.of("program /opt/3.4/etcd", "changed " + UNIT),
                                written("--name a"),
                                Path.of("/usr/bin/etcd"))
                        .problems())
                .extracting(HostFact::remedy)
                .containsOnly("");
    }

    @Test
    void claimsNothingIfTheJournalMissesSuccessfulStarts() {
        assertThat(changes("--name a --log-level warn")).isEmpty();
    }

    @Test
    void aValueThatEtcdRejectsIsNotSaidToBeMissed() {
        assertThat(written("--auto-compaction-mode hourly").missingFrom(List.of()))
                .extracting(SettingEntry::reason)
                .containsExactly("etcd does not start with it");
    }

    @Test
    void aFileThatTheUnitDoesNotNameHasNoEffect() {
        assertThat(written("--name a").unread(Path.of("/etc/etcd.conf"), "ETCD_MAX_WALS=3"))
                .extracting(SettingEntry::setting)
                .containsExactly("max-wals");
        assertThat(written("--name a").unread(UNIT, "ETCD_MAX_WALS=3")).isEmpty();
    }

    private static List<HostFact> changes(String flags, String... before) {
        List<String> report = new ArrayList<>(List.of("program /usr/bin/etcd", "argument --name=a", "changed " + UNIT));
        report.addAll(List.of(before));
        return new ChangesSinceServing(report, written(flags), Path.of("/usr/bin/etcd")).problems();
    }

    private static WrittenSettings written(String flags) {
        return new WrittenSettings(
                new MemberTexts(
                        new UnitName("etcd", Optional.empty()),
                        List.of(UNIT),
                        Map.of(UNIT, "[Service]\nExecStart=/usr/bin/etcd " + flags + "\n")),
                new EtcdVersion(3, 5, 30));
    }
}
