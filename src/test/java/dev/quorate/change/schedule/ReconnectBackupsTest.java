package dev.quorate.change.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconnectBackupsTest {

    private final FakeHost host = new FakeHost("etcd1").answeringBeginning("", "");

    @ParameterizedTest
    @CsvSource({
        "none, mutual, root:secret",
        "none, server-only,",
        "none, auto,",
        "mutual, none, root:secret",
        "mutual, none,",
        "auto, none,"
    })
    void theAgentGetsTheScriptOfANewInstallation(String before, String after, String login) throws Exception {
        Path script = new BackupAgentLayout(member(before)).script();
        host.withFile(script, script(before, login), FileAccess.PRIVATE);
        Step step = ReconnectBackups.agents(List.of(member(after))).steps().getFirst();
        assertThat(step.inspect()).isInstanceOf(StepState.Needed.class);

        step.apply();

        String written = host.text(Path.of(script + ".new"));
        assertThat(written).isEqualTo(script(after, login));
        host.withFile(script, written, FileAccess.PRIVATE);
        assertThat(step.inspect()).isInstanceOf(StepState.Done.class);
    }

    private String script(String mode, String login) {
        var schedule = new SnapshotSchedule(
                Duration.ofHours(1),
                Path.of("/var/backups/etcd"),
                3,
                Duration.ZERO,
                new SnapshotSchedule.Upload("", Optional.empty()),
                false,
                new SnapshotSchedule.Logins(Optional.ofNullable(login), Optional.empty()),
                false);
        return new BackupAgentService(schedule)
                .files(new BackupAgentLayout(member(mode)))
                .getFirst()
                .content();
    }

    private NodeLayout member(String mode) {
        String text = """
            name: prod
            members:
              - {name: etcd1, address: 10.0.0.1}
              - {name: etcd2, address: "fd00::2"}
            configuration: {tls: {clients: %s}}
            """.formatted(mode);
        ClusterSpec spec = ClusterDocument.parse(Path.of("cluster.yaml"), text).spec();
        return new NodeLayout(spec, spec.members().getFirst(), host, MemberSettings.State.NEW, true);
    }
}
