package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The snapshot schedule of each host of a cluster. */
record SchedulesView(List<HostReply<Optional<ScheduleStatus>>> hosts, List<BackupProgress> continuous)
        implements TableView {

    /** @throws OperatorException if a schedule does not work or cannot be checked, or if there is none */
    void requireWorking() {
        String problems = hosts.stream()
                .flatMap(host -> problem(host).map(text -> host.member() + ": " + text).stream())
                .collect(Collectors.joining("\n"));
        if (!problems.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR, problems, "fix the cause, then run snapshot schedule again with the same flags");
        }
        continuous.forEach(BackupProgress::requireWorking);
        if (continuous.isEmpty() && hosts.stream().allMatch(host -> status(host).isEmpty())) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "no host has a snapshot schedule",
                    "create a schedule: snapshot schedule --every 1h");
        }
    }

    @Override
    public Tree tree() {
        return Tree.array(hosts, this::tree);
    }

    private Tree tree(HostReply<Optional<ScheduleStatus>> host) {
        Tree.Builder fields = Tree.fields().put("member", host.member());
        status(host).ifPresent(status -> {
            fields.put("everySeconds", status.every().toSeconds())
                    .put("directory", status.directory())
                    .put("upload", status.upload())
                    .put("active", status.active())
                    .put("snapshots", status.count())
                    .put("lastResult", status.result());
            status.age().ifPresent(age -> fields.put("ageSeconds", age.toSeconds()));
        });
        problem(host).ifPresent(problem -> fields.put("problem", problem));
        return fields.build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                        List.of("member", "last result", "age", "every", "kept", "directory", "upload"),
                        hosts.stream().map(SchedulesView::row).toList())
                .withExpendable(List.of("upload", "directory"))
                .withCaption(continuous.stream().map(BackupProgress::text).collect(Collectors.joining("\n")));
    }

    @Override
    public void lines(LineSink out) {
        table().writeLines(out);
        continuous.forEach(backup -> out.line(backup.text()));
    }

    private static List<String> row(HostReply<Optional<ScheduleStatus>> host) {
        Cells row = new Cells().text(host.member());
        if (status(host).isEmpty()) {
            row.text(host.failure().isPresent() ? "unknown" : "no schedule");
            Collections.nCopies(5, Cell.NONE).forEach(row::cell);
            return row;
        }
        ScheduleStatus status = status(host).orElseThrow();
        return row.text(status.result())
                .cell(status.age()
                        .map(age -> Cell.duration(age, DurationText.rough(age)))
                        .orElse(Cell.NONE))
                .cell(Cell.duration(status.every(), DurationText.text(status.every())))
                .number(status.count())
                .text(status.directory())
                .text(status.upload());
    }

    private static Optional<ScheduleStatus> status(HostReply<Optional<ScheduleStatus>> host) {
        return host.value().flatMap(status -> status);
    }

    private Optional<String> problem(HostReply<Optional<ScheduleStatus>> host) {
        return host.failure()
                .map(Failure::what)
                .or(() -> ScheduleStatus.problemOf(status(host), hosts.stream().map(SchedulesView::status)));
    }
}
