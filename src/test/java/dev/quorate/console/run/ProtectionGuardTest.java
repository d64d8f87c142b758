package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobScope;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.script.Script;
import dev.quorate.console.script.ScriptRunner;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.session.Context;
import dev.quorate.session.Protection;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtectionGuardTest {

    private static final String REFUSED = "Error: prod is protected, so put was not run";

    @TempDir
    private Path home;

    private final List<String> ran = new ArrayList<>();
    private final FakeStreams streams = new FakeStreams("");
    private ShellFixture shell;

    @BeforeEach
    void standInAProtectedContext() {
        shell = new ShellFixture(
                home,
                CommandSpec.named("load", "Loads")
                        .effect(Effect.WRITES)
                        .onProtected(OnProtected.NEVER)
                        .runs(invocation -> ran.add("load")),
                CommandSpec.named("wipe", "Wipes")
                        .effect(Effect.DESTROYS)
                        .onProtected(OnProtected.NEEDS_UNLOCK)
                        .runs(invocation -> ran.add("wipe")),
                CommandSpec.named("practise", "Practises")
                        .effect(Effect.DESTROYS)
                        .onProtected(OnProtected.RUNS)
                        .runs(invocation -> ran.add("practise")),
                CommandSpec.named("harm", "Crashes the practice cluster")
                        .effect(Effect.DISRUPTS)
                        .changes(values -> new ChangeTarget.Named("practice"))
                        .runs(invocation -> ran.add("harm")),
                CommandSpec.named("copy", "Copies to another cluster")
                        .effect(Effect.DESTROYS)
                        .changes(values -> new ChangeTarget.Reached(List.of("https://10.0.0.1:2379")))
                        .runs(invocation -> ran.add("copy")),
                CommandSpec.named("defrag", "Defragments")
                        .effect(Effect.DISRUPTS)
                        .runs(invocation -> ran.add("defrag")));
        Context prod = new Context("prod", new SettingValues(Map.of(SettingName.ENDPOINTS, "10.0.0.1:2379")));
        shell.contexts.save(prod);
        shell.sessions.change(shell.resolver.using(shell.sessions.standing(), prod));
        shell.protection.protect("prod");
    }

    @Test
    void readingIsFree() {
        assertThat(shell.run("get k", streams).succeeded()).isTrue();
    }

    @Test
    void refusesAWriteWhereNobodyCanBeAsked() {
        Outcome outcome = shell.run("put k v", streams);

        assertThat(outcome.status()).isEqualTo(3);
        assertThat(shell.commands.ran).isEmpty();
        assertThat(streams.error())
                .containsExactly(
                        REFUSED,
                        "Hint: first unlock the cluster in the same console or script: unlock 15m REASON; --yes"
                                + " does not override protection");
    }

    @Test
    void yesOnTheLineIsNoAnswer() {
        streams.answering("yes");

        assertThat(shell.run("put k v --yes", streams).status()).isEqualTo(3);
        assertThat(shell.commands.ran).isEmpty();
    }

    @Test
    void asksAPersonByTheNameOfTheCluster() {
        streams.answering("yes");

        assertThat(shell.run("put k v", streams).succeeded()).isTrue();
        assertThat(shell.commands.ran).containsExactly("put");
        assertThat(streams.error()).containsExactly("prod is protected, and put makes changes");
        assertThat(streams.asked()).containsExactly("Continue? (yes/no) ");
    }

    @Test
    void anythingButYesIsNo() {
        streams.answering("");

        assertThat(shell.run("put k v", streams).status()).isEqualTo(5);
        assertThat(shell.commands.ran).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"member remove m1, prod, 0", "member remove m1, yes, 5", "defrag, yes, 0", "defrag, prod, 5"})
    void whatCanDestroyWantsTheNameTyped(String line, String answer, int status) {
        streams.answering(answer);

        assertThat(shell.run(line, streams).status()).isEqualTo(status);
    }

    @Test
    void letsEverythingThroughWhileUnlocked() {
        shell.protection.unlock("prod", Duration.ofMinutes(15));

        assertThat(shell.run("put k v", streams).succeeded()).isTrue();
        assertThat(shell.run("wipe", streams).succeeded()).isTrue();
        assertThat(streams.error()).isEmpty();
    }

    @Test
    void protectingAgainLocks() {
        shell.protection.unlock("prod", Duration.ofMinutes(15));
        shell.protection.protect("prod");

        assertThat(shell.run("put k v", streams).status()).isEqualTo(3);
    }

    @Test
    void whatNeverRunsIsRefusedUnlockedToo() {
        streams.answering("prod", "prod");

        assertThat(shell.run("load", streams).status()).isEqualTo(3);
        shell.protection.unlock("prod", Duration.ofMinutes(15));
        assertThat(shell.run("load", streams).status()).isEqualTo(3);

        assertThat(ran).isEmpty();
        assertThat(streams.error())
                .contains("Error: prod is protected, and load is never allowed on a protected cluster");
    }

    @Test
    void someThingsNeedAnUnlockAndNoAnswerIsEnough() {
        streams.answering("prod");

        assertThat(shell.run("wipe", streams).status()).isEqualTo(3);
        assertThat(ran).isEmpty();
    }

    @Test
    void whatDoesNotTouchTheClusterInUseIsFree() {
        assertThat(shell.run("practise", streams).succeeded()).isTrue();
    }

    @Test
    void whatChangesANamedClusterIsJudgedByThatOne() {
        save("practice", "127.0.0.1:2379");

        assertThat(shell.run("harm", streams).succeeded()).isTrue();
        shell.protection.protect("practice");

        assertThat(shell.run("harm", streams).status()).isEqualTo(3);
        assertThat(ran).containsExactly("harm");
        assertThat(streams.error())
                .contains("Hint: use practice, and first unlock the cluster in the same console or script: unlock"
                        + " 15m REASON; --yes does not override protection");
    }

    @Test
    void aClusterIsProtectedUnderEveryNameThatReachesIt() {
        Context other = save("other", "http://10.0.0.1:2379,10.0.0.9:2379");

        assertThat(shell.run("put k v --context other", streams).status()).isEqualTo(3);
        shell.sessions.change(shell.resolver.using(shell.sessions.standing(), other));
        assertThat(shell.run("put k v", streams).status()).isEqualTo(3);
        shell.sessions.change(shell.resolver.withoutContext(shell.sessions.standing()));
        assertThat(shell.run("put k v --endpoints 10.0.0.1:2379", streams).status())
                .isEqualTo(3);

        assertThat(shell.commands.ran).isEmpty();
    }

    @Test
    void whatIsWrittenToAProtectedClusterFromAnotherIsAskedAbout() {
        Context other = save("other", "10.9.9.9:2379");
        shell.sessions.change(shell.resolver.using(shell.sessions.standing(), other));

        assertThat(shell.run("copy", streams).status()).isEqualTo(3);
        assertThat(ran).isEmpty();
    }

    private Context save(String name, String endpoints) {
        Context context = new Context(name, new SettingValues(Map.of(SettingName.ENDPOINTS, endpoints)));
        shell.contexts.save(context);
        return context;
    }

    @Test
    void anotherContextOfALineIsJudgedByItself() {
        shell.contexts.save(new Context("dev", new SettingValues(Map.of(SettingName.ENDPOINTS, "d:2379"))));

        assertThat(shell.run("put k v --context dev", streams).succeeded()).isTrue();
        shell.sessions.change(shell.resolver.withoutContext(shell.sessions.standing()));
        assertThat(shell.run("put k v --context prod", streams).status()).isEqualTo(3);
    }

    @Test
    void otherMembersOfTheSameClusterAreProtectedToo() {
        assertThat(shell.run("put k v --endpoints 10.0.0.2:2379", streams).status())
                .isEqualTo(3);
    }

    @Test
    void lookingAtWhatWouldBeDoneIsFree() {
        assertThat(shell.run("put k v --dry-run", streams).succeeded()).isTrue();
    }

    @Test
    void aScriptIsRefusedEvenWithAPersonAtTheTerminal() {
        streams.answering("yes");
        Script script = shell.reader.read(
                "s",
                "get k\nput k v",
                new ScriptVariables(Map.of(), Map.of()),
                streams.streams().error());

        assertThatThrownBy(() -> shell.runner.run(
                        script, new ScriptRunner.Options(false, false, false, Map.of()), streams.streams()))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("prod is protected, so put was not run");
        assertThat(shell.commands.ran).containsExactly("get");
    }

    @Test
    void aRefusedLineIsInTheAuditLog() throws IOException {
        shell.run("put k v", streams);

        assertThat(shell.auditLines()).last().asString().contains("\"cluster\":\"prod\"", "\"status\":3");
    }

    private static <T> T inJob(Supplier<T> work) {
        return new JobScope(Clock.systemUTC(), Clock.systemUTC()).run(work);
    }

    @Test
    void aJobUnlocksOnlyForItself() {
        Protection.State inJob = inJob(() -> {
            shell.protection.unlock("prod", Duration.ofHours(1));
            return shell.protection.of("prod");
        });

        assertThat(inJob).isInstanceOf(Protection.State.Unlocked.class);
        assertThat(shell.protection.of("prod")).isInstanceOf(Protection.State.Locked.class);
    }

    @Test
    void theAnswerToAJobIsRefusedIfItsClusterWasLockedMeanwhile() throws Exception {
        shell.protection.unlock("prod", Duration.ofHours(1));
        var guard = new ProtectionGuard(shell.protection, shell.sessions.standing(), false);
        var parsed = shell.binder.bind(SourceText.ofArguments(List.of("defrag")));

        assertThatThrownBy(() -> inJob(() -> guard.asking(parsed, () -> {
                    shell.protection.protect("prod");
                    return "yes";
                })))
                .hasMessageContaining("prod became protected while defrag was waiting");
    }
}
