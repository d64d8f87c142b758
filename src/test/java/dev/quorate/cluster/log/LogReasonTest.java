package dev.quorate.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogReasonTest {

    private static final String START = "{\"level\":\"info\",\"msg\":\"Running: \",\"args\":[\"etcd\"]}";
    private static final String DISK_FULL =
            "{\"level\":\"fatal\",\"msg\":\"failed to save Raft hard state\",\"error\":\"no space left on device\"}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "flag provided but not defined: -snapshot-cuont",
                "invalid value \"1oo\" for flag -heartbeat-interval: parse error",
                "2026-12-27 10:42:25.534792 E | etcdmain: error verifying flags, invalid value \"1oo\" for ETCD_HEARTBEAT_INTERVAL"
            })
    void aRefusedSettingIsTheReasonAlthoughAnEarlierRunCrashed(String refusal) {
        List<String> log = List.of(START, DISK_FULL, refusal, "Usage:", "", "  etcd [flags]");

        assertThat(LogReason.of(log)).isEqualTo(refusal);
        assertThat(LogReason.fatal(log)).contains(refusal);
        assertThat(LogReason.isRefusedSetting(refusal)).isTrue();
    }

    @Test
    void aConfigurationFileThatCannotBeReadIsTheReasonButNoRefusedSetting() {
        String line = "failed to verify flags: open /etc/etcd/etcd.conf.yml: permission denied";

        assertThat(LogReason.fatal(List.of(START, line))).contains(line);
        assertThat(LogLine.of(line).level())
                .isEqualTo(LogLine.of("failed to verify flags: x").level());
        assertThat(LogReason.isRefusedSetting(line)).isFalse();
    }

    @Test
    void quotesThePathOnce() {
        String line = "{\"level\":\"panic\",\"msg\":\"failed to open database\",\"path\":\"/data/db\",\"error\":\"";
        String noLocks = LogReason.of(List.of(line + "no locks available\"}"));

        assertThat(noLocks).isEqualTo("failed to open database: /data/db: no locks available");
        assertThat(LogReason.blamesData(noLocks)).isFalse();
        assertThat(LogReason.of(List.of(line + "open /data/db: denied\"}"))).containsOnlyOnce("/data/db");
    }

    @Test
    void aRefusedSettingIsFatalAlthoughEtcdLogsItAsAWarning() {
        String refusal = "{\"level\":\"warn\",\"msg\":\"failed to verify flags\",\"error\":\"invalid value\"}";

        assertThat(LogReason.fatal(List.of(START, DISK_FULL, START, refusal)))
                .contains("failed to verify flags: invalid value");
    }

    @ParameterizedTest
    @ValueSource(strings = {START, "2026-12-27 10:43:01.869065 I | etcdmain: etcd Version: 3.4.23"})
    void aRunThatWasKilledDoesNotGetTheErrorOfAnEarlierRun(String start) {
        List<String> log = List.of(DISK_FULL, start, "{\"level\":\"info\",\"msg\":\"serving\"}");

        assertThat(LogReason.fatal(log)).isEmpty();
        assertThat(LogReason.of(log)).isEqualTo("serving");
    }

    @Test
    void whileSystemdRestartsEtcdTheLastFailedRunCounts() {
        List<String> log = List.of(
                "Starting etcd.service - etcd...",
                START,
                DISK_FULL,
                "etcd.service: Failed with result 'exit-code'.",
                "etcd.service: Scheduled restart job, restart counter is at 1.",
                "Starting etcd.service - etcd...",
                START);

        assertThat(LogReason.fatal(log)).contains("failed to save Raft hard state: no space left on device");
    }

    @Test
    void findsTheFatalLineOfAStructuredLog() {
        List<String> log = List.of(
                "{\"level\":\"info\",\"msg\":\"serving\"}",
                "{\"level\":\"fatal\",\"ts\":\"x\",\"msg\":\"discovery failed\",\"error\":\"listen tcp 127.0.0.1:2380: bind: address already in use\"}",
                "{\"level\":\"info\",\"msg\":\"bye\"}");

        assertThat(LogReason.of(log))
                .isEqualTo("discovery failed: listen tcp 127.0.0.1:2380: bind: address already in use");
    }

    @Test
    void findsTheMessageOfALineWithAVeryLongError() {
        String line = "{\"level\":\"fatal\",\"msg\":\"failed\",\"error\":\"" + "x\\n".repeat(30_000) + "\"}";

        assertThat(LogReason.of(List.of(line))).startsWith("failed: x");
    }

    @Test
    void findsTheCriticalLineOfAnOldLog() {
        List<String> log = List.of("2026-11-20 10:00:00.000000 C | etcdmain: cannot open db", "goodbye");

        assertThat(LogReason.of(log)).isEqualTo("2026-11-20 10:00:00.000000 C | etcdmain: cannot open db");
    }

    @Test
    void takesTheLastLineWhereNoneIsGrave() {
        assertThat(LogReason.of(List.of("one", "error verifying flags, unknown option", "")))
                .isEqualTo("error verifying flags, unknown option");
    }

    @Test
    void saysWhenTheLogSaysNothing() {
        assertThat(LogReason.of(List.of())).isEqualTo("its log gives no reason");
    }

    @Test
    void aRefusedConfigurationIsTheReasonAlthoughSystemdHasTheLastWord() {
        assertThat(LogReason.of(List.of(
                        "{\"level\":\"info\",\"msg\":\"Loaded server configuration\"}",
                        "{\"level\":\"warn\",\"msg\":\"failed to verify flags\",\"error\":\"--election-timeout[1000ms] should"
                                + " be at least as 5 times as --heartbeat-interval[900ms]\"}",
                        "etcd.service: Failed with result 'exit-code'.",
                        "Failed to start etcd.service - etcd.")))
                .isEqualTo("failed to verify flags: --election-timeout[1000ms] should be at least as 5 times as"
                        + " --heartbeat-interval[900ms]");
    }

    @Test
    void theFatalLineCountsMoreThanThePanicThatRepeatsItWithoutItsError() {
        String fatal = "{\"level\":\"panic\",\"msg\":\"failed to open database\",\"error\":\"cannot allocate memory\"}";

        String reason =
                LogReason.of(List.of(START, fatal, "panic: failed to open database", "\tbackend.go:216 +0x4a5"));

        assertThat(reason).isEqualTo("failed to open database: cannot allocate memory");
        assertThat(LogReason.blamesData(reason)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fatal error: runtime: out of memory",
                "runtime: failed to create new OS thread (have 4 already; errno=11)",
                "etcd.service: Failed at step USER spawning /usr/local/bin/etcd: No such process"
            })
    void errorsOfGoAndOfSystemdAreQuotedAndAreNotAboutTheData(String line) {
        assertThat(LogReason.fatal(List.of(line, "\tproc.go:216 +0x4a5"))).contains(line);
        assertThat(LogReason.blamesData(line)).isFalse();
    }

    @Test
    void aStackTraceWithoutItsErrorIsNoEvidenceAgainstTheData() {
        assertThat(LogReason.blamesData(LogReason.of(List.of("\tproc.go:216 +0x4a5"))))
                .isFalse();
    }

    @Test
    void withoutLevelsTheLineBeforeAFailedExitIsTheReason() {
        String error = "listen tcp 10.0.0.1:2380: bind: cannot assign requested address";
        String exit = "etcd.service: Main process exited, code=exited, status=1/FAILURE";

        assertThat(LogReason.fatal(List.of("Starting etcd.service - etcd...", "etcd Version: 3.4.23", error, exit)))
                .contains(error);
        assertThat(LogReason.fatal(List.of("Starting etcd.service - etcd...", exit)))
                .isEmpty();
        assertThat(LogReason.fatal(List.of(START, exit))).isEmpty();
    }

    @Test
    void theReasonOfAScriptIsNotItsTraceAndMayBeLoggedAfterItsExit() {
        String exit = "etcd.service: Main process exited, code=exited, status=1/FAILURE";

        assertThat(LogReason.fatal(List.of("no peer found", "+ exit 1", exit))).contains("no peer found");
        assertThat(LogReason.fatal(List.of("Starting etcd.service...", exit, "no peer found")))
                .contains("no peer found");
    }

    @Test
    void quotesThePanicThatEtcdHasCaught() {
        assertThat(LogReason.fatal(
                        List.of("{\"level\":\"panic\",\"msg\":\"execute job failed\",\"panic\":\"bad entry\"}")))
                .hasValue("execute job failed: bad entry");
    }

    @Test
    void skipsTheGuessesThatFollowAnError() {
        assertThat(LogReason.fatal(List.of(
                        "failed to join discovery cluster (timeout)",
                        "discovery token http://d/1 was used, but failed to bootstrap the cluster.",
                        "please generate a new discovery token and try to bootstrap again.",
                        "etcd.service: Main process exited, code=exited, status=1/FAILURE")))
                .contains("failed to join discovery cluster (timeout)");
    }
}
