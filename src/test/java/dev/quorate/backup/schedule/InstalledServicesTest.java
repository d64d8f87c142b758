package dev.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.backup.schedule.InstalledServices.Kind;
import dev.quorate.change.schedule.SnapshotSchedule;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledServicesTest {

    @Test
    void aNewPasswordGivesTheCommandThatInstallsTheSameScheduleAgain(@TempDir Path home) {
        var cluster = new ClusterDirectory(home.resolve("prod"));
        var schedule = new SnapshotSchedule(
                Duration.ofHours(6),
                Path.of("/my backups"),
                28,
                Duration.ZERO,
                new SnapshotSchedule.Upload("s3:etcd", Optional.of(9)),
                false,
                new SnapshotSchedule.Logins(Optional.of("backup:s3cret"), Optional.empty()),
                true);
        var sources =
                new InstalledServices.Sources(Optional.empty(), Optional.of(Path.of("/r.conf")), Optional.empty());
        new InstalledServices(cluster).record(Kind.TIMER, Set.of("etcd1", "etcd2"), schedule.recorded(), sources);

        List<String> lines = new BackupLogins(cluster).afterChangeOf("backup");

        assertThat(lines.getLast().strip())
                .isEqualTo(
                        "snapshot schedule prod --copy-login --member etcd1 --member etcd2 --every 6h --keep 28"
                                + " --directory '/my backups' --upload rclone:s3:etcd --keep-uploaded 9 --rclone-config /r.conf --compress");
        new Binder(Catalogs.real(home))
                .bindOrFail(Lexer.lex(lines.getLast()).lines().getFirst());
        assertThat(new BackupLogins(cluster).afterChangeOf("ann")).isEmpty();
        assertThat(new BackupLogins(cluster).afterEnabling()).isEmpty();
        assertThat(cluster.state(StateFile.BACKUP_SERVICES).text().orElseThrow())
                .doesNotContain("s3cret");
    }

    @Test
    void forgettingAMemberKeepsTheSettingsOfOthersThatContainItsName(@TempDir Path directory) {
        var installed = new InstalledServices(new ClusterDirectory(directory));
        var none = new InstalledServices.Sources(Optional.empty(), Optional.empty(), Optional.empty());
        installed.record(Kind.TIMER, Set.of("etcd1", "etcd2"), Map.of("copy/etcd2/to", "here"), none);

        installed.forget(Set.of("etcd2"));

        assertThat(installed.of(Kind.TIMER, "etcd1")).isPresent();
        assertThat(installed.of(Kind.TIMER, "etcd2")).isEmpty();
    }
}
