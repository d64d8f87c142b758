package dev.quorate.console.jobs;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.console.background.RunningProcess;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/** Lists and stops the background processes of {@code QUORATE_PERSIST}. */
record PersistentProcesses(Map<String, String> environment) {

    private static final Polling EXIT = new Polling(Sleeper.real(), Duration.ofSeconds(15), Duration.ofMillis(50));

    private static final RowLayout<ProcessHandle> COLUMNS = new RowLayout<ProcessHandle>()
            .number("pid", ProcessHandle::pid)
            .text(
                    "started",
                    process -> process.info()
                            .startInstant()
                            .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                            .orElse(""));

    private record ProcessesView(List<ProcessHandle> processes) implements TableView {

        @Override
        public Tree tree() {
            return COLUMNS.tree(processes);
        }

        @Override
        public Table table() {
            return COLUMNS.table(processes);
        }
    }

    void list(Invocation invocation) throws IOException {
        invocation.print(new ProcessesView(
                running(invocation).stream().map(RunningProcess::process).toList()));
    }

    void stop(Invocation invocation) throws IOException, InterruptedException {
        List<RunningProcess> all = running(invocation);
        if (invocation.dryRun()) {
            all.forEach(each -> invocation.note("dry run: would stop the background process "
                    + each.process().pid()));
            return;
        }
        for (RunningProcess each : all) {
            each.withdraw();
        }
        for (RunningProcess each : all) {
            long id = each.process().pid();
            if (!EXIT.until(each::hasExited)) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the background process %d accepts no more commands, but has not exited yet".formatted(id),
                        "wait for the commands that it is running, or interrupt them from a shell with: kill " + id);
            }
            invocation.note("stopped the background process " + id);
        }
    }

    private List<RunningProcess> running(Invocation invocation) throws IOException {
        List<RunningProcess> all = RunningProcess.all(environment);
        if (all.isEmpty()) {
            invocation.note("no background process is running");
        }
        return all;
    }
}
