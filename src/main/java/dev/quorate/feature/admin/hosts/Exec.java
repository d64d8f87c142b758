package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.OutputFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs a command typed by an operator. With one host, its output is shown as it arrives; with several, equal output is shown
 * once.
 */
record Exec(Function<SshSettings, Host> connections, Invocation line) {

    void run(HostCommandLine command, List<SshSettings> hosts) throws InterruptedException {
        if (!command.onlyLooks() && !confirmed(command, hosts)) {
            return;
        }
        if (hosts.size() == 1 && (line.format() == OutputFormat.SIMPLE || line.format() == OutputFormat.AUTO)) {
            stream(command, connections.apply(hosts.getFirst()));
        } else {
            runOnAll(command, hosts);
        }
    }

    /** A dry run can only show the command and the hosts, since the effect of the command is unknown. */
    private boolean confirmed(HostCommandLine command, List<SshSettings> hosts) {
        String consequence = "'%s' will run on %s".formatted(command, names(hosts));
        if (line.dryRun()) {
            line.note(consequence);
            return false;
        }
        new Confirmation(line).of(new Risk.Disruption(consequence));
        return true;
    }

    private void stream(HostCommandLine command, Host host) throws InterruptedException {
        int status = host.stream(command.command(), new ToLine(line, line.output()));
        if (status != 0) {
            throw OperatorException.passingOn(
                    status, "'%s' exited with status %d on %s".formatted(command, status, host.name()));
        }
    }

    /** Passes on standard output as it arrives. Standard error is shown line by line, as notes. */
    private record ToLine(Invocation line, OutputStream target) implements CommandOutput {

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
            new String(bytes, StandardCharsets.UTF_8).lines().forEach(line::note);
        }
    }

    private void runOnAll(HostCommandLine command, List<SshSettings> hosts) throws InterruptedException {
        boolean rolling = line.get(HostFlags.ROLLING);
        int width = rolling && !line.given(HostFlags.WIDTH) ? 1 : line.get(HostFlags.WIDTH);
        CommandAnswer.Work<CommandResult> work = host -> connections.apply(host).run(command.command());
        List<CommandAnswer<CommandResult>> answers =
                rolling ? untilFailure(hosts, width, work) : CommandAnswer.ofAll(hosts, width, work);
        List<CommandResult> results = CommandAnswer.values(answers);
        line.print(new ExecView(results, line.get(HostFlags.DIFF)));
        results.forEach(this::noteErrors);
        if (answers.size() < hosts.size()) {
            line.note("the command was not run on " + names(hosts.subList(answers.size(), hosts.size())));
        }
        CommandAnswer.requireAll(
                answers.stream().map(answer -> judged(command, answer)).toList(), line::note);
    }

    /** Works on {@code width} hosts, and on the next ones only if all of them have succeeded. */
    private List<CommandAnswer<CommandResult>> untilFailure(
            List<SshSettings> hosts, int width, CommandAnswer.Work<CommandResult> work) throws InterruptedException {
        List<CommandAnswer<CommandResult>> answers = new ArrayList<>();
        while (answers.size() < hosts.size() && answers.stream().allMatch(Exec::succeeded)) {
            List<SshSettings> batch =
                    hosts.stream().skip(answers.size()).limit(width).toList();
            line.note("running on " + names(batch));
            answers.addAll(CommandAnswer.ofAll(batch, width, work));
        }
        return answers;
    }

    private static boolean succeeded(CommandAnswer<CommandResult> answer) {
        return answer.value().filter(CommandResult::succeeded).isPresent();
    }

    private static String names(List<SshSettings> hosts) {
        return hosts.stream().map(SshSettings::name).collect(Collectors.joining(", "));
    }

    private void noteErrors(CommandResult result) {
        if (line.format() != OutputFormat.JSON) {
            result.errorText().lines().forEach(text -> line.note(result.host() + ": " + text));
        }
    }

    /** Turns a nonzero exit status into a failure of the host. */
    private static CommandAnswer<CommandResult> judged(HostCommandLine command, CommandAnswer<CommandResult> answer) {
        return answer.value()
                .filter(result -> !result.succeeded())
                .map(result -> new CommandAnswer<CommandResult>(
                        answer.host(),
                        Optional.empty(),
                        Optional.of(Failure.of(
                                ExitCode.ERROR,
                                "'%s' exited with status %d on %s"
                                        .formatted(command, result.status(), answer.host())))))
                .orElse(answer);
    }
}
