package dev.quorate.console.jobs;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.console.run.ActiveQuestions;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Visible;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The jobs of a console. Their numbers are not used again, so that {@code stop} never ends another job than the one meant. */
public final class Jobs {

    /** How long a stopped job may take to release its locks and delete its temporary files. */
    static final Duration TIMEOUT = Duration.ofSeconds(6);

    private static final int ENDED_KEPT = 20;

    private final Supplier<Sessions> sessions;
    private final ActiveQuestions questions;
    private final WorkingClock clock;
    private final List<Job> jobs = new CopyOnWriteArrayList<>();
    private final Queue<Job> changed = new ConcurrentLinkedQueue<>();
    private final Queue<SessionChange> sessionChanges = new ConcurrentLinkedQueue<>();
    private volatile Runnable listener = () -> {};
    private int started;

    private record SessionChange(Session before, Session after) {}

    public Jobs(Supplier<Sessions> sessions, ActiveQuestions questions, WorkingClock clock) {
        this.sessions = sessions;
        this.questions = questions;
        this.clock = clock;
    }

    /** Lets a job's thread run {@code action} when there are new {@linkplain #takeNotices notices}. */
    public void onNotice(Runnable action) {
        listener = action;
    }

    /**
     * Starts a job in the standing session, and returns its number.
     *
     * @param shown the line without secrets
     * @param surface where its output will be shown
     */
    public int start(String shown, Surface surface, Function<Streams, Outcome> line) {
        jobs.removeAll(List.copyOf(jobs).reversed().stream()
                .filter(job -> !job.isRunning())
                .skip(ENDED_KEPT)
                .toList());
        Session session = sessions.get().standing();
        Job job = new Job(++started, session.shownName(), Visible.line(shown), clock, this::announce);
        Streams streams = new Streams(new NoInput(), job.output(), job.output()::note, surface, questions);
        jobs.add(job);
        job.start(() -> {
            sessions.get().change(session);
            questions.become(job.output());
            Outcome outcome = line.apply(streams);
            sessionChanges.add(new SessionChange(session, sessions.get().standing()));
            return outcome;
        });
        return job.number();
    }

    private void announce(Job job) {
        changed.add(job);
        listener.run();
    }

    /** One line for each job that has ended or asks something since the last call. Call it only while no line runs at the prompt. */
    public List<String> takeNotices() {
        List<String> notices = new ArrayList<>();
        for (Job job = changed.poll(); job != null; job = changed.poll()) {
            if (jobs.contains(job)) {
                notices.add(notice(job));
            }
        }
        for (SessionChange change = sessionChanges.poll(); change != null; change = sessionChanges.poll()) {
            follow(change).ifPresent(notices::add);
        }
        return notices;
    }

    static String notice(Job job) {
        JobStatus status = job.status();
        if (status.state() == JobStatus.State.ASKING) {
            return "[%d] is waiting for an answer: %s; run fg %d to see the question"
                    .formatted(job.number(), status.line(), job.number());
        }
        return status.summary() + (job.output().hasUnread() ? "; run fg " + job.number() + " to see its output" : "");
    }

    /** Takes over new endpoints of the cluster in use. The console never moves to another cluster while a line is typed. */
    private Optional<String> follow(SessionChange change) {
        Session now = sessions.get().standing();
        if (change.after().etcd().equals(change.before().etcd())) {
            return Optional.empty();
        }
        if (now.equals(change.before())
                && now.cluster().isPresent()
                && now.cluster().equals(change.after().cluster())) {
            sessions.get().change(change.after());
            return Optional.empty();
        }
        return change.after().cluster().map(name -> "to use the same connection as the job, run: use " + name);
    }

    List<JobStatus> all() {
        return jobs.stream().map(Job::status).toList();
    }

    /** The jobs that have not ended. */
    public List<JobStatus> running() {
        return all().stream().filter(job -> job.exitStatus().isEmpty()).toList();
    }

    /** @throws OperatorException if there is no such job */
    Job numbered(int number) {
        return jobs.stream()
                .filter(job -> job.number() == number)
                .findFirst()
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT, "job " + number + " does not exist", "to list the jobs, run jobs"));
    }

    /** The job that asks something, else the newest with something to show. */
    Job next() {
        return jobs.stream()
                .max(Comparator.comparing((Job job) -> job.output().question().isPresent())
                        .thenComparing(job -> job.isRunning() || job.output().hasUnread())
                        .thenComparingInt(Job::number))
                .orElseThrow(Jobs::none);
    }

    /** @throws OperatorException unless exactly one job is running */
    Job only() {
        List<Job> running = jobs.stream().filter(Job::isRunning).toList();
        if (running.size() > 1) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    running.size() + " jobs are running",
                    "specify a job number; to list the jobs, run jobs");
        }
        return running.stream().findFirst().orElseThrow(Jobs::none);
    }

    private static OperatorException none() {
        return OperatorException.of(
                ExitCode.INVALID_INPUT, "no job is running", "to start a job, add & to the end of a command");
    }

    void forget(Job job) {
        jobs.remove(job);
    }

    /**
     * Stops all jobs and waits for them, even if the calling thread was interrupted before.
     *
     * @return the state and the last messages of those that were running, which say how to continue a plan
     */
    public List<String> stopAll() {
        List<Job> running = jobs.stream().filter(Job::isRunning).toList();
        running.forEach(Job::stop);
        jobs.clear();
        boolean interrupted = Thread.interrupted();
        long end = System.nanoTime() + TIMEOUT.toNanos();
        try {
            for (Job job : running) {
                job.await(Duration.ofNanos(end - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return running.stream()
                .flatMap(job -> Stream.concat(Stream.of(job.status().summary()), job.output().lastNotes().stream()))
                .toList();
    }

    /** Fails instead of being empty, because {@code put KEY &} would erase the value. */
    private static final class NoInput extends InputStream {

        @Override
        public int read() {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a job cannot read standard input",
                    "pass the text as an argument or with <<END, or omit the &");
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            return read();
        }
    }
}
