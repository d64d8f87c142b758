package dev.quorate.cluster.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.migration.Migration;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.model.spec.file.SettingPath;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records that hosts had. The first was left when a change of settings was killed, in a cluster that the release ccd8eb5b had built and changed. */
class StoredRecordTest {

    static final Path FORMAT_1 = Path.of("src/test/resources/dev/quorate/releases/shared-record/format-1");

    private static final Path CLUSTERS =
            Path.of("src/test/resources/dev/quorate/releases/8ad4b232", "home", "clusters");

    @TempDir
    private Path home;

    static ClusterDirectory join(SharedRecord record, Path home) {
        var directory = new ClusterDirectory(home.resolve("prod"));
        PortableFile file = record.files().clusterFile().orElseThrow().withoutLocal("prod");
        new LocalCopy(KnownCluster.of(ClusterDocument.parse(directory.file(), file.text()), directory))
                .update(record, file);
        return directory;
    }

    @Test
    void theFirstFormatOpensWhole() throws IOException {
        SharedRecord record = HostRecords.parse(Files.readString(FORMAT_1), SharedFilesTest.CLUSTER)
                .orElseThrow();

        ClusterDirectory copy = join(record, home);

        assertThat(copy.state(StateFile.SHARED_BASE).path()).hasSameTextualContentAs(FORMAT_1);
        assertThat(JoinedMembers.of(copy).names()).containsExactly("etcd1", "etcd2", "etcd3");
        assertThat(UnfinishedOperations.of(copy))
                .extracting(UnfinishedOperation::title)
                .containsExactly("cluster up");
        assertThat(record.changes())
                .extracting(RecordedChange::outcome)
                .contains(
                        RecordedChange.Outcome.DONE, RecordedChange.Outcome.UNRECORDED, RecordedChange.Outcome.STARTED);
        var original = new PortableFile(Files.readString(copy.file()).replace("70000", "50000"));
        assertThat(record.replaced().undoneBy(original.shared(), record.files().settings(), ""))
                .extracting(SettingPath::toString)
                .containsExactly("configuration.options.snapshot-count");
    }

    @ParameterizedTest
    @CsvSource({"cluster up --start-only, 3.5.16", "member replace etcd1, 3.5.16", "cluster upgrade 3.5.30, 3.5.30"})
    void aDraftThatAnEarlierReleaseHasPublishedIsLeftOut(String command, String version) {
        String applied = SharedFilesTest.FILE + "etcd: {version: 3.5.16}\n";
        String draft = applied.replace("3.5.16", "3.5.30") + "configuration: {options: {snapshot-count: 7}}\n";
        String text = SharedRecordText.withChecksum(
                """
                quorate-shared-record 1
                id 000000000002
                ancestors 000000000001
                name prod
                change 2026-01-01T00:00:00Z\talice\tc\t%s\tDONE\tetcd.version: 3.5.30\t1
                file applied.yaml
                %sfile cluster.yaml
                %sfile joined
                | etcd1
                """.formatted(command, applied.replaceAll("(?m)^", "| "), draft.replaceAll("(?m)^", "| ")));

        ClusterDirectory copy =
                join(HostRecords.parse(text, SharedFilesTest.CLUSTER).orElseThrow(), home);

        assertThat(copy.file()).content().contains(version).doesNotContain("snapshot-count");
        assertThat(copy.state(StateFile.APPLIED).path()).hasSameTextualContentAs(copy.file());
    }

    /** The first operator's journal and a copy that is made from a host's record say the same. Only a published draft is left out. */
    @ParameterizedTest
    @CsvSource({
        "drafted,",
        "changing, SETTINGS",
        "moving, SETTINGS",
        "switching, TLS_SWITCH",
        "upgrading, VERSION",
        "restoring, RECOVERY"
    })
    void whatTheReleaseWithFormat8LeftUnfinishedIsKnownToAll(String name, UnfinishedOperation.Kind kind)
            throws IOException {
        var stored = new ClusterDirectory(CLUSTERS.resolve(name));
        Path onHost = stored.members().resolve("etcd2/var/lib/quorate-etcd/shared");
        ClusterSpec spec = ClusterDocument.parse(stored.file(), Files.readString(stored.file()))
                .spec();

        ClusterDirectory copy =
                join(HostRecords.parse(Files.readString(onHost), spec).orElseThrow(), home);

        if (kind == null) {
            assertThat(copy.file())
                    .content()
                    .contains("3.5.30", "snapshot-count: 50000")
                    .doesNotContain("max-request-bytes");
        } else {
            assertThat(copy.state(StateFile.SHARED_BASE).path()).hasSameTextualContentAs(onHost);
        }
        for (ClusterDirectory each : List.of(stored, copy)) {
            assertThat(JoinedMembers.of(each).names()).containsExactly("etcd1", "etcd2", "etcd3");
            assertThat(UnfinishedOperations.of(each))
                    .extracting(UnfinishedOperation::kind)
                    .isEqualTo(Stream.ofNullable(kind).toList());
        }
    }

    @Test
    void aStoredDraftIsToldFromTheTargetOfAChange(@TempDir Path home) throws IOException {
        FileUtils.copyDirectory(CLUSTERS.toFile(), home.resolve("clusters").toFile());
        Migration.open(new StateDirectory(home));

        assertThat(inForce(home, "drafted")).contains("3.5.30").doesNotContain("max-request-bytes");
        assertThat(inForce(home, "changing")).contains("snapshot-count: 70000");
        assertThat(inForce(home, "moving")).contains("peer: 2390");
        assertThat(inForce(home, "switching")).contains("clients: mutual");
        assertThat(inForce(home, "upgrading")).contains("3.6.16");
    }

    private static String inForce(Path home, String cluster) {
        return AppliedSettings.read(
                        new ClusterDirectory(home.resolve("clusters").resolve(cluster)))
                .inForce()
                .orElseThrow()
                .text();
    }

    @Test
    void oneChangedCharacterMakesItDamaged() throws IOException {
        assertThat(SharedRecordText.parse(Files.readString(FORMAT_1).replaceFirst("etcd3", "etcd4")))
                .isEmpty();
    }
}
