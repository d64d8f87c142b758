package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.files.TextDifference;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs a command typed by an operator. With one host, its output is shown as it arrives; with several, equal output is shown
 * once.
 */
record Exec(Function<SshSettings, Host> connections, Invocation invocation) {

    void run(HostCommandLine command, List<SshSettings> hosts) throws InterruptedException {
        if (!command.onlyInspects() && !confirmed(command, hosts)) {
            return;
        }
        if (hosts.size() == 1
                && (invocation.format() == OutputFormat.SIMPLE || invocation.format() == OutputFormat.AUTO)) {
            stream(command, connections.apply(hosts.getFirst()));
        } else {
            runOnAll(command, hosts);
        }
    }

    /** A dry run can only show the command and the hosts, since the effect of the command is unknown. */
    private boolean confirmed(HostCommandLine command, List<SshSettings> hosts) {
        String consequence = "'%s' will run on %s".formatted(command, names(hosts));
        if (invocation.dryRun()) {
            invocation.note(consequence);
            return false;
        }
        new Confirmation(invocation).of(new Risk.Disruption(consequence));
        return true;
    }

    private void stream(HostCommandLine command, Host host) throws InterruptedException {
        int status = host.stream(command.command(), new ToLine(invocation, invocation.output()));
        if (status != 0) {
            throw OperatorException.passingOn(
                    status, "'%s' exited with status %d on %s".formatted(command, status, host.name()));
        }
    }

    /** Passes on standard output as it arrives. Standard error is shown line by line, as notes. */
    private record ToLine(Invocation invocation, OutputStream target) implements CommandOutput {

        @Override
        public void output(byte[] bytes) {
            try {
                target.write(bytes);
                target.flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void errors(byte[] bytes) {
            new String(bytes, StandardCharsets.UTF_8).lines().forEach(invocation::note);
        }
    }

    private void runOnAll(HostCommandLine command, List<SshSettings> hosts) throws InterruptedException {
        boolean rolling = invocation.get(HostFlags.ROLLING);
        int width = rolling && !invocation.given(HostFlags.WIDTH) ? 1 : invocation.get(HostFlags.WIDTH);
        ParallelWork.Work<SshSettings, CommandResult> work =
                host -> connections.apply(host).run(command.command());
        List<HostReply<CommandResult>> answers =
                rolling ? untilFailure(hosts, width, work) : HostReplies.ofAll(hosts, width, work);
        List<CommandResult> results = HostReplies.values(answers);
        invocation.print(new ExecView(results, invocation.get(HostFlags.DIFF)));
        results.forEach(this::noteErrors);
        if (answers.size() < hosts.size()) {
            invocation.note("the command was not run on " + names(hosts.subList(answers.size(), hosts.size())));
        }
        HostReplies.requireAll(
                answers.stream().map(answer -> judged(command, answer)).toList(), invocation::note);
    }

    /** Works on {@code width} hosts, and on the next ones only if all of them have succeeded. */
    private List<HostReply<CommandResult>> untilFailure(
            List<SshSettings> hosts, int width, ParallelWork.Work<SshSettings, CommandResult> work)
            throws InterruptedException {
        List<HostReply<CommandResult>> answers = new ArrayList<>();
        while (answers.size() < hosts.size() && answers.stream().allMatch(Exec::succeeded)) {
            List<SshSettings> batch =
                    hosts.stream().skip(answers.size()).limit(width).toList();
            invocation.note("running on " + names(batch));
            answers.addAll(HostReplies.ofAll(batch, width, work));
        }
        return answers;
    }

    private static boolean succeeded(HostReply<CommandResult> answer) {
        return answer.value().filter(CommandResult::succeeded).isPresent();
    }

    private static String names(List<SshSettings> hosts) {
        return hosts.stream().map(SshSettings::name).collect(Collectors.joining(", "));
    }

    private void noteErrors(CommandResult result) {
        if (invocation.format() != OutputFormat.JSON) {
            result.errorText().lines().forEach(text -> invocation.note(result.host() + ": " + text));
        }
    }

    /** Turns a nonzero exit status into a failure of the host. */
    private static HostReply<CommandResult> judged(HostCommandLine command, HostReply<CommandResult> answer) {
        return answer.value()
                .filter(result -> !result.succeeded())
                .map(result -> new HostReply<CommandResult>(
                        answer.member(),
                        Optional.empty(),
                        Optional.of(Failure.of(
                                ExitCode.ERROR,
                                "'%s' exited with status %d on %s"
                                        .formatted(command, result.status(), answer.member())))))
                .orElse(answer);
    }

    /**
     * The output of a command on each host; hosts with equal output are grouped.
     *
     * @param differences whether the lines show only how each group differs from the largest
     */
    private record ExecView(List<CommandResult> results, boolean differences) implements View {

        /** A comparison needs memory for each pair of lines. */
        private static final int MAX_COMPARED_LINES = 3000;

        /** What hosts are grouped by. */
        private record Written(String output, int status) {}

        @Override
        public Tree tree() {
            return Tree.array(results.stream()
                    .map(result -> Tree.fields()
                            .put("host", result.host())
                            .put("status", result.status())
                            .put("output", result.text())
                            .put("errors", result.errorText())
                            .build())
                    .toList());
        }

        @Override
        public Table table() {
            return Table.leftAligned(
                    List.of("hosts", "status", "output"),
                    groups().entrySet().stream()
                            .<List<String>>map(group -> new Cells()
                                    .text(String.join(",", group.getValue()))
                                    .number(group.getKey().status())
                                    .text(group.getKey().output().strip()))
                            .toList());
        }

        @Override
        public void lines(LineSink out) {
            Map<Written, List<String>> groups = groups();
            if (differences && !groups.isEmpty()) {
                differences(groups, out);
                return;
            }
            groups.forEach((written, hosts) -> {
                out.line(heading(written, hosts));
                if (!written.output().isEmpty()) {
                    out.line(written.output().stripTrailing());
                }
            });
        }

        private static void differences(Map<Written, List<String>> groups, LineSink out) {
            var largest = Collections.max(
                    groups.entrySet(),
                    Comparator.comparingInt(group -> group.getValue().size()));
            Written standard = largest.getKey();
            out.line(heading(standard, largest.getValue()) + (groups.size() == 1 ? ": no differences" : ": reference"));
            groups.forEach((written, hosts) -> {
                if (!written.equals(standard)) {
                    out.line(heading(written, hosts));
                    difference(standard.output(), written.output(), out);
                }
            });
        }

        private static void difference(String standard, String other, LineSink out) {
            if (Math.max(standard.lines().count(), other.lines().count()) > MAX_COMPARED_LINES) {
                out.line("(output of more than " + MAX_COMPARED_LINES
                        + " lines is not compared; run the command without --diff)");
                return;
            }
            TextDifference.of(standard, other).forEach(change -> out.change(change.text()));
        }

        private static String heading(Written written, List<String> hosts) {
            return "=== " + String.join(",", hosts)
                    + (written.status() == 0 ? "" : " (status " + written.status() + ")");
        }

        private Map<Written, List<String>> groups() {
            Map<Written, List<String>> groups = new LinkedHashMap<>();
            for (CommandResult result : results) {
                groups.computeIfAbsent(new Written(result.text(), result.status()), each -> new ArrayList<>())
                        .add(result.host());
            }
            return groups;
        }

        @Override
        public void fields(LineSink out) {
            for (CommandResult result : results) {
                out.line("\"Host\" : " + GoText.quote(result.host()));
                out.line("\"Status\" : " + result.status());
                out.line("\"Output\" : " + GoText.quote(result.text()));
                out.line("\"Errors\" : " + GoText.quote(result.errorText()));
                out.line("");
            }
        }
    }
}
