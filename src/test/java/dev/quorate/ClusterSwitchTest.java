package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.run.FakeStreams;
import dev.quorate.session.Context;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingName.Owner;
import dev.quorate.session.SettingValues;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows a console from the cluster prod to another one, for every setting and every way to get there. */
class ClusterSwitchTest {

    private static final String PROD = "http://prod.invalid:2379";
    private static final String OTHER = "http://other.invalid:2379";

    /** A new setting fails the tests until it is listed here. */
    private static final Map<Owner, String> OWNERS = Map.of(
            Owner.ENDPOINTS,
            "user password password-file auth-jwt-token insecure-skip-tls-verify yes",
            Owner.CLUSTER,
            "endpoints cacert cert key statefulset context discovery-srv discovery-srv-name insecure-discovery"
                    + " insecure-transport",
            Owner.CONSOLE,
            "dial-timeout command-timeout keepalive-time keepalive-timeout max-request-bytes max-recv-bytes"
                    + " write-out compat hex expand debug history-values secret-words pager timing tunnel full dry-run");

    @TempDir
    private Path home;

    private final FakeCluster other =
            new FakeCluster(OTHER).member(1, "etcd1", OTHER).answering(OTHER, 1, 1, 9);
    private List<String> asked;
    private QuorateWiring program;

    @BeforeEach
    void saveContexts() {
        var contexts = new ContextStore(new StateDirectory(home));
        contexts.save(new Context("prod", SettingValues.NONE.with(SettingName.ENDPOINTS, PROD)));
        contexts.save(new Context("other", SettingValues.NONE.with(SettingName.ENDPOINTS, OTHER)));
        contexts.use("prod");
        openConsole(Map.of());
    }

    @AfterEach
    void close() {
        program.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "use other",
                "use other; exit 1",
                "use other; use missing",
                "use --none",
                "connect " + OTHER,
                "set endpoints " + OTHER
            })
    void aScriptThatSwitchesSaysWhereTheConsoleIs(String commands) throws IOException {
        Path script = Files.writeString(home.resolve("switch.quorate"), commands);

        assertThat(type("run " + script).error())
                .anyMatch(line -> line.matches(".*this console is still on (http://)?prod.*"));
        assertThat(sessions().standing().endpointList()).isEqualTo(PROD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"use other", "use --none", "context save new", "connect " + OTHER + " --save new"})
    void aScriptDoesNotChangeTheDefault(String command) throws IOException {
        var contexts = new ContextStore(new StateDirectory(home));
        Path script = Files.writeString(home.resolve("switch.quorate"), command);

        assertThat(type("run " + script).error()).noneMatch(line -> line.startsWith("Error"));
        assertThat(contexts.current().map(Context::name)).contains("prod");

        contexts.forgetCurrent();
        type("run " + script);
        assertThat(contexts.current()).isEmpty();
    }

    @Test
    void aScriptThatSwitchesBackSaysNothingAboutTheConsole() throws IOException {
        Path script = Files.writeString(home.resolve("switch.quorate"), "use other; use prod");

        assertThat(type("run " + script).error()).hasSize(2).allMatch(line -> line.startsWith("using "));
    }

    @Test
    void everySettingHasTheOwnerThatIsListedHere() {
        assertThat(SettingName.values())
                .allSatisfy(name -> assertThat(words(name.owner())).contains(name.word()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "use other; context explain",
                "use --none; context explain",
                "use -; context explain",
                "connect " + OTHER + "; context explain",
                "connect " + OTHER + " --save new; context explain",
                "context delete prod; context explain",
                "context explain --cluster other",
                "context explain --context ''",
                "run SCRIPT"
            })
    void onlyTheSettingsOfTheConsoleFollowASwitch(String commands) throws IOException {
        Path script = Files.writeString(home.resolve("script"), "use other\ncontext explain\n");
        type("use other; use prod");
        setEverything();

        assertThat(stillSet(commands.replace("SCRIPT", script.toString())))
                .containsExactlyInAnyOrderElementsOf(words(Owner.CONSOLE));
    }

    /** This is how {@code sandbox up}, {@code cluster up} and {@code cluster adopt} switch. */
    @Test
    void onlyTheSettingsOfTheConsoleFollowToAClusterThatWasBuiltOrAdopted() {
        EtcdSettings built = sessions().standing().etcd().withEndpoints(List.of(new Endpoint(OTHER)));
        setEverything();

        program.shared().clusterContexts().use("new", built, _ -> {});

        assertThat(stillSet("context explain")).containsExactlyInAnyOrderElementsOf(words(Owner.CONSOLE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"context explain --endpoints " + OTHER, "set endpoints " + OTHER + "; context explain"})
    void otherEndpointsGetNoLoginAndAreAskedAbout(String commands) {
        setEverything();

        assertThat(stillSet(commands)).contains("cacert", "hex").doesNotContainAnyElementsOf(words(Owner.ENDPOINTS));
    }

    @Test
    void endpointsOfTheSameClusterKeepEverything() {
        setEverything();

        assertThat(stillSet("context explain --endpoints %s,%s".formatted(OTHER, PROD)))
                .containsAll(words(Owner.ENDPOINTS));
    }

    @Test
    void aMemberThatTheClusterAdvertisesGetsTheLogin() {
        set(SettingName.USER, "ann:secret");

        assertThat(program.shared()
                        .resolver()
                        .narrowedTo(sessions().standing(), List.of(OTHER))
                        .login())
                .isPresent();
    }

    @Test
    void theLoginOfAContextOrOfTheEnvironmentStaysWithItsEndpoints() {
        SettingValues withLogin =
                SettingValues.NONE.with(SettingName.ENDPOINTS, PROD).with(SettingName.USER, "ann");
        program.shared().contexts().save(new Context("ann", withLogin));
        assertThat(type("use ann; context explain --endpoints " + OTHER).out()).doesNotContain("user, ann");

        program.close();
        openConsole(Map.of("ETCDCTL_ENDPOINTS", PROD, "ETCDCTL_USER", "ann", "ETCDCTL_PASSWORD", "secret"));

        assertThat(type("context explain").out()).contains("ETCDCTL_USER", "ETCDCTL_PASSWORD");
        assertThat(type("connect " + OTHER + "; context explain").out())
                .doesNotContain("ETCDCTL_USER", "ETCDCTL_PASSWORD");
    }

    @Test
    void aTypedPasswordIsNotSentToPodsOfTheSameNamesInAnotherKubernetes() {
        set(SettingName.STATEFULSET, "one");
        set(SettingName.USER, "ann");
        program.shared().connections().login();
        set(SettingName.STATEFULSET, "two");
        set(SettingName.USER, "ann");
        program.shared().connections().login();

        assertThat(asked).hasSize(2);
    }

    @Test
    void saysThatQuestionsAreOnAgain() {
        assertThat(type("set yes true; use prod").error()).noneMatch(line -> line.contains("questions"));
        assertThat(type("use other").error()).last().asString().startsWith("questions are on again");
    }

    @Test
    void asksAboutAnotherClusterThatACommandNames() {
        type("protect prod; protect other; set yes true; unprotect prod; unprotect other");

        assertThat(List.of("prod", "other"))
                .filteredOn(program.shared().contexts()::isProtected)
                .containsExactly("other");
    }

    @Test
    void aScriptKeepsItsOwnYesAndItsLoginAsInEarlierReleases() throws IOException {
        String commands = "set yes true; use other; set user ann:secret; context explain --endpoints " + PROD;
        Path script = Files.writeString(home.resolve("script"), commands);

        assertThat(new Program(home).scriptSucceeds(commands).output()).contains("set yes", "set user");
        assertThat(stillSet("set yes true; run " + script)).containsExactlyInAnyOrder("yes", "user");
    }

    @Test
    void aFailedSwitchSaysWhereTheConsoleIsAndSendsNoPasswordThere() {
        other.refusingLogins(new Failure("user name is empty", "set user NAME", ExitCode.ERROR, Refusal.NOT_LOGGED_IN));

        assertThat(type("connect " + OTHER).error().getLast())
                .startsWith("Hint: you are still on prod; ")
                .contains("--user NAME")
                .doesNotContain("set user");
        assertThat(type("use typo").error().getLast()).startsWith("Hint: you are still on prod; ");
        assertThat(type("member list --cluster other").error().getLast())
                .contains("--user NAME")
                .doesNotContain("set user");
        assertThat(type("use other; member list").error().getLast()).contains("set user");
    }

    private void openConsole(Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("QUORATE_HOME", home.toString());
        FakeStreams streams = new FakeStreams("").answering("first", "second");
        asked = streams.asked();
        program = QuorateWiring.of(new ProgramStart(List.of(), environment, streams.streams(), true), _ -> other);
        sessions().change(program.shared().resolver().forConsole(SettingValues.NONE));
    }

    /** The endpoints and the way to them come first, as they would drop what was set before. A context is not set but used. */
    private void setEverything() {
        set(SettingName.ENDPOINTS, PROD);
        set(SettingName.DISCOVERY_SRV, "");
        set(SettingName.STATEFULSET, "route");
        EnumSet.complementOf(EnumSet.of(
                        SettingName.ENDPOINTS, SettingName.DISCOVERY_SRV, SettingName.STATEFULSET, SettingName.CONTEXT))
                .forEach(name -> set(name, name.fallback().orElse(name == SettingName.FULL ? "true" : "value")));
    }

    private void set(SettingName name, String word) {
        sessions().change(program.shared().resolver().with(sessions().standing(), name, word));
    }

    /** The settings whose source, as {@code context explain} shows it, is {@code set}. */
    private List<String> stillSet(String commands) {
        return type(commands)
                .out()
                .lines()
                .filter(line -> line.contains(", set "))
                .map(line -> line.substring(0, line.indexOf(',')))
                .toList();
    }

    private FakeStreams type(String commands) {
        FakeStreams streams = new FakeStreams("");
        Lexer.lex(commands).lines().forEach(line -> program.console().executor().execute(line, streams.streams()));
        return streams;
    }

    private Sessions sessions() {
        return program.shared().sessions();
    }

    private static List<String> words(Owner owner) {
        return List.of(OWNERS.get(owner).split(" "));
    }
}
