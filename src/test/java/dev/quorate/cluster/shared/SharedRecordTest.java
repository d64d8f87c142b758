package dev.quorate.cluster.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedRecordTest {
    private final SharedRecord base =
            SharedRecord.origin("prod", new SharedFiles(Map.of("cluster.yaml", SharedFilesTest.FILE)));

    @ParameterizedTest
    @CsvSource({"recovery, recovery", "recovery, operations", "backups, backups", "backups, backup-services"})
    void changesOfFilesThatBelongTogetherStayAFork(String one, String other) {
        assertThat(SharedRecord.merged(List.of(changed(one, "a"), changed(other, "b"))))
                .isEmpty();
    }

    @Test
    void backupsDoNotMergeWithOtherSettings() {
        SharedRecord settings = changed("cluster.yaml", SharedFilesTest.FILE + "etcd: {version: 3.5.16}\n");

        assertThat(SharedRecord.merged(List.of(settings, changed("backups", "a"))))
                .isEmpty();
    }

    @Test
    void unfinishedOperationsThatCanBeRepeatedAreAllKept() {
        String restart = unfinished(UnfinishedOperation.Kind.RESTART, "cluster restart");
        String renewal = unfinished(UnfinishedOperation.Kind.RENEWAL, "pki renew --install");
        List<SharedRecord> sides = List.of(
                changed("operations", restart), changed("operations", renewal), changed("added-endpoints", "a\n"));

        SharedRecord merged = SharedRecord.merged(sides).orElseThrow();

        assertThat(merged.files().texts().get("operations")).contains(restart, renewal);
        assertThat(merged.files().texts()).containsEntry("added-endpoints", "a\n");
        assertThat(sides).allMatch(merged::includes);
        assertThat(SharedRecord.merged(sides.reversed()).orElseThrow())
                .extracting(SharedRecord::id, SharedRecord::files)
                .containsExactly(merged.id(), merged.files());
    }

    @ParameterizedTest
    @CsvSource({"REPLACEMENT, member replace etcd1", "RESTART, cluster restart --member etcd1"})
    void anOperationThatRemovesAMemberOrHasOtherArgumentsStaysAFork(UnfinishedOperation.Kind kind, String title) {
        SharedRecord restart = changed("operations", unfinished(UnfinishedOperation.Kind.RESTART, "cluster restart"));

        assertThat(SharedRecord.merged(List.of(restart, changed("operations", unfinished(kind, title)))))
                .isEmpty();
    }

    private static String unfinished(UnfinishedOperation.Kind kind, String title) {
        return OperationJournal.text(List.of(UnfinishedOperation.of(kind, title, "prod")));
    }

    private SharedRecord changed(String name, String text) {
        Map<String, String> texts = new HashMap<>(base.files().texts());
        texts.put(name, text);
        return base.next(List.of(), ReplacedSettings.NONE, new SharedFiles(texts));
    }
}
