package dev.quorate.kernel.output;

/** A result that a terminal shows as a {@link Report} if no format is chosen. Pipes, filters and formats get its other forms. */
public interface ReportView extends View {

    Report report();

    /** A view of nothing but {@code report}. Where it is not shown as one, it has all its lines. */
    static ReportView of(Report report) {
        return new OnlyReport(report);
    }
}
