package dev.quorate.console.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.ProgressMeter;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.console.run.ActiveQuestions;
import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.testing.MovableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobsTest {

    private final MovableClock real = new MovableClock(Instant.EPOCH);
    private final WorkingClock clock = new WorkingClock(real);
    private final Sessions sessions = new Sessions(session("prod", "a:1"));
    private final FakeStreams console = new FakeStreams("");
    private final ActiveQuestions questions =
            new ActiveQuestions(console.streams().questions(), clock);
    private final Jobs jobs = new Jobs(() -> sessions, questions, clock);

    private interface Work {
        void run(Streams streams) throws Exception;
    }

    private static Session session(String name, String endpoint) {
        return new Session(
                Optional.of(name),
                new EtcdSettings(
                        List.of(new Endpoint(endpoint)),
                        EtcdSettings.Tls.NONE,
                        Optional.empty(),
                        EtcdSettings.Timeouts.DEFAULT,
                        EtcdSettings.KeepAlive.DEFAULT),
                Session.Options.DEFAULT);
    }

    /** Starts a job, and waits until it asks something or ends. */
    private Job start(Work work) throws InterruptedException {
        CountDownLatch noticed = new CountDownLatch(1);
        jobs.onNotice(noticed::countDown);
        int number = jobs.start("line", Surface.PIPE, streams -> {
            try {
                work.run(streams);
                return new Outcome(0, false);
            } catch (Exception e) {
                return new Outcome(1, false);
            }
        });
        assertThat(noticed.await(1, TimeUnit.MINUTES)).isTrue();
        return jobs.numbered(number);
    }

    private void follow(Job job) throws Exception {
        new AttachedJob(job, console.answering("yes").streams()).follow();
    }

    @Test
    void aJobThatWasPausedOrDeclinedHasNotFailed() throws InterruptedException {
        for (Refusal refusal : List.of(Refusal.PAUSED, Refusal.NOT_CONFIRMED, Refusal.NONE)) {
            int number = jobs.start("line", Surface.PIPE, _ -> new Outcome(1, false, refusal));
            jobs.numbered(number).await(Duration.ofMinutes(1));
        }

        assertThat(jobs.all())
                .extracting(JobStatus::summary)
                .containsExactly("[1] paused (0s): line", "[2] stopped (0s): line", "[3] failed (0s): line (exit 1)");
    }

    @AfterEach
    void stop() {
        jobs.stopAll();
    }

    @Test
    void allThreadsOfAJobKeepItsClusterAndAskThroughIt() throws Exception {
        Job job = start(streams -> new ParallelWork(1)
                .all(
                        List.of(1),
                        _ -> questions.readLine("sure?") + " on "
                                + sessions.current().shownName())
                .forEach(streams.error()::line));
        assertThat(console.asked()).isEmpty();

        sessions.change(session("test", "b:1"));
        follow(job);

        assertThat(console.error()).contains("yes on prod");
    }

    @Test
    void aQuestionOfAJobDoesNotStopTheClockOfOtherLines() throws Exception {
        start(_ -> questions.readLine("sure?"));

        real.advance(Duration.ofSeconds(5));

        assertThat(clock.instant()).isEqualTo(real.instant());
    }

    @Test
    void theConsoleFollowsNewEndpointsButNotAnotherCluster() throws Exception {
        start(_ -> sessions.change(session("prod", "new:1")));
        start(_ -> sessions.change(session("other", "b:1")));

        assertThat(jobs.takeNotices()).contains("to use the same connection as the job, run: use other");
        assertThat(sessions.standing()).isEqualTo(session("prod", "new:1"));
    }

    @Test
    void estimatesTheTimeLeftUntilItHasPassed() throws Exception {
        Job job = start(_ -> {
            try (var plan = ProgressMeter.start();
                    var part = ProgressMeter.start()) {
                real.advance(Duration.ofSeconds(10));
                plan.report("copy", 1, 4);
                part.report("inner", 9, 10);
                questions.readLine("sure?");
            }
        });

        assertThat(job.status().details()).isEqualTo("25%, about 30s left, copy");
        real.advance(Duration.ofSeconds(31));
        assertThat(job.status().details()).isEqualTo("25%, copy");
    }

    @Test
    void keepsTheNewestOutputAndSaysThatTheRestIsGone() throws Exception {
        follow(start(streams -> {
            for (int line = 1; line <= 3000; line++) {
                streams.out().write(RawText.bytes("%999d\n".formatted(line)));
            }
        }));

        assertThat(console.out()).hasSizeLessThanOrEqualTo(JobOutput.MAX_BYTES).endsWith(" 3000\n");
        assertThat(console.error().getLast()).contains("of older output were discarded");
    }

    @Test
    void doesNotGuessWhichOfSeveralJobsToStop() throws Exception {
        start(_ -> questions.readLine("one?"));
        start(_ -> questions.readLine("two?"));

        assertThatThrownBy(jobs::only).hasMessageContaining("2 jobs are running");
    }
}
