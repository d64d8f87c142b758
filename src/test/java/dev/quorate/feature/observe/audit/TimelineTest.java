package dev.quorate.feature.observe.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.audit.AuditFile;
import dev.quorate.session.audit.AuditLog;
import dev.quorate.session.audit.AuditNote;
import dev.quorate.session.audit.Auditor;
import dev.quorate.testing.Auditors;
import dev.quorate.testing.MovableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read the audit log. */
class TimelineTest {

    @TempDir
    private Path home;

    private final MovableClock clock = new MovableClock(Instant.parse("2026-01-02T03:04:05Z"));

    /** Takes two seconds, and fails on etcd2. */
    private final class Start implements Step {

        private final String member;
        private boolean started;

        Start(String member) {
            this.member = member;
        }

        @Override
        public StepLabel label() {
            return new StepLabel("start member", member);
        }

        @Override
        public StepState inspect() {
            return started ? StepState.done() : StepState.needed("it is stopped");
        }

        @Override
        public void apply() {
            clock.advance(Duration.ofSeconds(2));
            if (member.equals("etcd2")) {
                throw OperatorException.of(ExitCode.IO, "![x](http://x) <b>\n# \u001b[2s");
            }
            started = true;
        }
    }

    @BeforeEach
    void recordAnIncident() throws IOException {
        Auditor auditor = new Auditor(new AuditLog(home.resolve("audit.jsonl")), clock, "ann");
        auditor.record(clock.instant(), "prod", AuditEvent.of(AuditEvent.Kind.READ, "status", List.of()), 0);
        auditor.record(clock.instant(), "prod", AuditEvent.of(AuditEvent.Kind.ASSESSMENT, "no quorum", List.of()), 0);
        Instant start = clock.instant();
        clock.advance(Duration.ofSeconds(1));
        Start first = new Start("etcd1");
        assertThatThrownBy(() -> run(auditor, first, new Start("etcd2"))).isInstanceOf(OperatorException.class);
        auditor.record(start, "prod", AuditEvent.of(AuditEvent.Kind.CHANGE, "cluster up --file `a`", List.of()), 6);
        run(auditor, first, new Start("etcd3"));
        auditor.record(clock.instant(), "test", AuditEvent.of(AuditEvent.Kind.CHANGE, "del a", List.of()), 0);
    }

    private void run(Auditor auditor, Step... steps) {
        Stage stage = new Stage("start members", Stage.Order.ONE_BY_ONE, List.of(steps));
        new PlanRunner(clock, 1).run(new Plan("cluster up", "run it again", List.of(stage)), auditor.plan("prod"));
    }

    @Test
    void theTimelineHasWhatWasFoundAndChangedAndNoMarkupFromOutside() {
        Program.Result result = new Program(home).run("recover", "timeline", "prod", "--since", "36500d");

        assertThat(result.output().replaceAll("\\d{4}-\\S+Z", "TIME")).isEqualTo("""
                # Timeline of prod

                From TIME to TIME (7s).

                - TIME **Found:** no quorum
                - TIME ann ran `` cluster up --file `a` `` (5.0 s), **failed** with status 6
                - TIME Plan `cluster up` started and **was not completed**
                  - TIME etcd1: start member (2.0 s)
                    - reason: it is stopped
                  - TIME etcd2: start member (2.0 s), **failed** with status 6
                    - reason: it is stopped
                    - error: !\\[x\\](http://x) \\<b\\>\\\\x0a\\# \\\\x1b\\[2s
                - TIME Plan `cluster up` started
                  - TIME etcd3: start member (2.0 s)
                    - reason: it is stopped
                  - TIME Plan completed
                """);
    }

    @Test
    void refusesAnEmptyTimeline() {
        Program.Result result = new Program(home).run("recover", "timeline", "other");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.error().getFirst()).contains("nothing was recorded for other in the last 1d");
    }

    @Test
    void showsTheNewestChangesAndReadsOnlyIfAsked() {
        Program program = new Program(home);

        Program.Result newest = program.run("audit", "show", "-n", "1");

        assertThat(newest.output()).hasLineCount(1).contains("ann, test, change, del a, 0");
        assertThat(newest.error()).containsExactly("showing the last 1 of 2 entries; increase --limit to see more");
        assertThat(program.run("audit", "show", "prod").output())
                .hasLineCount(1)
                .contains("cluster up --file");
        assertThat(program.run("audit", "show", "--all").output()).contains("read, status", "etcd3: start member");
    }

    @Test
    void verifyFailsAndNamesTheLineThatWasEdited() throws IOException {
        Path file = home.resolve("audit.jsonl");
        Files.writeString(file, Files.readString(file).replace("no quorum", "all is ok"));

        Program.Result result = new Program(home).run("audit", "verify");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.error().getFirst()).contains("is not intact: line 2 was changed");
    }

    @Test
    void linesThatOnlyReadAreRecordedWithoutTheirSecrets() throws IOException {
        Path script = Files.writeString(home.resolve("script"), "let word = 'x'\nassert $word == ${env:WORD}\n");
        Program program = new Program(home).with("WORD", "hunter2");

        program.run("run", script.toString(), "--set", "word=hunter2");
        program.run("-c", "let word = 'hunter2'; assert $word != ''; set user ann:hunter2");

        assertThat(Files.readString(home.resolve("audit.jsonl")))
                .contains("assert *** *** ***", "set user ann:***")
                .doesNotContain("hunter2");
    }

    @Test
    void theLogHasNoShellTextAndNoValueOfAFilter() throws IOException {
        Program program = new Program(home);

        program.run("-c", "!AWS_SECRET_ACCESS_KEY=Zq7 true");
        program.run("-c", "audit show | where user == Zq7");
        program.run("-c", "version | sed s/Zq7//");
        program.run("-c", "vesrion Zq7");

        assertThat(Files.readString(home.resolve("audit.jsonl")))
                .contains("'!' ***", "audit show | where ***", "version | ***")
                .doesNotContain("Zq7");
    }

    @Test
    void theLogHasOnlyKnownWordsOfAnErrorAndTheDiagnosisGetsAllOfIt() throws IOException {
        String error = "cannot reach :s3,key=Zq7:bucket on etcd1: login Zq7 was refused";
        AuditEvent failed = AuditEvent.of(AuditEvent.Kind.CHANGE, "cluster up", List.of(AuditNote.ERROR.of(error)));

        Auditors.in(home).record(clock.instant(), "prod", failed, 1);

        assertThat(Files.readString(home.resolve("audit.jsonl")))
                .contains("error: cannot reach *** on etcd1: login *** was refused")
                .doesNotContain("Zq7");
        assertThat(new AuditFile(home.resolve("audit.jsonl"))
                        .last(1 << 20)
                        .getLast()
                        .event())
                .isEqualTo(failed);
        assertThat(Files.getPosixFilePermissions(home.resolve("recent-failures.jsonl")))
                .isEqualTo(PrivateFiles.PERMISSIONS);
    }

    @Test
    void showsNoSecretOfEntriesThatAnEarlierReleaseWrote() throws IOException {
        String entry =
                "{'time':'2026-01-02T03:04:05Z','user':'ann','cluster':'old','kind':'%s','line':'%s','notes':['%s']}\n"
                        .replace('\'', '"');
        Path log = Files.writeString(
                home.resolve("old.jsonl"),
                entry.formatted("change", "! 'RCLONE_CONFIG_PASS=Zq7 rclone ls a:'", "")
                        + entry.formatted("change", "host exec 'mysql -pZq7'", "")
                        + entry.formatted("change", "put /a (5 bytes) | tee x; get Zq7", "")
                        + entry.formatted("read", "member list | where name == Zq7", "")
                        + entry.formatted(
                                "change",
                                "snapshot schedule --upload :s3,key=Zq7:b",
                                "error: cannot list :s3,key=Zq7:b")
                        + entry.formatted("host", "run docker run -e PIN=Zq7 etcd", "")
                        + entry.formatted("assessment", "no quorum", "etcd1 exited: ETCD_X=Zq7"));

        for (String command : List.of("audit show", "audit show -w json", "recover timeline")) {
            assertThat(new Program(home)
                            .run("-c", command + " old --all --since 36500d --file " + log)
                            .output())
                    .contains("host exec ***", "put /a (5 bytes)", "snapshot schedule --upload ***", "no quorum")
                    .doesNotContain("Zq7");
        }
    }

    @Test
    void aLineThatOnlyReadsNeedsNoHomeDirectory() {
        Program.Result result = new Program(home.resolve("missing")).run("version");

        assertThat(result.error()).isEmpty();
        assertThat(home.resolve("missing")).doesNotExist();
    }

    @Test
    void theTimelineIsThatOfTheOnlyClusterIfNoneIsInUse() throws IOException {
        Files.createFile(Files.createDirectories(home.resolve("clusters/prod")).resolve("cluster.yaml"));

        assertThat(new Program(home)
                        .run("recover", "timeline", "--since", "36500d")
                        .output())
                .startsWith("# Timeline of prod\n");
    }

    @Test
    void showsTheStartOfALineOnlyIfItsEndIsMissing() throws IOException {
        Auditor auditor = Auditors.in(home);
        auditor.record(clock.instant(), "lab", AuditEvent.of(AuditEvent.Kind.START, "del a", List.of()), 0);
        auditor.record(clock.instant(), "lab", AuditEvent.of(AuditEvent.Kind.START, "del b", List.of()), 0);
        auditor.record(clock.instant(), "lab", AuditEvent.of(AuditEvent.Kind.CHANGE, "del a", List.of()), 0);

        assertThat(new Program(home).run("audit", "show", "lab").output())
                .hasLineCount(2)
                .contains("change, del a", "no end recorded: del b");
    }
}
