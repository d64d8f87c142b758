package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.cluster.log.LogLine;
import dev.quorate.cluster.log.LogLine.Level;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.RowView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Quotes and explains journal entries. Each message is shown once, with its hosts and its errors: first the fatal ones, then the errors
 * that have no explanation, then the known messages, the most serious first.
 *
 * @param quiet the hosts of which no entry is shown
 * @param others the number of entries that are neither errors nor known
 */
record ExplainedLogs(List<Found> rows, List<String> quiet, int others) implements RowView<ExplainedLogs.Found> {

    private static final int SECONDS = "2026-11-20T13:46:57".length();
    private static final int MAX_ERRORS = 5;

    @Override
    public RowLayout<Found> columns() {
        return new RowLayout<Found>()
                .text("line", Found::text)
                .number("times", each -> each.entries().size())
                .texts("hosts", ", ", each -> hosts(each.entries()))
                .text("last", each -> each.entries().getLast().time() + "Z")
                .notInTable()
                .text("cause", each -> each.known().map(KnownLogLine::cause).orElse(""))
                .text("do", Found::remedy)
                .text("source", each -> each.known().map(KnownLogLine::source).orElse(""))
                .notInTable()
                .flag("fatal", Found::fatal)
                .notInTable()
                .texts("errors", "; ", Found::errors);
    }

    /** The entries with one message, sorted by time. */
    record Found(Optional<KnownLogLine> known, List<LogEntry> entries) {

        private String text() {
            return known.map(KnownLogLine::text)
                    .orElseGet(() -> entries.getLast().line().message());
        }

        private String remedy() {
            List<String> hosts = hosts(entries);
            return known.map(line -> hosts.size() == 1 ? line.remedyFor(hosts.getFirst()) : line.remedy())
                    .orElse("");
        }

        private boolean fatal() {
            return entries.stream().anyMatch(entry -> entry.line().level() == Level.FATAL);
        }

        /** Each different error with its hosts, the newest first. Without an error field, it is the rest of a known line. */
        private List<String> errors() {
            Map<String, List<LogEntry>> byError = new LinkedHashMap<>();
            for (LogEntry entry : entries.reversed()) {
                if (!error(entry).isEmpty()) {
                    byError.computeIfAbsent(LogLine.shape(error(entry)), _ -> new ArrayList<>())
                            .add(entry);
                }
            }
            return byError.values().stream()
                    .map(same -> String.join(", ", hosts(same)) + ": " + error(same.getFirst()))
                    .toList();
        }

        private String error(LogEntry entry) {
            LogLine line = entry.line();
            boolean inMessage = known.isPresent()
                    && line.level() != Level.OTHER
                    && !line.message().equals(text());
            return line.error().isEmpty() && inMessage ? line.message() : line.error();
        }

        /** Errors that only say that another side is gone come last. */
        private int rank() {
            List<KnownLogLine> all = KnownLogLine.all();
            boolean symptom = entries.stream().allMatch(entry -> entry.line().isSymptom());
            return known.map(all::indexOf).orElse(symptom ? all.size() : -1);
        }

        private String seen() {
            return "%s on %s, last at %s"
                    .formatted(
                            entries.size() == 1 ? "once" : entries.size() + " times",
                            String.join(", ", hosts(entries)),
                            entries.getLast().time().substring(0, SECONDS).replace('T', ' '));
        }
    }

    private static List<String> hosts(List<LogEntry> entries) {
        return entries.stream().map(LogEntry::host).distinct().sorted().toList();
    }

    static ExplainedLogs of(List<LogEntry> entries) {
        Map<String, Found> found = new LinkedHashMap<>();
        for (LogEntry entry : entries) {
            Optional<KnownLogLine> known = KnownLogLine.in(entry.message());
            LogLine line = entry.line();
            if (known.isPresent() || line.level() != Level.OTHER) {
                String key = known.map(KnownLogLine::text).orElseGet(() -> LogLine.shape(line.message()));
                found.computeIfAbsent(key, _ -> new Found(known, new ArrayList<>()))
                        .entries()
                        .add(entry);
            }
        }
        List<Found> rows = found.values().stream()
                .sorted(Comparator.comparing((Found each) -> !each.fatal()).thenComparingInt(Found::rank))
                .toList();
        List<LogEntry> shown =
                rows.stream().flatMap(each -> each.entries().stream()).toList();
        List<String> quiet = new ArrayList<>(hosts(entries));
        quiet.removeAll(hosts(shown));
        return new ExplainedLogs(rows, quiet, entries.size() - shown.size());
    }

    @Override
    public void lines(LineSink out) {
        for (Found each : rows) {
            out.line((each.fatal() ? "fatal: " : "") + "\"" + each.text() + "\"");
            List<String> errors = each.errors();
            errors.stream().limit(MAX_ERRORS).forEach(error -> out.line("  error: " + error));
            if (errors.size() > MAX_ERRORS) {
                out.line("         and " + (errors.size() - MAX_ERRORS) + " more; -w json shows all");
            }
            out.line("  seen:  " + each.seen());
            each.known().ifPresent(known -> {
                boolean certain = errors.stream().allMatch(error -> error.contains(known.text()));
                out.line("  cause: " + (certain ? "" : "unless the error says otherwise, ") + known.cause());
                out.line("  do:    " + each.remedy());
            });
        }
        if (!rows.isEmpty() && !quiet.isEmpty()) {
            out.line(String.join(", ", quiet) + ": no errors and no known problems");
        }
        out.line("no errors and no known problems in %s%d %s"
                .formatted(rows.isEmpty() ? "" : "the remaining ", others, others == 1 ? "entry" : "entries"));
    }

    @Override
    public void fields(LineSink out) {
        for (Found each : rows) {
            out.line("\"Line\" : " + GoText.quote(each.text()));
            out.line("\"Times\" : " + each.entries().size());
            out.line("\"Cause\" : "
                    + GoText.quote(each.known().map(KnownLogLine::cause).orElse("")));
            out.line("\"Do\" : " + GoText.quote(each.remedy()));
            each.errors().forEach(error -> out.line("\"Error\" : " + GoText.quote(error)));
            out.line("");
        }
    }
}
