package dev.quorate.feature.admin.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.SettingValues;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import dev.quorate.testing.SandboxTurn;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What {@code auth enable}, {@code user passwd} and {@code user delete} say at a terminal before they act. */
@ExtendWith(SandboxTurn.class)
class CutOffNoticeIT {

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        program().run("sandbox", "down", "--purge", "--yes");
    }

    @Test
    void namesTheClientsThatTheEvidencePointsToAndNeverSaysThatThereAreNone() {
        program().scriptSucceeds("""
                sandbox up --members 1
                put /service/main/initialize 1; put /service/main/config "{}"; put /registry/pods/a 1
                role add db; role grant-permission db readwrite /service/ --prefix
                user add db:pw; user grant-role db db; user add idle:pw; user add root:pw
                user add client --no-password; role add root; user grant-role client root
                pki issue db --profile client; pki issue stranger --profile client
                """);

        assertThat(declined(Map.of(), "auth enable"))
                .contains("Patroni (/service/main/) must log in. Without etcd, it demotes its primary")
                .contains("so their clients need a password: stranger.");
        assertThat(declined(Map.of(), "user passwd db"))
                .as("without authentication")
                .isEmpty();
        program().succeeds("auth", "enable");

        assertThat(declined(Map.of(), "user passwd db"))
                .contains("Patroni (/service/main/) may log in as db", "add a second user")
                .doesNotContain("Kubernetes", "certificates log in");
        assertThat(declined(Map.of(), "user delete db"))
                .contains("Patroni (/service/main/) may log in as db", "certificates log in as db: db.");
        assertThat(declined(Map.of(), "user delete idle"))
                .contains("other clients may be affected too")
                .doesNotContain("Patroni");
        assertThat(declined(Map.of(EtcdctlMode.VARIABLE, "1"), "user passwd db"))
                .as("as etcdctl")
                .isEmpty();
        assertThat(notes(Map.of(), "user delete idle", false))
                .contains("every client that logs in as idle will be refused");
        assertThat(program().succeeds("user", "delete", "db").error())
                .as("in a script")
                .isEmpty();
    }

    /** The notes of {@code command} at a terminal, where the operator declines, or mistypes the password. */
    private String declined(Map<String, String> variables, String command) {
        return notes(variables, command, true);
    }

    /** @param atPrompt if not, the command is run by a shell script, and must succeed without an answer */
    private String notes(Map<String, String> variables, String command, boolean atPrompt) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("QUORATE_HOME", home.toString());
        try (var shared = new SharedServices(
                environment,
                new WorkingClock(Clock.systemUTC()),
                new GrpcClients(),
                _ -> new char[0],
                SshQuestions.nobody())) {
            Values values = Lines.bind(
                    new AccessFeature(shared, List.of("false"))
                            .commands().stream()
                                    .flatMap(group -> group.commands().stream())
                                    .toList(),
                    List.of(command.split(" ")));
            FakeInvocation invocation = new FakeInvocation(values, OutputFormat.SIMPLE).atTerminal();
            if (atPrompt) {
                shared.sessions().change(shared.resolver().forConsole(SettingValues.NONE));
                invocation.typing("no", "another password");
            }

            assertThat(catchThrowable(() -> values.command().handler().run(invocation)))
                    .matches(thrown -> atPrompt ? thrown instanceof OperatorException : thrown == null);
            return String.join("\n", invocation.notes());
        }
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
