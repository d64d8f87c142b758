package dev.quorate.console.completion;

import dev.quorate.session.Sessions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Queries slow sources on separate threads and caches the answers for a few seconds, or for longer if a source no longer
 * answers. The caller waits only briefly and then gets what has been found so far. The same query never runs twice at the
 * same time.
 */
public final class Lookups {

    /** How long a key press may wait for an answer, so that something is shown within 300 ms. */
    static final Duration TIMEOUT = Duration.ofMillis(170);

    static final Duration FRESH = Duration.ofSeconds(5);
    private static final int KEPT = 200;

    private final Duration timeout;
    private final Sessions sessions;
    private final Clock clock;
    private final Map<Topic, Answer> answers = new LinkedHashMap<>();

    public Lookups(Sessions sessions, Clock clock) {
        this(sessions, clock, TIMEOUT);
    }

    /** @param timeout how long a caller waits for an answer */
    public Lookups(Sessions sessions, Clock clock, Duration timeout) {
        this.timeout = timeout;
        this.sessions = sessions;
        this.clock = clock;
    }

    Clock clock() {
        return clock;
    }

    /** Runs on a separate thread. It may fail, in which case there is nothing more to propose. */
    @FunctionalInterface
    public interface Question {
        /**
         * @param soFar receives everything found so far, whenever there is something new
         * @return everything that was found
         */
        Proposals ask(Consumer<List<Proposal>> soFar) throws Exception;
    }

    /** Identifies a query. Answers are kept separately for each cluster. */
    private record Topic(Object cluster, String question) {}

    private static final class Answer {
        private final Instant asked;
        private final Proposals before;
        private final long begin = System.nanoTime();
        private final CountDownLatch done = new CountDownLatch(1);
        private volatile Proposals found = Proposals.PENDING;

        /** @param before what was found the last time, which is returned until there is something new */
        Answer(Instant asked, Proposals before) {
            this.asked = asked;
            this.before = before;
        }

        boolean running() {
            return done.getCount() > 0;
        }

        void find(Question question) {
            try {
                found = question.ask(this::found);
            } catch (Exception e) {
                // The command reports why a cluster does not answer; completion does not.
                found = known().list().isEmpty() ? Proposals.NONE : known();
            } finally {
                done.countDown();
            }
        }

        /** Stores an intermediate result. An empty one is ignored, so that the answer stays pending. */
        private void found(List<Proposal> soFar) {
            if (!soFar.isEmpty()) {
                found = new Proposals(soFar, false);
            }
        }

        Proposals known() {
            Proposals now = found;
            return now.pending() && !before.list().isEmpty() ? new Proposals(before.list(), false, false, true) : now;
        }

        /** Waits until the answer is complete, or until {@code timeout} has passed since the query began. */
        void await(Duration timeout) throws InterruptedException {
            long left = timeout.toNanos() - (System.nanoTime() - begin);
            done.await(Math.max(0, left), TimeUnit.NANOSECONDS);
        }
    }

    /**
     * What {@code question} has found when it ends or when the time is up. If that is nothing so far, returns what it
     * found the last time.
     *
     * @param name identifies the question
     */
    public Proposals ask(String name, Question question) {
        Answer answer = answer(new Topic(sessions.standing().etcd(), name), question);
        try {
            answer.await(timeout);
            return answer.known();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Proposals.NONE;
        }
    }

    /** Like {@link #ask}, without waiting. */
    void start(String name, Question question) {
        answer(new Topic(sessions.standing().etcd(), name), question);
    }

    private synchronized Answer answer(Topic topic, Question question) {
        Instant now = clock.instant();
        Answer known = answers.get(topic);
        if (known != null && (known.running() || known.asked.plus(FRESH).isAfter(now))) {
            return known;
        }
        forgetOld(now);
        Answer fresh = new Answer(now, known == null ? Proposals.NONE : known.known());
        answers.put(topic, fresh);
        // It does not belong to a command, so that a login asks no question.
        Thread.ofVirtual()
                .inheritInheritableThreadLocals(false)
                .name("completion")
                .start(() -> fresh.find(question));
        return fresh;
    }

    private void forgetOld(Instant now) {
        if (answers.size() >= KEPT) {
            answers.values()
                    .removeIf(answer ->
                            !answer.running() && answer.asked.plus(FRESH).isBefore(now));
        }
    }
}
