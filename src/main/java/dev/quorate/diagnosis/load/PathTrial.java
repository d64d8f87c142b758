package dev.quorate.diagnosis.load;

import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.result.Observation.Answer;
import dev.quorate.diagnosis.result.Observation.Subject;
import java.time.Duration;
import java.util.Map;

/**
 * One try of something that clients do.
 *
 * @param member empty for the login, which is valid for all members
 * @param problem why it has not succeeded; empty if it has
 * @param fair the part of {@code took} in which this process did not wait for a CPU itself
 * @param switchedOff whether a setting of the member disables this path
 */
public record PathTrial(
        Subject path, String member, Answer answer, String problem, Duration took, Duration fair, boolean switchedOff) {

    /** The default timeout of etcdctl for a request. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** etcd's client logs in within its dial timeout, and this is the default of etcdctl. */
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration SLOW_REQUEST = Duration.ofMillis(250);

    /** The hash of a password is slow on purpose. */
    private static final Duration SLOW_LOGIN = Duration.ofMillis(750);

    /** A try ends at the timeout, so its fair time is always a little less. */
    private static final Duration TOLERANCE = Duration.ofMillis(200);

    public PathTrial(Subject path, String member, Answer answer, String problem, Duration took, Duration fair) {
        this(path, member, answer, problem, took, fair, false);
    }

    static PathTrial untimed(Subject path, String member, Answer answer, String problem) {
        return new PathTrial(path, member, answer, problem, Duration.ZERO, Duration.ZERO);
    }

    public boolean slow() {
        return took.compareTo(path == Subject.LOGIN ? SLOW_LOGIN : SLOW_REQUEST) >= 0;
    }

    /** Whether a client with default settings would have given up. */
    boolean timedOut() {
        return took.plus(TOLERANCE).compareTo(timeout()) >= 0;
    }

    /** Whether it has taken longer than an overloaded machine, this one or the member's, would explain. */
    boolean surelyTimedOut() {
        return fair.plus(TOLERANCE).compareTo(REQUEST_TIMEOUT) >= 0;
    }

    private Duration timeout() {
        return path == Subject.LOGIN ? LOGIN_TIMEOUT : REQUEST_TIMEOUT;
    }

    public Observation observation() {
        if (answer == Answer.YES && timedOut()) {
            return Observation.of(path, member, false);
        }
        return new Observation(path, member, answer, answer == Answer.NO ? "" : problem);
    }

    /** How long it took. */
    String text() {
        String what = Map.of(Subject.WATCH, "starting a watch", Subject.GATEWAY, "a request to the JSON gateway")
                .getOrDefault(path, "a " + path.id());
        String time = Figures.seconds(took.toMillis() / 1e3);
        return (answer == Answer.YES ? what + " took " + time : what + " got no response within " + time)
                + (timedOut() ? "; etcdctl gives up after " + timeout().toSeconds() + " s" : "");
    }
}
