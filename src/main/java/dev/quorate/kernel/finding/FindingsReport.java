package dev.quorate.kernel.finding;

import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.FoldedView;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Findings as a person reads them: the verdict, then the most serious finding. Those that differ only in their location are shown once,
 * and so is a remedy that neighbours share.
 *
 * @param ending what follows the findings in every form
 */
public record FindingsReport(String verdict, Emphasis emphasis, FindingsView view, Report ending)
        implements ReportView, Foldable, TableView {

    private record Shared(Severity severity, String message, String remedy, Optional<String> id) {}

    private record Merged(Shared finding, List<String> locations) {

        String text() {
            String where = locations.stream()
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .collect(Collectors.joining(", "));
            return (where.isEmpty() ? "" : where + ": ")
                    + finding.message
                    + finding.id.map(word -> " [" + word + "]").orElse("");
        }
    }

    @Override
    public Report report() {
        return Report.of(verdict, emphasis)
                .gap()
                .append(listed(merged(), true))
                .gap()
                .append(ending);
    }

    /**
     * Without empty lines, and then with fewer and fewer findings. The most serious one and all blockers stay. If even these scroll, the
     * order is reversed, so that the first one and the verdict stay on the screen.
     */
    @Override
    public Stream<View> shorter() {
        List<Merged> all = merged();
        long blockers = all.stream()
                .filter(each -> each.finding.severity == Severity.BLOCKER)
                .count();
        int least = (int) Math.min(all.size(), Math.max(1, blockers));
        Stream<Report> fewer = IntStream.iterate(all.size(), shown -> shown >= least, shown -> shown - 1)
                .mapToObj(shown -> Report.of(verdict, emphasis).append(only(all.subList(0, shown))));
        return Stream.concat(
                        fewer, Stream.of(only(all.subList(0, least).reversed()).fact(verdict, emphasis)))
                .map(ReportView::of);
    }

    private Report only(List<Merged> shown) {
        Report report = listed(shown, false).append(ending);
        int omitted = view.findings().size()
                - shown.stream().mapToInt(each -> each.locations.size()).sum();
        return omitted == 0
                ? report
                : report.fact(FoldedView.omits(omitted == 1 ? "1 more finding" : omitted + " more findings"));
    }

    private static Report listed(List<Merged> shown, boolean spaced) {
        Report report = Report.empty();
        for (int index = 0; index < shown.size(); index++) {
            String remedy = shown.get(index).finding.remedy;
            Severity severity = shown.get(index).finding.severity;
            report.tagged(
                    severity.word() + ":", severity.emphasis(), shown.get(index).text());
            if (index + 1 == shown.size()
                    || !shown.get(index + 1).finding.remedy.equals(remedy)) {
                report.next(remedy);
                if (spaced) {
                    report.gap();
                }
            }
        }
        return report;
    }

    private List<Merged> merged() {
        Map<Shared, List<String>> locations = new LinkedHashMap<>();
        for (int index = 0; index < view.findings().size(); index++) {
            Finding finding = view.findings().get(index);
            var shared = new Shared(finding.severity(), finding.message(), finding.remedy(), view.id(index));
            locations
                    .computeIfAbsent(shared, _ -> new ArrayList<>())
                    .add((finding.location() instanceof Position ? "line " : "") + finding.location());
        }
        return locations.entrySet().stream()
                .map(each -> new Merged(each.getKey(), each.getValue()))
                .sorted(Comparator.comparing(each -> each.finding.severity, Comparator.reverseOrder()))
                .toList();
    }

    @Override
    public Tree tree() {
        return view.tree();
    }

    @Override
    public Table table() {
        return view.table();
    }
}
