package dev.quorate.feature.observe.doctor;

import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.check.KnownBackup;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.output.LineSink;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The result of {@code doctor} as metrics. Messages are not labels: they contain measured values, so each run would start a
 * new series, and no alert would ever stay pending long enough to fire.
 *
 * @param name of the cluster
 */
record DoctorMetrics(String name, ExaminedCluster cluster, DoctorReport report) {

    /** Not {@code cluster}, which many installations of Prometheus set for every target. */
    private static final String CLUSTER = "etcd_cluster";

    void write(LineSink out) {
        List.of(lastRun(), up(), findings(), checks(), backups(), certificates())
                .forEach(gauge -> gauge.write(out));
    }

    private PrometheusText lastRun() {
        return new PrometheusText(
                        "quorate_doctor_last_run_timestamp_seconds", "When doctor examined the cluster.", CLUSTER)
                .add(cluster.time().getEpochSecond(), name);
    }

    private PrometheusText up() {
        return new PrometheusText("quorate_doctor_up", "Whether any member reported the state of the cluster.", CLUSTER)
                .add(cluster.answers() ? 1 : 0, name);
    }

    private PrometheusText findings() {
        var gauge = new PrometheusText(
                "quorate_doctor_finding", "A finding that is not muted.", CLUSTER, "id", "severity", "member");
        for (DoctorReport.Entry entry : report.shown()) {
            Finding finding = entry.finding();
            gauge.add(
                    1,
                    name,
                    entry.id(),
                    finding.severity().word(),
                    finding.location().toString());
        }
        return gauge;
    }

    /** A check with a finding on one member may be unknown on another, and then has both results. */
    private PrometheusText checks() {
        var gauge = new PrometheusText(
                "quorate_doctor_check",
                "The result of a check: passed, found, unknown, skipped or muted.",
                CLUSTER,
                "id",
                "result");
        for (CheckOutcome outcome : report.outcomes()) {
            gauge.add(1, name, outcome.id(), report.result(outcome));
            if (outcome.unknown() && !report.muted().contains(outcome.id())) {
                gauge.add(1, name, outcome.id(), "unknown");
            }
        }
        return gauge;
    }

    private PrometheusText backups() {
        var gauge = new PrometheusText(
                "quorate_backup_age_seconds",
                "The age of the newest backup from each source.",
                CLUSTER,
                "source",
                "location");
        for (KnownBackup backup : cluster.backups()) {
            gauge.add(backup.age().toSeconds(), name, backup.source(), backup.location());
        }
        return gauge;
    }

    private PrometheusText certificates() {
        var gauge = new PrometheusText(
                "quorate_certificate_expiry_timestamp_seconds",
                "When a certificate of a member expires.",
                CLUSTER,
                "member",
                "certificate");
        for (KnownCertificate certificate : cluster.certificates()) {
            gauge.add(
                    certificate.expires().getEpochSecond(),
                    name,
                    certificate.member(),
                    certificate.file().map(Path::toString).orElse("served"));
        }
        return gauge;
    }

    /**
     * One gauge in Prometheus's text format. node_exporter rejects a file with a repeated series or with invalid UTF-8, so this
     * writes neither.
     */
    static final class PrometheusText {

        private final String name;
        private final String help;
        private final String[] labels;
        private final Map<String, Long> series = new LinkedHashMap<>();

        PrometheusText(String name, String help, String... labels) {
            this.name = name;
            this.help = help;
            this.labels = labels.clone();
        }

        /**
         * Adds a series. If it exists already, the lower value is kept.
         *
         * @param values one for each label; a label with an empty value is omitted
         */
        PrometheusText add(long value, String... values) {
            StringJoiner pairs = new StringJoiner(",", "{", "}");
            for (int i = 0; i < labels.length; i++) {
                if (!values[i].isEmpty()) {
                    pairs.add(labels[i] + "=\"" + escaped(values[i]) + "\"");
                }
            }
            series.merge(pairs.toString(), value, Math::min);
            return this;
        }

        void write(LineSink out) {
            if (!series.isEmpty()) {
                out.line("# HELP " + name + " " + help);
                out.line("# TYPE " + name + " gauge");
                series.forEach((pairs, value) -> out.line(name + pairs + " " + value));
            }
        }

        /** The round trip through UTF-8 replaces each character that cannot be encoded with a question mark. */
        private static String escaped(String value) {
            return new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8)
                    .replace("\\", "\\\\")
                    .replace("\"", "\\\"")
                    .replace("\n", "\\n");
        }
    }
}
