package dev.quorate.base.failure;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A failure, described for the operator. A hint that is given as text is one step that fixes the cause.
 *
 * @param what what happened, lower-case, naming the thing and the value: {@code "no member named etcd4"}
 * @param next what to do next
 * @param exitCode determines the exit status of the program
 * @param refusal why etcd refused the request, if it did
 */
public record Failure(String what, Hint next, ExitCode exitCode, Refusal refusal) {

    public Failure(String what, Hint next, ExitCode exitCode) {
        this(what, next, exitCode, Refusal.NONE);
    }

    public Failure(String what, @Nullable String hint, ExitCode exitCode, Refusal refusal) {
        this(what, Hint.fix(hint), exitCode, refusal);
    }

    public Failure(String what, @Nullable String hint, ExitCode exitCode) {
        this(what, hint, exitCode, Refusal.NONE);
    }

    public static Failure of(ExitCode exitCode, String what) {
        return new Failure(what, Hint.NONE, exitCode);
    }

    /** The next steps as they are printed, or {@code null} if there are none. */
    public @Nullable String hint() {
        return next.isEmpty() ? null : next.text();
    }

    /** The steps that fix the cause, without those that only repeat the command or run the diagnosis. */
    public Optional<String> remedy() {
        return next.remedy();
    }

    /** Whether the same command may succeed later, although nobody has fixed anything. */
    public boolean canPass() {
        return switch (refusal) {
            case NONE -> exitCode == ExitCode.BAD_CONNECTION || exitCode == ExitCode.INTERRUPTED;
            case UNANSWERED,
                    IN_DOUBT,
                    NOT_CONFIRMED,
                    PAUSED,
                    DIAGNOSED,
                    NO_LEADER,
                    MEMBERS_NOT_CONNECTED,
                    NO_MEMBER,
                    LEARNER_BEHIND,
                    COMPACTED -> true;
            case TLS_FAILED,
                    ONLY_GRPC,
                    DRY_RUN,
                    LOCKED,
                    NOT_ASKED,
                    PROCESS_EXITED,
                    NOT_ROOT,
                    KUBERNETES_DENIES,
                    VOLUME_IN_USE,
                    NO_VOLUME,
                    HIDDEN_LAYER,
                    NO_NODE,
                    NO_ETCD,
                    NOT_LOGGED_IN,
                    INVALID_TOKEN,
                    WRONG_PASSWORD,
                    NOT_PERMITTED,
                    UNKNOWN_USER,
                    MEMBERS_NOT_STARTED,
                    NO_LEARNER -> false;
        };
    }

    public Failure withHint(Hint newHint) {
        return new Failure(what, newHint, exitCode, refusal);
    }

    public Failure withHint(String newHint) {
        return withHint(Hint.fix(newHint));
    }

    public Failure withRefusal(Refusal kind) {
        return new Failure(what, next, exitCode, kind);
    }

    public Failure withWhat(String newWhat) {
        return new Failure(newWhat, next, exitCode, refusal);
    }
}
