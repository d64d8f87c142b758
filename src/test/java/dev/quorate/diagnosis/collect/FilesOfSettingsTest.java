package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A setting can be the same everywhere, while the file that it names is not. */
class FilesOfSettingsTest {
    private static final Path DATA = Path.of("/var/lib/etcd");
    private static final Path CA = Path.of("/etc/etcd/ca.crt");

    @Test
    void reportsACaThatIsNewerThanTheProcessButNoOtherFile() throws Exception {
        FakeHost host = new FakeHost("etcd1").withChangedSinceStart(Path.of("/usr/bin/etcd"), CA);

        assertThat(RunProbe.outdated(TestNode.on(host, DATA), List.of(CA)))
                .extracting(HostFact::what)
                .singleElement()
                .asString()
                .startsWith("/etc/etcd/ca.crt was changed after etcd started");
    }

    @Test
    void comparesThePublicKeysOfTokens() throws Exception {
        assertThat(comparedWith("unchanged", "BBBB"))
                .singleElement()
                .asString()
                .contains("auth-token pub-key differs between the members");
        assertThat(comparedWith("unchanged", "AA\r\nAA")).isEmpty();
        assertThat(comparedWith("changed", "BBBB")).isEmpty();
    }

    @Test
    void aProcessThatExitsBeforeItsFileIsReadHasNoSettings() throws Exception {
        FakeHost host = new FakeHost("etcd1")
                .answering(SettingsProbe.PROCESS.reads(7).line(), "process\nargument --config-file=/etcd.yml\n")
                .answering(SettingsProbe.PROCESS.reads(7, "/etcd.yml").line(), "");

        assertThat(SettingsProbe.ofProcess(TestNode.on(host, DATA), 7)).isEmpty();
    }

    private static List<Finding> comparedWith(String state, String key) throws InterruptedException {
        return new SettingComparison(
                        List.of(member("etcd1", "unchanged", "AAAA"), member("etcd2", state, key)), Map.of())
                .findings().values().stream().flatMap(List::stream).toList();
    }

    private static ObservedSettings member(String name, String state, String key) throws InterruptedException {
        FakeHost host = new FakeHost(name)
                .answeringBeginning(
                        "", state + "\n-----BEGIN PUBLIC KEY-----\n" + key + "\n-----END PUBLIC KEY-----\n");
        var token = SettingEntry.inEffect("auth-token", "flag", "jwt,pub-key=/jwt.pub,priv-key=/jwt.key");
        return new ObservedSettings(
                name,
                TestNode.VERSION,
                SettingsProbe.tokenKeys(TestNode.on(host, DATA), 1, List.of(token)),
                ObservedSettings.Coverage.OPTIONS,
                "");
    }
}
