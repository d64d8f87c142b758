package dev.quorate.console.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Catalogs;
import dev.quorate.Program;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.console.help.HelpExamples;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.SecretReferences;
import dev.quorate.console.script.CommandChecker;
import dev.quorate.console.script.PromptStatements;
import dev.quorate.console.script.ScriptReader;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.testing.MovableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordingTest {

    @TempDir
    private Path home;

    private final List<String> notes = new ArrayList<>();
    private Recording recording;
    private Path file;

    @BeforeEach
    void makeRecording() {
        Sessions sessions =
                new Sessions(new SessionResolver(Map.of(), new ContextStore(new StateDirectory(home))).forOneLine());
        Binder binder = new Binder(Catalogs.real(home));
        var member =
                new Member(0x8e9e05c52164694dL, "etcd1", List.of("http://a:2380"), List.of("http://a:2379"), false);
        recording =
                new Recording(sessions, new MovableClock(Instant.EPOCH), () -> binder, new FakeValues(List.of(member)));
        var reader = new ScriptReader(new CommandChecker(binder, () -> false, SecretReferences.in(Map.of())));
        recording.attach(new PromptStatements(
                () -> reader,
                () -> {
                    throw new AssertionError("a recording runs no script");
                },
                Map.of()));
        file = home.resolve("session.q");
    }

    private void type(String typed, int status) {
        for (SourceText line : Lexer.lex(typed).lines()) {
            recording.of(new Recording.Typed(line, false), notes::add, () -> new Outcome(status, false), () -> false);
        }
    }

    @Test
    void writesWhatRanAsAScript() throws IOException {
        type("get before", 0);
        recording.start(file);
        type("put k 'a b'; member remove 8e9e05c52164694d", 0);
        type("get missing --fail-missing", 7);
        recording.stop();
        type("get after", 0);

        assertThat(Files.readString(file)).isEqualTo("""
                # Recorded on the cluster 127.0.0.1:2379 (127.0.0.1:2379, ID c1d) at 1970-01-01T00:00:00Z.
                put k 'a b'
                member remove etcd1
                # Failed with status 7:
                #   get missing --fail-missing
                """);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(notes).isEmpty();
    }

    @Test
    void aWatchThatWasStoppedWithCtrlCHasNotFailed() throws IOException {
        recording.start(file);
        var watch = new Recording.Typed(Lexer.lex("watch k").lines().getFirst(), false);

        recording.of(watch, notes::add, () -> new Outcome(ExitCode.INTERRUPTED.status(), false), () -> true);

        assertThat(Files.readString(file)).endsWith("# Ran until it was stopped from the keyboard:\n#   watch k\n");
    }

    @Test
    void refersToSecretsAndKeepsEverythingElseAsItWasMeant() throws IOException {
        String typed = "put $HOME \"${x}\" ; put '$a' $'\\x24b' ; txn <<END\n$c\nEND\n";
        recording.start(file);
        type(typed, 0);
        type("user add ann:s3cret; user add bob --new-user-password s3cret", 0);

        String script = Files.readString(file);
        List<SourceText> replayed = Lexer.lex(
                        script, new ScriptVariables(Map.of(), Map.of("SECRET_1", "x y", "SECRET_2", "z")))
                .lines();

        assertThat(script).doesNotContain("s3cret").contains("export SECRET_1\nuser add ann:${env:SECRET_1}\n");
        assertThat(replayed.subList(0, 3))
                .extracting(SourceText::texts)
                .isEqualTo(
                        Lexer.lex(typed).lines().stream().map(SourceText::texts).toList());
        assertThat(replayed.get(2).input()).contains("$c\n");
        assertThat(replayed.get(3).texts()).containsExactly("user", "add", "ann:x y");
        assertThat(replayed.get(4).texts()).containsExactly("user", "add", "bob", "--new-user-password", "z");
    }

    @Test
    void refersToSecretsOfTheShellAsTheShellDoes() throws IOException {
        recording.start(file);
        type("get a | curl -u ann:s3cret x; !curl --token s3cret $HOME", 0);
        recording.stop();

        assertThat(Files.readString(file))
                .contains("get a | curl -u ann:${SECRET_1} x\n", "!curl --token ${SECRET_2} $HOME\n");
    }

    @Test
    void refersToSecretsInTheTextBelowALine() throws IOException {
        recording.start(file);
        type("put /db/password <<END\ns3cret\nEND\n", 0);
        recording.stop();

        assertThat(Files.readString(file)).endsWith("""
                # Needs a secret in the environment: export SECRET_1
                put /db/password <<END
                ${env:SECRET_1}
                END
                """).doesNotContain("s3cret");
    }

    @Test
    void aLineThatTheOperatorHadToEndIsAComment() throws IOException {
        recording.start(file);

        recording.of(
                new Recording.Typed(Lexer.lex("top").lines().getFirst(), false),
                notes::add,
                () -> new Outcome(0, false),
                () -> true);

        assertThat(Files.readString(file)).endsWith("# Ran until it was stopped from the keyboard:\n#   top\n");
    }

    /** What a script cannot run, such as {@code fg}, must become a comment. */
    @Test
    void theRecordingOfEveryExampleIsAScriptThatNeedsNoTerminal() throws IOException {
        Binder binder = new Binder(Catalogs.real(home));
        List<String> refused = new ArrayList<>();
        for (CommandSpec command : binder.catalog().commands()) {
            for (String example :
                    command.words().startsWith("record ") ? List.<String>of() : HelpExamples.of(command)) {
                Files.deleteIfExists(file);
                notes.clear();
                recording.start(file);
                type(example + "\n", 0);
                recording.stop();
                notes.stream()
                        .filter(note -> note.matches(".*(scripts refuse|terminal).*"))
                        .forEach(_ -> refused.add(example));
            }
        }

        assertThat(refused).isEmpty();
    }

    @Test
    void aTypedPassphraseBecomesAVariableAndOnlyAnotherAnswerNeedsATerminal() throws IOException {
        recording.start(file);

        typeAsking("pki issue web --profile client", notes -> notes.addSecretVariable(PassphraseFlags.ENVIRONMENT));
        typeAsking("recover --repair", ReplayNotes::askedOperator);

        assertThat(Files.readString(file)).endsWith("""
                # Needs a secret in the environment: export SECRET_1
                pki issue web --profile client --%s SECRET_1
                # Warning: your answers were not recorded, so a replay needs a terminal if it asks again
                recover --repair
                """.formatted(PassphraseFlags.ENVIRONMENT.name()));
    }

    @Test
    void anEditedValueWithASecretIsNotRecorded() {
        recording.start(file);

        typeAsking("edit /app/config", notes -> notes.replaceBy("put", List.of("--", "port: 1\npassword: s3cret\n")));

        assertThat(file)
                .content()
                .contains("put /app/config -- ${env:SECRET_1}")
                .doesNotContain("s3cret");
    }

    private void typeAsking(String typed, Consumer<ReplayNotes> questions) {
        Supplier<Outcome> run = () -> {
            questions.accept(ReplayNotes.current());
            return Outcome.DONE;
        };
        recording.of(new Recording.Typed(Lexer.lex(typed).lines().getFirst(), false), notes::add, run, () -> false);
    }

    @Test
    void overwritesNothing() throws IOException {
        Files.writeString(file, "precious");

        assertThatThrownBy(() -> recording.start(file)).hasMessage(file + " already exists");
        assertThatThrownBy(recording::stop).hasMessage("no recording is in progress");
        assertThat(Files.readString(file)).isEqualTo("precious");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        put k v --lease=694d77aa9e38260f     | lease 694d77aa9e38260f of this cluster
        lease revoke 694d77aa9e38260f        | lease 694d77aa9e38260f of this cluster
        compact 9                            | revision 9 of this cluster
        txn --compare 'mod("k") = "9"'       | revision 9 of this cluster
        let old = get k --rev 9              | revision 9 of this cluster
        member remove 1234abcd1234abcd       | member 1234abcd1234abcd of this cluster
        kv revert k --at 10:42               | --at depends on the history
        use prod                             | it names a cluster
        put k v --endpoints 127.0.0.2:2379   | it names a cluster
        put k v &                            | saved as a comment
        txn --then 'del a b'                 | scripts refuse
        """)
    void warnsAtACommandThatMayNotReplay(String command, String warning) {
        recording.start(file);

        SourceText line = Lexer.lexTyped(command).lines().getFirst();
        recording.of(new Recording.Typed(line, false), notes::add, () -> Outcome.DONE, () -> false);

        assertThat(notes).singleElement().asString().contains(warning);
        assertThat(file).content().contains(warning);
        assertThat(recording.stop()).doesNotEndWith(file.toString());
    }

    @Test
    void keepsValuesThatOnlyLookLikeIdsOrSecrets() {
        String typed = "put k 8e9e05c52164694d\nput k '***'\nput k -- --rev=9\ntxn --then 'put k \"a --rev 9\"'\n";
        recording.start(file);

        type(typed, 0);

        assertThat(file).content().endsWith(typed);
        assertThat(notes).isEmpty();
    }

    @Test
    void isRefusedWithoutAPromptBeforeAnythingRuns() {
        Program.Result result = new Program(home).scriptFails("record start " + file + "; version; record stop");

        assertThat(result.errorText()).contains("typed at the prompt", "nothing was run");
        assertThat(file).doesNotExist();
    }

    @Test
    void aDryRunSkipsWhatNeedsTheIdOfANewLease() throws IOException {
        Files.writeString(file, "let lease_1 = lease grant 60 | cut -d ' ' -f 2\nlease revoke ${lease_1}\n");

        Program.Result result = new Program(home).succeeds("run", file.toString(), "--dry-run");

        assertThat(result.errorText()).contains("not run: line 2");
    }
}
