package dev.quorate.change.runtime.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.SeparateRestore;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.source.PodManifest;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestEditTest {
    private static final String MANIFEST = """
        apiVersion: v1
        kind: Pod
        metadata: {name: etcd}   # by kubeadm
        spec:
          containers:
          - command:
            - etcd
            - --client-cert-auth=true
            - --data-dir=/var/lib/etcd
            - "--initial-cluster=a=https://10.0.0.1:2380"
            - --listen-metrics-urls=http://127.0.0.1:2381
            - --name=a
            - --peer-client-cert-auth=true
            - --snapshot-count=10000
            image: registry.example:5000/etcd:3.5.15-0
            name: etcd
            volumeMounts:
            - {mountPath: /var/lib/etcd, name: data}
          volumes:
          - {name: data, hostPath: {path: /var/lib/etcd-from-backup}}
        """;

    private static NodeLayout layout(String options) {
        ClusterSpec spec = ClusterDocument.parse(Path.of("cluster.yaml"), """
                    name: prod
                    members: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}]
                    etcd: {version: 3.5.15, source: present}
                    service: {manager: static-pod}
                    configuration: {form: flags, options: {%s}}
                    """.formatted(options))
                .spec();
        return new NodeLayout(spec, spec.members().getFirst(), new FakeHost("a"), State.NEW, true);
    }

    private static ManifestEdit edit(NodeLayout layout, String text) {
        return new ManifestEdit(layout, new PodManifest("etcd.yaml", text));
    }

    @Test
    void aSeparateRestoreIsRevertedWhetherTheVolumeOrAllThreePathsWereChanged() {
        var restore = new SeparateRestore(Path.of("/var/lib/etcd-from-backup"), Path.of("/var/lib/etcd"));
        String original = MANIFEST.replace("etcd-from-backup", "etcd");

        for (String edited : List.of(MANIFEST, original.replace("/var/lib/etcd", "/var/lib/etcd-from-backup"))) {
            assertThat(restore.reverted(layout(""), new PodManifest("etcd.yaml", edited)))
                    .map(PodManifest::text)
                    .contains(original);
        }
    }

    @Test
    void aSeparateRestoreWithAnAdditionalMountIsNotReverted() {
        var restore = new SeparateRestore(Path.of("/restored"), Path.of("/var/lib/etcd"));
        String edited = MANIFEST.replace("etcd-from-backup", "etcd")
                .replace("--data-dir=/var/lib/etcd", "--data-dir=/restored")
                .replace(
                        "  volumes:\n",
                        "    - {mountPath: /restored, name: new}\n  volumes:\n  - {name: new, hostPath: {path: /restored}}\n");

        assertThat(restore.reverted(layout(""), new PodManifest("etcd.yaml", edited)))
                .isEmpty();
    }

    @Test
    void aMemberThatHasJoinedKeepsItsManifest() {
        assertThat(edit(layout("snapshot-count: 10000"), MANIFEST).text()).isEqualTo(MANIFEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void aMemberThatJoinsGetsTwoFlagsAndKeepsAllOtherBytes(String lineEnd) {
        String members = "a=https://10.0.0.1:2380,b=https://10.0.0.2:2380";
        String expected = MANIFEST.replace(
                "\"--initial-cluster=a=https://10.0.0.1:2380\"",
                "--initial-cluster=" + members + "\n    - --initial-cluster-state=existing");

        assertThat(edit(layout("").joining(members, false), MANIFEST.replace("\n", lineEnd))
                        .text())
                .isEqualTo(expected.replace("\n", lineEnd));
    }

    @Test
    void anOptionIsRemovedOnlyIfTheClusterFileHadIt() {
        NodeLayout before = layout("snapshot-count: 10000");

        assertThat(edit(layout(""), MANIFEST).text()).isEqualTo(MANIFEST);
        assertThat(edit(layout(""), MANIFEST).unknown()).contains("--snapshot-count");
        assertThat(edit(layout("").after(Optional.of(before.node())), MANIFEST).text())
                .isEqualTo(MANIFEST.replace("    - --snapshot-count=10000\n", ""));
    }

    @Test
    void aManifestOfAnotherVersionKeepsItsOptions() {
        String upgraded = MANIFEST.replace("3.5.15-0", "3.6.4-0")
                .replace("snapshot-count=10000", "feature-gates=InitialCorruptCheck=true");

        assertThat(edit(layout("snapshot-count: 10000, experimental-initial-corrupt-check: true"), upgraded)
                        .text())
                .isEqualTo(upgraded);
    }

    @Test
    void forceNewClusterIsRemoved() {
        String forced = MANIFEST.replace("- etcd\n", "- etcd\n    - --force-new-cluster\n");

        assertThat(edit(layout(""), forced).text()).isEqualTo(MANIFEST);
    }

    @Test
    void aValueStaysText() {
        String edited = edit(layout("cors: \"it's: #1\""), MANIFEST).text();

        assertThat(edited)
                .isEqualTo(MANIFEST.replace("    - --data-dir", "    - '--cors=it''s: #1'\n    - --data-dir"));
    }

    @Test
    void flagsThatAreNotOnLinesOfTheirOwnAreNotGuessedAt() {
        String split = MANIFEST.replace("--snapshot-count=10000", "--snapshot-count\n    - \"10000\"");

        assertThatThrownBy(() -> edit(layout("snapshot-count: 5000"), split).text())
                .hasMessage("cannot change --snapshot-count in etcd.yaml");
    }

    @Test
    void theDataDirectoryIsThatOfTheHostAndTheVersionThatOfTheTag() {
        PodManifest manifest = new PodManifest("etcd.yaml", MANIFEST);

        assertThat(manifest.version()).contains(new EtcdVersion(3, 5, 15));
        assertThat(manifest.settings(new EtcdVersion(3, 5, 15)).settings().get(Setting.DATA_DIR))
                .contains("/var/lib/etcd-from-backup");
    }
}
