package dev.quorate.feature.admin.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Connections;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code auth enable} at a terminal, on a real member, with a watchdog that does not start. */
class AuthTrialIT {

    private static final GrpcClients CLIENTS = new GrpcClients();

    private EtcdCluster etcd;
    private EtcdSettings settings;

    @AfterEach
    void stop() {
        etcd.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void keepsAuthenticationOnlyIfTheLoginWorksAndTheOperatorConfirms(String version) throws Exception {
        start(EtcdCluster.of(version));

        assertUndone("test login failed", invocation -> invocation.atTerminal().typing("yes", "wrong", "yes"));
        assertUndone("test login failed", invocation -> invocation.atTerminal().typing("yes", "", "yes"));
        assertUndone("test login failed", invocation -> invocation, "--verify-login");
        assertUndone(
                "you did not confirm", invocation -> invocation.atTerminal().typing("yes", "secret", "no"));
        assertUndone(
                "you did not confirm", invocation -> invocation.atTerminal().typing("yes", "secret"));
        assertUndone(
                "you did not confirm",
                invocation -> invocation.atTerminal().typing("yes", "secret").thenSilent(),
                "--confirm-within=100ms");
        enable(invocation -> invocation.atTerminal().typing("yes", "secret", "yes"));

        assertThatThrownBy(this::users).isInstanceOf(OperatorException.class);
        settings = settings.withCredentials(new Credentials("root", "secret"));
        assertThat(users()).containsExactly("root");
    }

    @Test
    void acceptsRootsCertificateAndNeverDisablesWhatWasEnabledBefore() throws Exception {
        start(EtcdCluster.of(EtcdBinaries.V3_5).mutualTls());

        enable(invocation -> invocation.atTerminal().typing("yes", "", "yes"));
        enable(invocation -> invocation.atTerminal().typing("yes", "wrong", "no"));

        try (EtcdClient client = CLIENTS.connect(settings)) {
            assertThat(client.access().status().enabled()).isTrue();
        }
    }

    private void start(EtcdCluster.Builder cluster) {
        etcd = cluster.with("--bcrypt-cost=4").start();
        settings = etcd.settings().withTimeouts(new Timeouts(Duration.ofSeconds(20), Duration.ofSeconds(20)));
        try (EtcdClient client = CLIENTS.connect(settings)) {
            client.access().addUser("root", "secret");
        }
    }

    private void assertUndone(String message, UnaryOperator<FakeInvocation> operator, String... flags) {
        assertThatThrownBy(() -> enable(operator, flags)).hasMessageContaining(message);
        assertThat(users()).as("users, read without a login").containsExactly("root");
    }

    private void enable(UnaryOperator<FakeInvocation> operator, String... flags) throws Exception {
        Sessions sessions = new Sessions(new Session(Optional.empty(), settings, Session.Options.DEFAULT));
        try (Connections connections = new Connections(sessions, CLIENTS)) {
            Values values = Lines.bind(
                    new AuthCommands(
                                    connections,
                                    new AuthGuard(sessions, connections, CLIENTS, List.of("false"), (_, _) -> {}),
                                    _ -> {},
                                    _ -> {})
                            .commands(),
                    Stream.concat(Stream.of("auth", "enable"), Stream.of(flags)).toList());
            values.command().handler().run(operator.apply(new FakeInvocation(values, OutputFormat.SIMPLE)));
        }
    }

    private List<String> users() {
        try (EtcdClient client = CLIENTS.connect(settings)) {
            return client.access().users().names();
        }
    }
}
