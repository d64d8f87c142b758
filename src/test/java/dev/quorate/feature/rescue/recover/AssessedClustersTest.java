package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.Session;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssessedClustersTest {

    @TempDir
    Path home;

    /** Without the login, the members are asked from their hosts, which cannot compare their data. */
    @Test
    void aClusterThatWasFoundOnItsHostsGetsThePasswordFromAnySource() throws Exception {
        Path file = Files.writeString(home.resolve("password"), "stored\n");

        assertThat(loginWith(Map.of(SettingName.USER, "root:given")))
                .contains(new EtcdSettings.Credentials("root", "given"));
        assertThat(loginWith(Map.of(SettingName.USER, "root", SettingName.PASSWORD_FILE, file.toString())))
                .contains(new EtcdSettings.Credentials("root", "stored"));
        assertThat(loginWith(Map.of(SettingName.USER, "root"))).contains(new EtcdSettings.Credentials("root", "typed"));
        assertThat(loginWith(Map.of())).isEmpty();
    }

    private Optional<EtcdSettings.Identity> loginWith(Map<SettingName, String> flags) throws Exception {
        try (var shared = new SharedServices(
                Map.of("QUORATE_HOME", home.toString()),
                new WorkingClock(Clock.systemUTC()),
                new GrpcClients(),
                _ -> "typed".toCharArray(),
                SshQuestions.nobody())) {
            Session command = shared.resolver().overlay(shared.sessions().standing(), new SettingValues(flags));
            return shared.sessions()
                    .under(
                            command,
                            () -> new AssessedClusters(shared).forFoundCluster().credentials());
        }
    }
}
