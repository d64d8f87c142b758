package dev.quorate.feature.observe.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.diagnosis.check.CheckGap;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.check.SampleReadings;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.testing.Tools;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** IDs, muting, metrics, and the files that the packages ship for monitoring. Prometheus's own promtool is the judge. */
class MonitoringTest {

    private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");
    private static final Path SHIPPED = Path.of("scripts/packaging/monitoring");
    private static final Path MANUAL = Path.of("docs/reference/findings.md");

    private static final List<CheckOutcome> OUTCOMES = List.of(
            new CheckOutcome("quota", "size", List.of(blocker("a"), blocker("b")), List.of(gap("etcd3"))),
            new CheckOutcome("no-backup", "backups", List.of(Finding.warning("none", "save one")), List.of()),
            new CheckOutcome("corrupt", "data", List.of(), List.of(gap("etcd2"), gap("etcd3"))),
            new CheckOutcome("drift", "hosts", List.of(), List.of(new CheckGap("", "no cluster file", true))),
            new CheckOutcome("learner", "members", List.of(), List.of()));

    @TempDir
    Path directory;

    private record Run(int status, String output) {}

    @Test
    void theManualListsEveryIdOnce() throws IOException {
        String page = Files.readString(MANUAL);

        assertThat(FindingIds.ALL).doesNotHaveDuplicates().allMatch(id -> id.matches("[a-z0-9]+(-[a-z0-9]+)*"));
        assertThat(matches("(?m)^\\| `([^`]+)` \\|", page.substring(page.indexOf("## Finding IDs"))))
                .as("the rows below 'Finding IDs' in " + MANUAL)
                .containsExactlyInAnyOrderElementsOf(FindingIds.ALL);
    }

    @Test
    void anUnknownIdIsRefusedAndTheConsoleCanSuggestTheRightOne() {
        assertThatThrownBy(() -> FindingIds.TYPE.parse("no-bakup")).hasMessageContaining("unknown finding ID");
        assertThat(FindingIds.TYPE.choices()).contains("no-backup");
    }

    @Test
    void aMutedFindingIsNotShownAndDoesNotFail() {
        assertThatThrownBy(() -> view("prod", OUTCOMES).findings().requireNoBlocker())
                .hasMessageContaining("2 findings must be fixed");

        DoctorView muted = view("prod", OUTCOMES, "quota");

        muted.findings().requireNoBlocker();
        assertThat(written(muted, OutputFormat.SIMPLE)).isEqualTo("warning: none [no-backup]; save one\n");
        assertThat(written(muted, OutputFormat.JSON))
                .contains("\"muted\":[{\"severity\":\"blocker\"", "{\"id\":\"quota\",\"result\":\"muted\"");
        assertThat(written(muted, OutputFormat.PROMETHEUS))
                .doesNotContain("severity=\"blocker\"", "id=\"quota\",result=\"unknown\"")
                .contains("id=\"quota\",result=\"muted\"");
        assertThat(CheckSummary.of(muted.report())).contains("Muted findings: quota.");
    }

    @Test
    void theSummaryClaimsOnlyWhatWasChecked() {
        assertThat(CheckSummary.of(view("prod", OUTCOMES).report()))
                .containsExactly(
                        "Checked: backups, members.",
                        "Not checked on etcd3, etcd2: quota, corrupt (not answering).",
                        "Not checked: drift (no cluster file).");
    }

    @Test
    void promtoolAcceptsMetricsWithAwkwardNamesAndRepeatedFindings() throws Exception {
        String name = "a \"b\" \\ c\n" + RawText.of(new byte[] {(byte) 0xff});

        String metrics = written(view(name, OUTCOMES), OutputFormat.PROMETHEUS);

        assertThat(promtool(metrics, "check", "metrics")).isEqualTo(new Run(0, ""));
        assertThat(metrics.lines().toList()).doesNotHaveDuplicates();
        assertThat(metrics.replace("etcd_cluster=\"a \\\"b\\\" \\\\ c\\n?\",", "")
                        .lines())
                .contains(
                        "quorate_doctor_finding{id=\"quota\",severity=\"blocker\",member=\"etcd1\"} 1",
                        "quorate_doctor_check{id=\"quota\",result=\"found\"} 1",
                        "quorate_doctor_check{id=\"quota\",result=\"unknown\"} 1",
                        "quorate_doctor_check{id=\"corrupt\",result=\"unknown\"} 1",
                        "quorate_doctor_check{id=\"drift\",result=\"skipped\"} 1",
                        "quorate_doctor_check{id=\"learner\",result=\"passed\"} 1");
    }

    @Test
    void anUnreachableClusterHasUnknownChecksAndStillItsBackupsAndCertificates() throws Exception {
        String metrics = written(
                view(
                        "prod",
                        DoctorReport.of(
                                        DiagnosisRules.assess(unreachable().evidence()),
                                        List.of(),
                                        UsableHints.ALL,
                                        Set.of())
                                .outcomes()),
                OutputFormat.PROMETHEUS);

        assertThat(promtool(metrics, "check", "metrics")).isEqualTo(new Run(0, ""));
        assertThat(metrics)
                .contains(
                        "quorate_doctor_up{etcd_cluster=\"prod\"} 0\n",
                        "quorate_backup_age_seconds{etcd_cluster=\"prod\",source=\"snapshot\"} 90\n",
                        "member=\"etcd1\",certificate=\"/etc/etcd/ca.crt\"} ");
        assertThat(matches("id=\"([^\"]+)\",result=\"unknown\"", metrics))
                .contains("corrupt", "quota", "slow-fsync", "learner", "known-bug", "certificate-expiry");
    }

    @Test
    void theAlertRulesAreValidAndFireAsTheirTestsExpect() throws Exception {
        Files.copy(SHIPPED.resolve("alerts.yml"), directory.resolve("alerts.yml"));
        try (InputStream tests = getClass().getResourceAsStream("alerts-test.yml")) {
            Files.copy(tests, directory.resolve("alerts-test.yml"));
        }

        assertThat(promtool("", "check", "rules", "alerts.yml")).matches(run -> run.status() == 0);
        assertThat(promtool("", "test", "rules", "alerts-test.yml")).matches(run -> run.status() == 0);
    }

    @Test
    void theAlertRulesAndTheManualUseTheMetricsThatDoctorWrites() throws IOException {
        String rules = Files.readString(SHIPPED.resolve("alerts.yml"));
        String page = Files.readString(MANUAL);
        List<String> written = matches("# TYPE (\\w+)", written(view("prod", OUTCOMES), OutputFormat.PROMETHEUS));

        assertThat(matches("(quorate_\\w+)", rules)).hasSameElementsAs(written);
        assertThat(matches("\\| `(quorate_\\w+)`", page)).isEqualTo(written);
        assertThat(matches("\\| `(Quorate\\w+)`", page)).isEqualTo(matches("alert: (\\w+)", rules));
        assertThat(matches("\\bid[=!~]+\"([^\"]+)\"", rules))
                .flatMap(ids -> Arrays.asList(ids.split("\\|", -1)))
                .isSubsetOf(FindingIds.ALL);
    }

    @Test
    void theFileIsReplacedOnlyByACompleteOne() throws Exception {
        Path script = Files.createDirectories(directory.resolve("lib/quorate")).resolve("write-metrics");
        Files.copy(SHIPPED.resolve("write-metrics"), script);
        Path program = Files.createDirectories(directory.resolve("bin")).resolve("quorate");
        Files.writeString(program, "#!/bin/sh\necho \"$*\"\nls out\n[ \"$5\" != --bad ]\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        Path out = Files.createDirectory(directory.resolve("out"));

        Run first = run("", "sh", script.toString(), "prod", "out", "--no-hosts");
        Run failed = run("", "sh", script.toString(), "prod", "out", "--bad");

        assertThat(List.of(first.status(), failed.status())).containsExactly(0, 1);
        assertThat(out.toFile().list()).containsExactly("quorate-prod.prom");
        assertThat(out.resolve("quorate-prod.prom")).hasContent("doctor --cluster=prod -w prometheus --no-hosts");
        assertThat(Files.getPosixFilePermissions(out.resolve("quorate-prod.prom")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(run("", "sh", script.toString(), "prod", "missing").output())
                .contains("cannot write to the directory missing");
    }

    private Run promtool(String input, String... arguments) throws IOException, InterruptedException {
        return run(input, Tools.require("promtool").toString(), arguments);
    }

    private Run run(String input, String program, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(program)
                .directory(directory.toFile())
                .redirectInput(
                        Files.writeString(directory.resolve("input"), input).toFile())
                .redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Run(process.waitFor(), output);
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static DoctorView view(String name, List<CheckOutcome> outcomes, String... muted) {
        DoctorReport report = new DoctorReport(Diagnosis.of(ClusterCondition.HEALTHY), outcomes, Set.of(muted));
        return new DoctorView(report, new DoctorMetrics(name, unreachable(), report));
    }

    private static String written(DoctorView view, OutputFormat format) {
        var out = new ByteArrayOutputStream();
        new ViewWriter(out, Surface.PIPE).write(view, format);
        return out.toString(UTF_8);
    }

    private static ExaminedCluster unreachable() {
        var certificate = new KnownCertificate(
                "etcd1", Optional.of(Path.of("/etc/etcd/ca.crt")), "1", NOW.plus(Duration.ofDays(365)));
        var host = new Readings.HostFiles(List.of(certificate), Optional.empty(), List.of(), Optional.empty());
        var hosts = new Readings.Hosts(
                List.of(new HostReply<>("etcd1", Optional.of(host), Optional.empty())), List.of(), Map.of());
        var backups = new Readings.Backups(Optional.of(NOW.minusSeconds(90)), List.of());
        return new ExaminedCluster(SampleReadings.evidence(
                new ClusterState(0, List.of(), Optional.empty()),
                MemberHashes.NONE,
                SampleReadings.of(Readings.Store.NONE, backups, hosts),
                NOW));
    }

    private static Finding blocker(String message) {
        return Finding.blocker(message, "fix it").at(new Location.Named("etcd1"));
    }

    private static CheckGap gap(String member) {
        return new CheckGap(member, "not answering", false);
    }
}
