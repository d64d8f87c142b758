package dev.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.schedule.InstalledServices.Kind;
import dev.quorate.cluster.home.ClusterDirectory;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledServicesTest {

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
