package dev.quorate.backup.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.salvage.Doubt;
import dev.quorate.format.salvage.SalvageLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SalvageReportTest {
    @ParameterizedTest
    @CsvSource({
        "/registry/secrets/kube-system/token, secrets in kube-system",
        "/registry/clusterroles/admin, clusterroles",
        "/registry/services/specs/default/kubernetes, services/specs in default",
        "/registry/cert-manager.io/certificates/web/site, cert-manager.io/certificates in web",
        "/app/users/17/name, /app/users/",
        "compact_rev_key, without a prefix"
    })
    void groupsKeysByKindOrPrefix(String key, String group) {
        assertThat(SalvageReport.group(Bytes.of(key))).isEqualTo(group);
    }

    @Test
    void keepsEachKeyOnOneLine(@TempDir Path directory) throws IOException {
        var key = new SalvageLoss.UncertainKey(Bytes.of("/a\nmissing\t\u001b[2J/b"), 7, Doubt.STALE_PAGE);
        var report = new SalvageReport(new SalvageLoss(List.of(), List.of(), List.of(), List.of(key), List.of()), 1);

        LossList.write(report, directory.resolve("list"));

        assertThat(Files.readAllLines(directory.resolve("list"))).hasSize(3).noneMatch(line -> line.contains("\u001b"));
        assertThat(report.summary()).noneMatch(line -> line.contains("\n") || line.contains("\u001b"));
    }
}
