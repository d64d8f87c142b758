package dev.quorate.feature.observe.doctor;

import dev.quorate.kernel.output.LineSink;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/**
 * One gauge in Prometheus's text format. node_exporter rejects a file with a repeated series or with invalid UTF-8, so this
 * writes neither.
 */
final class PrometheusText {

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
