package dev.quorate.cluster.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.model.spec.file.SpecWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedFilesTest {

    static final String FILE = """
            name: prod
            members:
              - name: etcd1
                address: 10.0.0.1
            """;
    static final ClusterSpec CLUSTER = new PortableFile(FILE).document().spec();

    @Test
    void nothingLocalOrSecretGoesToTheHosts() {
        var local = new SharedFiles(Map.of(
                "cluster.yaml", FILE + """
                            host: PRIVATE-alias
                        # root has PRIVATE
                        etcd: {version: 3.6.16, source: /PRIVATE/etcd} # password: PRIVATE
                        ssh:
                          identity: /PRIVATE/key
                        certificates:
                          authority: {import: /PRIVATE/ca}
                        configuration:
                          options:
                            cors: https://user:PRIVATE@example.com
                            snapshot-count: 7
                        """,
                "joined", "etcd1\n",
                "backups",
                        "/PRIVATE/backups\nrclone::s3,secret_access_key=PRIVATE:b\nrclone:s3:bucket\netcd1:/backups\n",
                "backup-services", "TIMER/etcd1/login=/PRIVATE/login\nTIMER/etcd1/keep=7\n",
                "undo", "PRIVATE"));

        SharedFiles sent = local.forHosts(CLUSTER, "prod");

        assertThat(sent.toString())
                .doesNotContain("PRIVATE")
                .contains("source: present", "snapshot-count: 7", "rclone:s3:bucket", "etcd1:/backups", "keep=7");
        assertThat(sent.fromHost(CLUSTER, "prod")).contains(sent);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssh: {jump: other}",
                "    ssh: {identity: /key}",
                "    host: other",
                "    host: !tag other",
                "<<: {ssh: {user: other}}",
                "etcd: {source: /etc/}",
                "etcd: {source: !tag /etc/}",
                "certificates: {authority: {import: /ca}}",
                "certificates: {server: {key-file: \"{name}.other\"}}",
                "service: {manager: process}",
                "no: such setting"
            })
    void aClusterFileThatWouldControlThisMachineIsRejected(String line) {
        assertThat(fromHost("cluster.yaml", FILE)).isPresent();
        assertThat(fromHost("cluster.yaml", FILE + line)).isEmpty();
        assertThat(fromHost("applied.yaml", FILE + line)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "../context|x",
                "moves/../../pki/ca.crt|x",
                "/etc/passwd|x",
                "shared|x",
                "backups|/etc",
                "backups|other:/backups",
                "backups|rclone::sftp,ssh=command:x",
                "backups|rclone:s3,endpoint=other:x",
                "backup-services|AGENT/etcd1/rclone=/etc/shadow",
                "backup-services|TIMER/etcd1/upload=:sftp,ssh=command:x"
            })
    void otherFilesAndPlacesAreDropped(String name, String text) {
        assertThat(fromHost(name, text).orElseThrow().texts()).containsOnlyKeys("cluster.yaml", "joined");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "!id",
                "cluster up prod; del a",
                "cluster up --file x",
                "cluster down prod",
                "cluster up prod | sh",
                "cluster shrink etcd1 --yes"
            })
    void anotherCommandIsNotAdvised(String command) {
        String journal = OperationJournal.text(
                List.of(UnfinishedOperation.of(UnfinishedOperation.Kind.SETTINGS, "cluster up", "prod")
                        .continuedBy(command)));

        assertThat(fromHost("operations", journal).orElseThrow().texts().get("operations"))
                .endsWith("\trecover prod\tcluster abort prod\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service:\n  open-files:\n", "    service:\n", "certificates:\n  peer-authority:\n"})
    void aFileAsAdoptionWritesItComesBackWithTheSameSettings(String empty) {
        String adopted =
                SpecWriter.write(new PortableFile(FILE + empty).document().spec(), "");

        SharedFiles sent =
                new SharedFiles(Map.of("cluster.yaml", adopted, "joined", "etcd1\n")).forHosts(CLUSTER, "prod");

        assertThat(sent.fromHost(CLUSTER, "prod")
                        .flatMap(SharedFiles::clusterFile)
                        .map(file -> file.document().spec()))
                .contains(new PortableFile(adopted).document().spec());
    }

    @Test
    void aLocalCredentialIsNotUsedForAServiceThatSomebodyHasChanged() {
        String own = "AGENT/etcd1/rclone=/own.conf\nAGENT/etcd1/upload=s3\\:a\n";

        assertThat(SharedBackups.withLocalServices("AGENT/etcd1/upload=s3:a", own))
                .isEqualTo(own);
        assertThat(SharedBackups.withLocalServices("AGENT/etcd1/upload=s3:b", own))
                .doesNotContain("own.conf");
    }

    private static Optional<SharedFiles> fromHost(String name, String text) {
        Map<String, String> files = new HashMap<>(Map.of("cluster.yaml", FILE, "joined", "etcd1\n"));
        files.put(name, text);
        return new SharedFiles(files).fromHost(CLUSTER, "prod");
    }
}
