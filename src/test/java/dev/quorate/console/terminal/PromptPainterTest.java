package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.prompt.SeenHealth;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.output.Palette;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Protection.State;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jline.utils.AttributedStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromptPainterTest {

    private static final State OPEN = new State.Open();
    private static final String NO_COLOUR = "\033[";

    private final PromptPainter painter = new PromptPainter(new TerminalStyle(true, Palette.BASIC));

    @Test
    void tellsClusterVotesLeaderAndAlarms() {
        assertThat(prompt("prod", health(2, 3, true, "etcd1", "NOSPACE"))).isEqualTo("prod ●2/3 L=etcd1 NOSPACE › ");
    }

    @Test
    void saysInWordsThatThereIsNoQuorum() {
        assertThat(prompt("prod", health(1, 3, false, null))).isEqualTo("prod ●1/3 NO-QUORUM › ");
    }

    @Test
    void showsThatCommandsAreRecorded() {
        var facts = new PromptFacts(
                session("prod"), Optional.empty(), OPEN, Optional.empty(), List.of(), true, Optional.empty());

        assertThat(painter.paint(facts, 100).toString()).isEqualTo("prod … RECORDING › ");
    }

    @Test
    void showsThatQuestionsAreOff(@TempDir Path home) {
        var resolver = new SessionResolver(Map.of(), new ContextStore(new StateDirectory(home)));
        Session session = resolver.forConsole(SettingValues.NONE.with(SettingName.YES, "true"));

        assertThat(painter.paint(facts(session, Optional.empty(), OPEN), 100).toString())
                .isEqualTo("quorate NO-QUESTIONS › ");
    }

    @Test
    void admitsThatItDoesNotKnowYet() {
        assertThat(prompt("prod", null)).isEqualTo("prod … › ");
    }

    @Test
    void saysThatNobodyAnswers() {
        assertThat(prompt("prod", new SeenHealth.Silent())).isEqualTo("prod NO-ANSWER › ");
        assertThat(prompt(null, new SeenHealth.Silent())).isEqualTo("quorate › ");
    }

    @Test
    void saysThatALoginIsNeeded() {
        assertThat(prompt("prod", new SeenHealth.LogIn())).isEqualTo("prod NOT-LOGGED-IN › ");
        assertThat(prompt(null, new SeenHealth.LogIn())).isEqualTo("127.0.0.1:2379 NOT-LOGGED-IN › ");
    }

    @Test
    void saysWhoLooksWhereThatOneMayNotSee() {
        assertThat(prompt("prod", new SeenHealth.NotPermitted("joe\033[2J"))).isEqualTo("prod (joe\\x1b[2J) › ");
    }

    @Test
    void withoutAClusterItIsTheProgramsOwn() {
        assertThat(prompt(null, null)).isEqualTo("quorate › ");
        assertThat(prompt(null, health(0, 1, false, null))).isEqualTo("quorate › ");
    }

    @Test
    void aClusterWithoutANameGoesByItsFirstEndpoint() {
        assertThat(prompt(null, health(1, 1, true, "m1"))).isEqualTo("127.0.0.1:2379 ●1/1 L=m1 › ");
    }

    @Test
    void aLongOneHasALineOfItsOwn() {
        String prompt = painter.paint(
                        facts(
                                session("production-europe-west"),
                                Optional.of(health(3, 3, true, "etcd-europe-1")),
                                OPEN),
                        60)
                .toString();

        assertThat(prompt).isEqualTo("production-europe-west ●3/3 L=etcd-europe-1\n› ");
    }

    @Test
    void isPlainWhereTheTerminalIs() {
        PromptPainter plain = new PromptPainter(new TerminalStyle(false, Palette.NONE));

        String prompt = plain.paint(facts(session("prod"), Optional.of(health(1, 3, false, null, "NOSPACE")), OPEN), 80)
                .toAnsi();

        assertThat(prompt).isEqualTo("prod *1/3 NO-QUORUM NOSPACE > ").doesNotContain(NO_COLOUR);
    }

    @Test
    void aNameCannotGiveTheTerminalOrders() {
        assertThat(prompt("prod", health(1, 1, true, "\033[2Jm1"))).isEqualTo("prod ●1/1 L=\\x1b[2Jm1 › ");
    }

    @Test
    void saysThatTheContextIsProtected() {
        assertThat(prompt(new State.Locked("prod"))).isEqualTo("prod ●3/3 L=m1 PROTECTED › ");
    }

    @Test
    void theProtectionIsInColourToo() {
        String prompt = painter.paint(facts(session("prod"), Optional.empty(), new State.Locked("prod")), 100)
                .toAnsi();

        assertThat(prompt).containsPattern("\\033\\[[0-9;]*35[0-9;]*m PROTECTED");
    }

    @Test
    void saysThatServersAreNotVerified() {
        EtcdSettings careless = new EtcdSettings(
                List.of(new Endpoint("https://e1:2379")),
                new EtcdSettings.Tls(Optional.empty(), Optional.empty(), Optional.empty(), true),
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Session session = new Session(Optional.of("prod"), careless, Session.Options.DEFAULT);

        String prompt = painter.paint(
                        facts(session, Optional.of(health(1, 1, true, "m1")), new State.Locked("prod")), 100)
                .toString();

        assertThat(prompt).isEqualTo("prod ●1/1 L=m1 UNVERIFIED PROTECTED › ");
    }

    @Test
    void countsDownHowLongItIsUnlocked() {
        assertThat(prompt(new State.Unlocked("prod", Duration.ofMinutes(15)))).contains(" UNLOCKED 15m ›");
        assertThat(prompt(new State.Unlocked("prod", Duration.ofSeconds(61)))).contains(" UNLOCKED 2m ›");
        assertThat(prompt(new State.Unlocked("prod", Duration.ofSeconds(60)))).contains(" UNLOCKED 60s ›");
        assertThat(prompt(new State.Unlocked("prod", Duration.ofMillis(1)))).contains(" UNLOCKED 1s ›");
    }

    @ParameterizedTest
    @CsvSource({"14,prod … ›", "13,prod … CERT 13d ›", "0,prod … CERT <1d ›", "-1,prod … CERT-EXPIRED ›"})
    void showsTheDaysOfTheClientCertificateWhenTheyAreFew(long days, String expected) {
        var facts = new PromptFacts(
                session("prod"), Optional.empty(), OPEN, Optional.of(days), List.of(), false, Optional.empty());

        assertThat(painter.paint(facts, 80).toString()).isEqualTo(expected + " ");
    }

    @Test
    void aContextHasItsOwnColourAndIsRedIfProtected() {
        assertThat(colourOf("prod", OPEN)).isNotEqualTo(colourOf("test", OPEN));
        assertThat(colourOf("prod", new State.Locked("prod")))
                .isEqualTo(AttributedStyle.BOLD.foreground(AttributedStyle.RED));
    }

    private AttributedStyle colourOf(String context, State protection) {
        return painter.paint(facts(session(context), Optional.empty(), protection), 80)
                .styleAt(0);
    }

    private String prompt(State protection) {
        return painter.paint(facts(session("prod"), Optional.of(health(3, 3, true, "m1")), protection), 100)
                .toString();
    }

    @ParameterizedTest
    @CsvSource({"SPLIT, SPLIT", "OLDER_DATA, DATA-LOST", "CORRUPT, CORRUPT", "MIXED_VERSIONS, MIXED-VERSIONS"})
    void namesAConditionThatTheVotesDoNotShow(ClusterCondition condition, String word) {
        var health = new ClusterHealth(
                Optional.empty(), 3, 3, 3, true, Optional.of("etcd1"), List.of(), Diagnosis.of(condition));

        assertThat(prompt("prod", health)).isEqualTo("prod ●3/3 L=etcd1 " + word + " › ");
    }

    private String prompt(String cluster, SeenHealth health) {
        return painter.paint(facts(session(cluster), Optional.ofNullable(health), OPEN), 100)
                .toString();
    }

    private static ClusterHealth health(int healthy, int total, boolean quorum, String leader, String... alarms) {
        ClusterCondition condition = quorum ? ClusterCondition.HEALTHY : ClusterCondition.NO_QUORUM;
        return new ClusterHealth(
                Optional.empty(),
                healthy,
                healthy,
                total,
                quorum,
                Optional.ofNullable(leader),
                List.of(alarms),
                Diagnosis.of(condition));
    }

    private static Session session(String cluster) {
        EtcdSettings etcd = new EtcdSettings(
                List.of(new Endpoint("127.0.0.1:2379")),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        return new Session(Optional.ofNullable(cluster), etcd, Session.Options.DEFAULT);
    }

    private static PromptFacts facts(Session session, Optional<SeenHealth> health, State protection) {
        return new PromptFacts(session, health, protection, Optional.empty(), List.of(), false, Optional.empty());
    }

    @Test
    void countsTheMembersThatRespondIfThereIsNoQuorum() {
        var health = new ClusterHealth(
                Optional.empty(),
                0,
                1,
                3,
                false,
                Optional.empty(),
                List.of(),
                health(0, 3, false, null).diagnosis());

        assertThat(prompt("prod", health)).isEqualTo("prod ●1/3 NO-QUORUM › ");
    }
}
