package dev.quorate.feature.admin.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.terminal.TerminalDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The trial of {@code auth enable} ends by itself, whatever happens to the console. */
class AuthWatchdogE2E {

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"KILL, 10m", "STOP, 4s"})
    void authenticationIsDisabledWithoutTheConsole(String signal, String limit) throws Exception {
        assertDisabledAfter(limit, (_, _) -> Shell.run(home, List.of("sh", "-c", "kill -" + signal + " $(cat pid)")));
    }

    @Test
    void authenticationIsDisabledLaterIfEtcdDoesNotAnswerTheConsole() throws Exception {
        assertDisabledAfter("10m", (console, member) -> {
            member.freeze();
            console.enter("no").await("may still be enabled");
            member.thaw();
        });
    }

    /** What happens while the console waits for the confirmation. */
    private interface Fault {
        void cause(TerminalDriver console, EtcdServer member) throws Exception;
    }

    private void assertDisabledAfter(String limit, Fault fault) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_6)
                        .with("--bcrypt-cost=4")
                        .start();
                EtcdClient client = new GrpcClients().connect(etcd.settings())) {
            client.access().addUser("root", "s3cr3t");
            try (TerminalDriver console = TerminalDriver.program(
                            "sh",
                            "-c",
                            "echo $$ >pid; exec \"$0\" auth enable --confirm-within $1",
                            Path.of("scripts", "quorate").toAbsolutePath().toString(),
                            limit)
                    .environment(
                            "ETCDCTL_ENDPOINTS", etcd.endpoints().getFirst().text())
                    .environment("QUORATE_HOME", home.toString())
                    .directory(home)
                    .timeout(Duration.ofSeconds(90))
                    .start()) {
                console.await("yes");
                console.enter("yes").await("Password for root");
                console.enter("s3cr3t").await("Keep authentication enabled?");

                fault.cause(console, etcd.server(0));

                assertThat(new Polling(Sleeper.real(), Duration.ofSeconds(60), Duration.ofMillis(200))
                                .until(() -> needsNoLogin(client)))
                        .isTrue();
            }
        }
    }

    private static boolean needsNoLogin(EtcdClient client) {
        try {
            return client.access().users().names().equals(List.of("root"));
        } catch (OperatorException e) {
            return false;
        }
    }
}
