package dev.quorate.feature.admin.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adoption.StatefulSetChoice;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.statefulset.StatefulSetTunnels;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.ClusterContexts;
import dev.quorate.session.Connections;
import dev.quorate.session.Context;
import dev.quorate.session.ContextStore;
import dev.quorate.session.PasswordPrompt;
import dev.quorate.session.Protection;
import dev.quorate.session.Protection.State;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContextCommandsTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final String URL = "http://10.0.0.1:2379";

    @TempDir
    Path home;

    private final List<EtcdSettings> connected = new ArrayList<>();
    private FakeCluster cluster = new FakeCluster(URL).member(1, "etcd1", URL).answering(URL, 1, 1, 9);
    private ContextStore contexts;
    private SessionResolver resolver;
    private Sessions sessions;
    private Connections connections;
    private final List<String> asked = new ArrayList<>();
    private Protection protection;
    private List<CommandSpec> commands;

    @BeforeEach
    void wire() {
        contexts = new ContextStore(new StateDirectory(home));
        resolver = new SessionResolver(Map.of("ETCDCTL_WRITE_OUT", "json"), contexts);
        protection = new Protection(contexts, Clock.fixed(NOW, ZoneOffset.UTC));
        sessions = new Sessions(resolver.forOneLine());
        connections = new Connections(sessions, this::connect, new Person());
        commands = List.<CommandGroup>of(
                        new ConnectCommands(
                                new ClusterConnector(sessions, resolver, contexts, connections),
                                new StatefulSetChoice(
                                        Map.of(),
                                        new StatefulSetTunnels(Tunnels.NONE),
                                        sessions,
                                        resolver,
                                        _ -> connections.client())),
                        new ContextCommands(
                                sessions, resolver, contexts, new ContextGuard(contexts, sessions, connections)),
                        new ProtectionCommands(sessions, contexts, protection),
                        new SettingCommands(sessions, resolver, connections))
                .stream()
                .flatMap(group -> group.commands().stream())
                .toList();
    }

    private FakeCluster connect(EtcdSettings settings) {
        connected.add(settings);
        return cluster;
    }

    @Test
    void movesToAClusterThatAnswers() throws Exception {
        FakeInvocation invocation = run("connect", "10.0.0.1:2379,10.0.0.2:2379", "10.0.0.3:2379");

        assertThat(sessions.standing().endpointList()).isEqualTo("10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379");
        assertThat(invocation.written()).isEqualTo("c1, 1 of 1 healthy, etcd 3.5.16, leader etcd1, quorum\n");
        assertThat(contexts.names()).isEmpty();
    }

    @Test
    void staysWhereItIsWhenNothingAnswers() {
        cluster = new FakeCluster(URL);

        assertThatThrownBy(() -> run("connect", "10.0.0.1:2379")).isInstanceOfSatisfying(OperatorException.class, e -> {
            assertThat(e.failure().what()).isEqualTo("nothing listens at " + URL);
            assertThat(e.failure().hint()).isEqualTo("is etcd running there?");
        });
        assertThat(sessions.standing().endpointList()).isEqualTo("127.0.0.1:2379");
    }

    @Test
    void savesAConnectionAndUsesItFromThenOn() throws Exception {
        run("connect", "10.0.0.1:2379", "--save", "prod");

        assertThat(contexts.get("prod").values().find(SettingName.ENDPOINTS)).contains("10.0.0.1:2379");
        assertThat(sessions.standing().cluster()).contains("prod");
        assertThat(contexts.current()).map(Context::name).contains("prod");
    }

    @Test
    void savingAConnectionMovesNoOtherConsole() throws Exception {
        save("other", "o:2379");
        run("use", "other");

        FakeInvocation connected = run("connect", "10.0.0.1:2379", "--save", "prod");
        FakeInvocation saved = run("context", "save", "copy");

        assertThat(sessions.standing().cluster()).contains("copy");
        assertThat(contexts.names()).containsExactly("copy", "other", "prod");
        assertThat(contexts.current()).map(Context::name).contains("other");
        assertThat(connected.notes())
                .containsExactly("saved prod and switched this console to it; new consoles still start with other; to"
                        + " change that, run: use prod");
        assertThat(saved.notes()).last().asString().contains("new consoles still start with other");
    }

    @Test
    void refusesANameBeforeConnecting() {
        assertThatThrownBy(() -> run("connect", "10.0.0.1:2379", "--save", "a/b"))
                .hasMessage("\"a/b\" is not a valid context name");
        assertThat(connected).isEmpty();
    }

    @Test
    void savesTheUserAndNoPassword() throws Exception {
        sessions.change(resolver.with(sessions.standing(), SettingName.USER, "ann"));
        run("context", "save", "prod");

        run("use", "prod");

        assertThat(contexts.get("prod").values().find(SettingName.USER)).contains("ann");
        assertThat(contexts.get("prod").values().has(SettingName.PASSWORD)).isFalse();
    }

    @Test
    void movesBetweenContexts() throws Exception {
        save("prod", "p:2379");
        save("dev", "d:2379");

        FakeInvocation used = run("use", "dev");
        FakeInvocation list = run("context", "list");
        FakeInvocation current = run("context", "current");

        assertThat(sessions.standing().etcd().endpoints()).containsExactly(new Endpoint("d:2379"));
        assertThat(used.notes()).containsExactly("using dev: d:2379");
        assertThat(list.written()).isEqualTo("dev\nprod\n");
        assertThat(current.written()).isEqualTo("dev\n");
    }

    @Test
    void leavesAContext() throws Exception {
        save("prod", "p:2379");
        run("use", "prod");

        run("use", "--none");

        assertThat(sessions.standing().cluster()).isEmpty();
        assertThat(contexts.current()).isEmpty();
        assertThatThrownBy(() -> run("context", "current")).hasMessage("no context is in use");
    }

    @Test
    void leavesADeletedContextThatWasInUse() throws Exception {
        save("prod", "p:2379");
        run("use", "prod");

        run("context", "delete", "prod");

        assertThat(sessions.standing().cluster()).isEmpty();
        assertThat(contexts.names()).isEmpty();
    }

    @Test
    void setsAndTakesBack() throws Exception {
        run("set", "command-timeout", "30s");
        Duration set = sessions.standing().etcd().timeouts().command();
        run("unset", "command-timeout");

        assertThat(set).isEqualTo(Duration.ofSeconds(30));
        assertThat(sessions.standing().etcd().timeouts().command()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void unsetSaysWhatAppliesNow() throws Exception {
        run("set", "command-timeout", "30s");
        run("set", "user", "root");

        assertThat(run("unset", "command-timeout").notes())
                .containsExactly("command-timeout is now 5s (source: default)");
        assertThat(run("unset", "user").notes()).containsExactly("user is no longer set");
        assertThat(run("unset", "user").notes()).containsExactly("user is not set");
        assertThat(sessions.standing().login()).isEmpty();
    }

    @Test
    void unsetSaysWhyTheUserOfAContextRemainsAndHowToLogOut() throws Exception {
        var prod = new Context("prod", new SettingValues(Map.of(SettingName.ENDPOINTS, URL, SettingName.USER, "root")));
        sessions.change(resolver.using(sessions.standing(), prod));

        assertThat(run("unset", "user").notes())
                .containsExactly(
                        "user is still root (source: context prod), because unset only undoes set",
                        "to continue without a login, run: set user ''");
        run("set", "user", "");
        assertThat(sessions.standing().login()).isEmpty();
    }

    @Test
    void savesAPathThatWasSetAsAnAbsoluteOne() throws Exception {
        run("set", "password-file", "secrets/../pw");

        assertThat(resolver.contextOf(sessions.standing(), "prod").values().find(SettingName.PASSWORD_FILE))
                .contains(Path.of("pw").toAbsolutePath().toString());
    }

    @Test
    void refusesWhatCannotBeSet() {
        assertThatThrownBy(() -> run("set", "password", "x")).hasMessageContaining("which prompts for the password");
        assertThatThrownBy(() -> run("set", "hex", "maybe")).hasMessageContaining("invalid value \"maybe\" for hex");
        assertThat(sessions.standing().options().hex()).isFalse();
    }

    @Test
    void explainsSources() throws Exception {
        save("prod", "p:2379");
        run("use", "prod");
        run("set", "hex", "true");

        FakeInvocation invocation = run("context", "explain");

        assertThat(invocation.written())
                .contains("endpoints, p:2379, context prod\n")
                .contains("dial-timeout, 2s, default\n")
                .contains("write-out, json, ETCDCTL_WRITE_OUT\n")
                .contains("hex, true, set hex\n");
    }

    @Test
    void protectsTheContextInUseUntilItIsSaidOtherwise() throws Exception {
        save("prod", "p:2379");
        run("use", "prod");

        FakeInvocation invocation = run("protect");
        run("context", "save", "prod");

        assertThat(invocation.notes()).containsExactly("prod is protected");
        assertThat(protection.of(sessions.standing())).isEqualTo(new State.Locked("prod"));
        assertThat(run("context", "show").written()).contains("protected, true\n");
    }

    @Test
    void unlocksForAWhileAndNoLonger() throws Exception {
        save("prod", "p:2379");
        run("use", "prod");
        run("protect");

        FakeInvocation invocation = run("unlock", "15m", "INC-42:", "stale", "lock");

        assertThat(invocation.notes())
                .containsExactly("prod is unlocked until 2026-01-02T03:19:05Z, in this console or script only");
        assertThat(protection.of(sessions.standing())).isEqualTo(new State.Unlocked("prod", Duration.ofMinutes(15)));
        Protection later = new Protection(contexts, Clock.fixed(NOW.plus(Duration.ofMinutes(16)), ZoneOffset.UTC));
        assertThat(later.of(sessions.standing())).isEqualTo(new State.Locked("prod"));
    }

    @Test
    void unlocksNeitherWithoutReasonNorForever() {
        assertThatThrownBy(() -> run("unlock", "15m")).hasMessageContaining("unlock needs <reason>");
        assertThatThrownBy(() -> run("unlock", "15m", " ")).hasMessageContaining("a reason is required");
        assertThatThrownBy(() -> run("unlock", "9h", "x")).hasMessageContaining("at most 8h");
        assertThatThrownBy(() -> run("unlock", "0s", "x")).hasMessageContaining("more than 0");
    }

    @Test
    void takesProtectionAwayOnceTheNameIsTyped() throws Exception {
        save("prod", "p:2379");
        run("protect", "prod");

        assertThatThrownBy(() -> run("unprotect", "prod"))
                .hasMessageContaining("confirmation is required, but there is no terminal");
        assertThat(contexts.isProtected("prod")).isTrue();
        FakeInvocation invocation = line("unprotect", "prod").atTerminal().typing("prod");
        invocation.command().handler().run(invocation);

        assertThat(contexts.isProtected("prod")).isFalse();
    }

    @Test
    void deletingAProtectedContextWantsItsName() throws Exception {
        save("prod", "p:2379");
        run("protect", "prod");

        assertThatThrownBy(() -> run("context", "delete", "prod"))
                .hasMessageContaining("confirmation is required, but there is no terminal");
        assertThat(contexts.names()).containsExactly("prod");
        FakeInvocation invocation =
                line("context", "delete", "prod").atTerminal().typing("prod");
        invocation.command().handler().run(invocation);

        assertThat(contexts.names()).isEmpty();
    }

    @Test
    void onlyASavedContextCanBeProtected() {
        assertThatThrownBy(() -> run("protect"))
                .hasMessage("no context is in use, and only a saved context can be protected");
        assertThatThrownBy(() -> run("protect", "nope")).hasMessage("there is no context named \"nope\"");
    }

    @Test
    void asksForThePasswordAsSoonAsTheUserIsSet() throws Exception {
        save("prod", URL);
        run("use", "prod");

        run("set", "user", "root");

        assertThat(asked).containsExactly("Password for root: ");
    }

    @Test
    void aScriptIsAskedOnlyWhenItConnects() throws Exception {
        sessions.script(() -> run("set", "user", "root"));

        assertThat(asked).isEmpty();
    }

    @Test
    void keepsTheLoginOfEachClusterAndGoesBack() throws Exception {
        save("prod", URL);
        save("dev", "d:2379");
        run("use", "prod");
        run("set", "user", "root");

        run("use", "dev");
        assertThat(sessions.standing().login()).isEmpty();
        assertThat(run("use", "-").notes()).containsExactly("using prod as root: " + URL);
        assertThat(connections.login()).contains(new EtcdSettings.Credentials("root", "typed"));
        assertThat(asked).hasSize(1);
        assertThat(run("use", "-").notes()).containsExactly("using dev: d:2379");
        assertThat(run("use", "prod").notes()).containsExactly("using prod as root: " + URL);
    }

    @Test
    void sendsNoLoginToAContextWhoseEndpointsHaveChanged() throws Exception {
        save("prod", URL);
        run("use", "prod");
        run("set", "user", "root:secret");
        run("use", "--none");
        save("prod", "other:2379");

        run("use", "prod");

        assertThat(sessions.standing().login()).isEmpty();
    }

    @Test
    void goesBackToAConnectionThatWasNotSaved() throws Exception {
        assertThatThrownBy(() -> run("use", "-")).hasMessageContaining("no previous cluster");
        save("dev", "d:2379");
        run("connect", URL);
        run("use", "dev");

        run("use", "-");

        assertThat(sessions.standing().endpointList()).isEqualTo(URL);
    }

    @Test
    void pointsAProtectedContextAtAnotherClusterOnlyByForce() throws Exception {
        save("prod", "p:2379");
        run("protect", "prod");

        assertThatThrownBy(() -> run("connect", URL, "--save", "prod")).hasMessageContaining("a protected cluster");
        run("connect", URL, "p:2379");
        assertThatThrownBy(() -> run("context", "save", "prod")).hasMessageContaining("10.0.0.1:2379 belongs");
        assertThat(contexts.endpoints("prod")).containsExactly(new Endpoint("p:2379"));

        run("connect", URL, "--save", "prod", "--force");
        assertThat(contexts.endpoints("prod")).containsExactly(new Endpoint(URL));
    }

    @Test
    void aManagedClusterKeepsItsNameWithoutAContextButMayGetANewEndpoint() throws Exception {
        KnownCluster prod = described("10.0.0.7");
        JoinedMembers.keep(prod.clusterDirectory(), prod.spec());

        assertThatThrownBy(() -> run("connect", URL, "--save", "prod")).hasMessageContaining("a managed cluster");

        cluster.member(7, "etcd7", "http://10.0.0.7:2379");
        run("connect", URL, "--save", "prod");
        assertThat(contexts.endpoints("prod")).containsExactly(new Endpoint(URL));
    }

    @Test
    void aNewClusterCannotTakeAProtectedContext() throws Exception {
        save("prod", URL);
        run("protect", "prod");
        var guard = new ContextGuard(contexts, sessions, connections);

        guard.requireName(described("10.0.0.1"));
        assertThatThrownBy(() -> guard.requireName(described("10.0.0.7"))).hasMessageContaining("a protected cluster");
    }

    @Test
    void aJoinDropsTheContextOfAnotherClusterFromTheRunningCommandToo() throws Exception {
        run("connect", URL, "--save", "prod");
        var saved = new ClusterContexts(contexts, resolver, sessions, connections);

        Optional<EtcdSettings> afterwards = sessions.under(sessions.standing(), () -> {
            ContextGuard.of(saved).beforeJoining(line("connect", URL), described("10.0.0.7"), saved);
            return saved.connection("prod");
        });

        assertThat(afterwards).isEmpty();
        assertThat(contexts.names()).isEmpty();
    }

    @Test
    void aJoinKeepsAContextThatReachesTheMembersAtAnotherAddress() throws Exception {
        save("prod", URL);
        cluster.member(7, "etcd7", "http://10.0.0.7:2379");
        var saved = new ClusterContexts(contexts, resolver, sessions, connections);

        ContextGuard.of(saved).beforeJoining(line("connect", URL), described("10.0.0.7"), saved);

        assertThat(contexts.endpoints("prod")).containsExactly(new Endpoint(URL));
    }

    @Test
    void onlyThePromptAsksBeforeAnOrdinaryContextIsReplaced() throws Exception {
        save("dev", "d:2379");
        sessions.change(resolver.forConsole(SettingValues.NONE));
        FakeInvocation declined =
                line("connect", URL, "--save", "dev").atTerminal().typing("no");

        assertThatThrownBy(() -> declined.command().handler().run(declined)).hasMessage("nothing was changed");
        assertThat(contexts.endpoints("dev")).containsExactly(new Endpoint("d:2379"));

        sessions.script(() -> run("connect", URL, "--save", "dev"));
        assertThat(contexts.endpoints("dev")).containsExactly(new Endpoint(URL));
    }

    @Test
    void aScriptDoesNotPointTheDefaultContextToAnotherCluster() {
        save("dev", "d:2379");
        contexts.use("dev");

        assertThatThrownBy(() -> sessions.script(() -> run("connect", URL, "--save", "dev")))
                .hasMessageContaining("dev is the name of your default cluster");
        assertThat(contexts.endpoints("dev")).containsExactly(new Endpoint("d:2379"));
    }

    private KnownCluster described(String address) {
        Path file = home.resolve("clusters/prod/cluster.yaml");
        ClusterFile.write(file, "name: prod\nmembers: [{name: etcd7, address: %s}]\n".formatted(address), true);
        return KnownCluster.of(ClusterFile.read(file), contexts.stateDirectory());
    }

    private final class Person implements PasswordPrompt {
        @Override
        public char[] ask(String prompt) {
            asked.add(prompt);
            return "typed".toCharArray();
        }

        @Override
        public boolean person() {
            return true;
        }
    }

    private void save(String name, String endpoints) {
        contexts.save(new Context(name, new SettingValues(Map.of(SettingName.ENDPOINTS, endpoints))));
    }

    private FakeInvocation run(String... words) throws Exception {
        FakeInvocation invocation = line(words);
        invocation.command().handler().run(invocation);
        return invocation;
    }

    private FakeInvocation line(String... words) {
        return new FakeInvocation(Lines.bind(commands, List.of(words)), OutputFormat.SIMPLE);
    }
}
