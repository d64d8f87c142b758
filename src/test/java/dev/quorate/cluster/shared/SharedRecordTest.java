package dev.quorate.cluster.shared;

import static org.assertj.core.api.Assertions.assertThat;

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

    private SharedRecord changed(String name, String text) {
        Map<String, String> texts = new HashMap<>(base.files().texts());
        texts.put(name, text);
        return base.next(List.of(), ReplacedSettings.NONE, new SharedFiles(texts));
    }
}
