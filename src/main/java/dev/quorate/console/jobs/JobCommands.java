package dev.quorate.console.jobs;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.console.run.CommandInvocation;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands {@code jobs}, {@code fg} and {@code stop}. */
public record JobCommands(Jobs jobs, Map<String, String> environment) implements CommandGroup {

    private static final ValueType<Integer> NUMBER =
            ValueType.of("job", word -> ValueTypes.COUNT.parse(word.replaceFirst("^%", "")));
    private static final Argument<Optional<Integer>> JOB =
            Argument.optional("job", NUMBER, "job number, as shown by jobs");

    private static final Flag<Boolean> PERSIST =
            Flag.bool("persist", "applies to the background processes of QUORATE_PERSIST instead of the jobs");

    /** Whether {@code command} acts on a job, so that it has no meaning in a script. */
    public static boolean actsOnJob(CommandSpec command) {
        return command.arguments().contains(JOB);
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("jobs", "Lists the background jobs and their progress")
                        .details("""
    In the console, a command that ends with & runs as a background job. The job keeps using the cluster on which it was started. Use fg to answer its questions and to see the last 1 MiB of its output. Jobs stop when you exit the console. To resume an interrupted plan, run the same command again.

      jobs
      every 1s jobs
    """)
                        .flags(PERSIST)
                        .runs(this::list),
                onJob("fg", "Shows the output of a job and lets you answer its questions")
                        .details("""
    Ctrl-Z returns to the prompt while the job continues. Ctrl-C stops the job. If you omit the number, fg selects the job that is waiting for an answer, or else the newest job.

      fg 1
    """)
                        .runs(this::foreground),
                onJob("stop", "Stops a job, as Ctrl-C stops a command")
                        .details("""
    You can omit the number if only one job is running.

      stop 1
    """)
                        .flags(PERSIST)
                        .runs(this::stop));
    }

    private static CommandSpec.Builder onJob(String words, String summary) {
        return CommandSpec.named(words, summary).arguments(JOB).foregroundOnly().inScripts(line -> {
            if (!line.given(PERSIST)) {
                throw OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "jobs are not available in scripts",
                        "run this command in the interactive console");
            }
        });
    }

    private void list(Invocation invocation) throws IOException {
        if (invocation.get(PERSIST)) {
            new PersistentProcesses(environment).list(invocation);
        } else {
            invocation.print(new JobsView(jobs.all()));
        }
    }

    private void foreground(Invocation invocation) throws IOException, InterruptedException {
        Job job = invocation.get(JOB).map(jobs::numbered).orElseGet(jobs::next);
        if (new AttachedJob(job, terminal(invocation, job)).follow()) {
            jobs.forget(job);
            requireDone(job.status());
        }
    }

    /** The end of a pipe's reader interrupts the line like Ctrl-C, and must not stop a job. */
    private static Streams terminal(Invocation invocation, Job job) {
        Streams streams = CommandInvocation.streams(invocation);
        if (job.isRunning() && !streams.surface().terminal()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "the output of a running job cannot be redirected",
                    "redirect the output when you start the job: COMMAND > FILE &");
        }
        return streams;
    }

    private static void requireDone(JobStatus job) {
        if (job.state() == JobStatus.State.STOPPED) {
            throw new Interruption();
        }
        int status = job.exitStatus().orElseThrow();
        if (job.state() == JobStatus.State.PAUSED) {
            // Its own output has said so, and how to continue.
            throw new OperatorException(Failure.of(ExitCode.ERROR, "job " + job.number() + " was paused")
                    .withRefusal(Refusal.DIAGNOSED));
        }
        if (status != 0) {
            throw OperatorException.passingOn(status, "job " + job.number() + " exited with status " + status);
        }
    }

    private void stop(Invocation invocation) throws IOException, InterruptedException {
        if (!invocation.get(PERSIST)) {
            stopJob(invocation);
        } else if (invocation.get(JOB).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--persist stops all background processes, and accepts no job number",
                    "omit the number or the flag");
        } else {
            new PersistentProcesses(environment).stop(invocation);
        }
    }

    private void stopJob(Invocation invocation) throws InterruptedException {
        Job job = invocation.get(JOB).map(jobs::numbered).orElseGet(jobs::only);
        if (invocation.dryRun()) {
            invocation.note("dry run: would stop job " + job.number());
            return;
        }
        job.stop();
        if (!job.await(Jobs.TIMEOUT)) {
            throw OperatorException.of(
                    ExitCode.ERROR, "job " + job.number() + " has not stopped yet", "to wait for the job, run fg");
        }
        invocation.note(Jobs.notice(job));
    }
}
