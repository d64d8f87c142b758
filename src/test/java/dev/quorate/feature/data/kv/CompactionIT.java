package dev.quorate.feature.data.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Connections;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingValues;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.undo.UndoJournal;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import dev.quorate.testing.MovableClock;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionIT {

    private static final Bytes KEY = Bytes.of("/k");

    @TempDir
    private Path home;

    private final MovableClock clock = new MovableClock(Instant.parse("2026-12-01T10:00:00Z"));

    @Test
    void keepsSoManyRevisionsOrSoMuchTime() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            Sessions sessions = new Sessions(new Session(Optional.empty(), etcd.settings(), Session.Options.DEFAULT));
            SizeLog sizes = new SizeLog(new StateDirectory(home), clock);
            try (Connections connections = new Connections(sessions, new GrpcClients())) {
                EtcdClient client = connections.client();
                KvCommands commands = new KvCommands(
                        connections,
                        sessions,
                        sizes,
                        new UndoJournal(new StateDirectory(home), sessions, Clock.systemUTC()),
                        false);
                long first = put(client, 20);

                assertThat(run(commands, "compaction", "--keep", "5").written())
                        .isEqualTo("compacted revision %d\n".formatted(first + 15));
                assertThat(readable(client, first + 15)).isTrue();
                assertThat(readable(client, first + 14)).isFalse();
                assertThat(run(commands, "compaction", "--keep", "5").notes())
                        .containsExactly("nothing to compact: the history before revision " + (first + 15)
                                + " has already been compacted");
                assertThat(run(commands, "compaction", "--keep", "5000").notes())
                        .containsExactly("nothing to compact: the cluster does not have that many revisions yet");

                assertThatThrownBy(() -> run(commands, "compaction", "--older", "1h"))
                        .hasMessage(
                                "cannot determine which revision was current 1h ago: etcd does not record times, and no"
                                        + " console has recorded a revision of this cluster yet");
                sizes.add((ClusterState) ClusterProbe.probe(client, Duration.ofSeconds(5)));
                long noted = put(client, 20) - 1;
                clock.advance(Duration.ofMinutes(59));
                assertThatThrownBy(() -> run(commands, "compaction", "--older", "1h"))
                        .hasMessageContaining("for this cluster only since 2026-12-01T10:00:00Z");
                clock.advance(Duration.ofMinutes(1));
                assertThat(run(commands, "compaction", "--older", "1h").written())
                        .isEqualTo("compacted revision %d\n".formatted(noted));
            }
        }
    }

    /** The client has long timeouts, so only the command itself can apply the session's dial timeout to the login. */
    @Test
    void aLoginMayTakeLongerThanTheDialTimeout() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            Program program = new Program(home)
                    .withEndpoints(etcd.endpoints().getFirst().text())
                    .withTimeouts("30s", "60s");
            program.scriptSucceeds("put a 1; put a 2");
            asksAtThePrompt(etcd);
            program.scriptSucceeds("user add root:pw; auth enable");
            EtcdSettings root = etcd.longTimeoutSettings().withCredentials(new EtcdSettings.Credentials("root", "pw"));
            EtcdSettings hurried =
                    root.withTimeouts(new EtcdSettings.Timeouts(Duration.ofMillis(1), Duration.ofMinutes(1)));
            var sessions = new Sessions(new Session(Optional.empty(), hurried, Session.Options.DEFAULT));
            var directory = new StateDirectory(home);

            try (var connections = new Connections(
                    new Sessions(new Session(Optional.empty(), root, Session.Options.DEFAULT)), new GrpcClients())) {
                var commands = new KvCommands(
                        connections,
                        sessions,
                        new SizeLog(directory, clock),
                        new UndoJournal(directory, sessions, clock),
                        false);
                assertThat(run(commands, "compaction", "--keep", "1").written()).isEqualTo("compacted revision 3\n");
            }
            assertThat(program.commandFails("compaction --keep 1 --user root:wrong")
                            .errorText())
                    .contains("invalid user ID or password");
            assertThat(program.commandFails("compaction 3 --user root:pw").errorText())
                    .contains("already gone")
                    .doesNotContain("revision 3 or later");
        }
    }

    /** @return the revision of the first */
    private static long put(EtcdClient client, int count) {
        long last = 0;
        for (int i = 0; i < count; i++) {
            last = client.keys()
                    .put(PutRequest.of(KEY, Bytes.of("v" + i)))
                    .header()
                    .revision();
        }
        return last - count + 1;
    }

    private static boolean readable(EtcdClient client, long revision) {
        try {
            client.keys().range(RangeRequest.of(KeyRange.single(KEY)).withRevision(revision));
            return true;
        } catch (OperatorException e) {
            return false;
        }
    }

    private static FakeInvocation run(KvCommands commands, String... words) throws Exception {
        FakeInvocation invocation = new FakeInvocation(Lines.bind(commands, words), OutputFormat.SIMPLE);
        invocation.command().handler().run(invocation);
        return invocation;
    }

    private void asksAtThePrompt(EtcdCluster etcd) {
        StateDirectory state = new StateDirectory(home);
        var resolver = new SessionResolver(
                Map.of("ETCDCTL_ENDPOINTS", etcd.endpoints().getFirst().text(), "ETCDCTL_DIAL_TIMEOUT", "30s"),
                new ContextStore(state));
        Sessions sessions = new Sessions(resolver.forConsole(SettingValues.NONE));
        try (Connections connections = new Connections(sessions, new GrpcClients())) {
            var commands = new KvCommands(
                    connections, sessions, new SizeLog(state, clock), new UndoJournal(state, sessions, clock), false);
            for (String extent : List.of("3", "--keep=1")) {
                var declining = new FakeInvocation(Lines.bind(commands, "compaction", extent), OutputFormat.SIMPLE)
                        .atTerminal()
                        .typing("no");

                assertThatThrownBy(() -> declining.command().handler().run(declining))
                        .hasMessage("nothing was changed");
                assertThat(String.join(" ", declining.notes())).contains("All history", "kv revert --last");
            }
        }
    }
}
