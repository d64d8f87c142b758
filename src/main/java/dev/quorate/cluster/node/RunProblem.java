package dev.quorate.cluster.node;

import dev.quorate.base.failure.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What its host, a container engine or Kubernetes reports about a member.
 *
 * @param remedy what a person must do; empty if the problem alone does not show that
 */
public record RunProblem(Kind kind, String what, String remedy) {
    /** What it means for a repair. */
    public enum Kind {
        /** Somebody has stopped the member, and a start undoes that. */
        STOPPED,
        /** How its last run or its last start ended. */
        EXITED,
        /** The end of the log of that run. */
        LAST_WORDS,
        /** Its container runs without etcd, until it is started again. */
        HUNG,
        /** It was killed for its use of memory. */
        OUT_OF_MEMORY,
        /** It was killed because a probe failed, which the lack of a quorum can cause too. */
        PROBE_FAILED,
        /** It cannot be started until the remedy is done. */
        BLOCKED,
        /** The same, and its data is out of reach, possibly for ever. */
        DATA_OUT_OF_REACH,
        /** It runs with an older version of a file, and its log shows that this matters. */
        OUTDATED,
        /** It was changed after the last start at which it served. */
        CHANGED,
        /** It waits for the reader of its log. */
        LOG_BLOCKED,
        /** It has just waited long for a CPU, which only a longer sample can confirm. */
        WAITS_FOR_CPU,
        /** It still runs, but lacks something that it needs for a restart or for new connections. */
        AT_RISK,
        /** See {@link UnitHook}. */
        HARMFUL_HOOK,
        /** Its data does not survive a reboot, which may be intended. */
        VOLATILE,
        /** It works, but something about it may be what the operator is searching for. */
        UNUSUAL,
        /** It seems to work, although it does not answer this machine. */
        READY,
        /** Its host has a data directory with more data than it uses. */
        OTHER_DATA,
        /** The search for such a directory has failed. */
        OTHER_DATA_UNKNOWN,
        /** Its volume is younger than its cluster. */
        NEW_VOLUME,
        /** It is not known whether its volume is the original one. */
        VOLUME_UNKNOWN,
        /** The remedy says how to log in as root. */
        ROOT_LOGIN,
        /** It is not known whether the files of its process still exist and can be used. */
        FILES_UNKNOWN,
        /** A check could not be made. */
        UNKNOWN
    }

    /** The exit status after SIGKILL, of which the log says nothing. */
    public static final String KILLED = "137";

    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final int MAX_LENGTH = 400;

    public RunProblem {
        what = Excerpt.of(COLOR.matcher(what).replaceAll("").strip(), MAX_LENGTH);
    }

    public RunProblem(Kind kind, String what) {
        this(kind, what, "");
    }

    /** @param restarts how often it has been started again automatically */
    public static RunProblem exited(String status, String restarts) {
        return new RunProblem(Kind.EXITED, "its container last exited with status " + status + restarted(restarts));
    }

    /**
     * @param limit empty if the container has none
     * @param raising how to raise the limit; it is advised only if another start has not helped
     */
    public static RunProblem outOfMemory(String limit, String restarts, String raising) {
        String what = "its container was killed because it ran out of memory (OOMKilled; %s)%s"
                .formatted(limit.isEmpty() ? "it has no limit" : "its limit is " + limit, restarted(restarts));
        String remedy = limit.isEmpty() ? "free some memory on the machine that runs it" : raising;
        return new RunProblem(Kind.OUT_OF_MEMORY, what, restarts.equals("0") ? "" : remedy);
    }

    /** Empty if {@code log} is. */
    public static Optional<RunProblem> lastWords(List<String> log) {
        return log.isEmpty()
                ? Optional.empty()
                : Optional.of(new RunProblem(Kind.LAST_WORDS, "the log of that run says: " + LogReason.of(log)));
    }

    private static String restarted(String restarts) {
        return switch (restarts) {
            case "", "0" -> "";
            case "1" -> ", and has been restarted once";
            default -> ", and has been restarted " + restarts + " times";
        };
    }
}
