package dev.quorate.cluster.records;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.plan.StepDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * An operation that has begun and not ended. It is a plain value without local paths, so it means the same on every machine.
 *
 * @param title the command that began it, without the name of the cluster
 * @param member the member that it adds, removes or replaces; empty if it is about the whole cluster
 */
public record UnfinishedOperation(Kind kind, String title, String member, Progress progress, Commands commands) {

    /** The names are stable, because they are stored, and appear in JSON. */
    public enum Kind {
        SETTINGS,
        RESTART,
        VERSION,
        RENEWAL,
        ROTATION,
        GROW,
        SHRINK,
        REPLACEMENT,
        TLS_SWITCH,
        RECOVERY;

        /** The kind under which the hosts know the rolling change. A switch to TLS is a {@code cluster up} like any other. */
        public Kind onHosts() {
            return this == TLS_SWITCH ? SETTINGS : this;
        }
    }

    /** Whether a console is working on it. */
    public enum State {
        RUNNING,
        /** An operator has stopped it on purpose. */
        PAUSED,
        /** It has failed or was interrupted. If another machine began it, it may also still be running there. */
        STOPPED
    }

    /**
     * How far an operation has come.
     *
     * @param by who began or paused it, as {@code user@machine}; empty if that is not known
     * @param phase a statement; empty if the operation has no phases
     * @param completedOn the members that a rolling change has finished with
     * @param exclusive whether another planned change would undo its steps, or get in its way
     * @param aheadOfFile whether it has removed a member, or begun to bring back a CA, and the files on this machine do not show that yet
     */
    public record Progress(
            State state, String by, String phase, List<String> completedOn, boolean exclusive, boolean aheadOfFile) {

        public Progress {
            completedOn = List.copyOf(completedOn);
        }
    }

    /**
     * The ways to end an operation.
     *
     * @param toAbandon empty if it can only be continued
     * @param editFirst what to change in the cluster file before {@code toAbandon}, as an imperative; may be empty
     */
    public record Commands(String toContinue, String toAbandon, String editFirst) {}

    /** An operation on the whole cluster, which its own command continues and {@code cluster abort} abandons. */
    public static UnfinishedOperation of(Kind kind, String title, String cluster) {
        return new UnfinishedOperation(
                kind,
                title,
                "",
                new Progress(State.STOPPED, "", "", List.of(), false, false),
                new Commands(title + " " + cluster, "cluster abort " + cluster, ""));
    }

    public UnfinishedOperation about(String name) {
        return new UnfinishedOperation(kind, title, name, progress, commands);
    }

    public UnfinishedOperation continuedBy(String command) {
        return with(new Commands(command, commands.toAbandon, commands.editFirst));
    }

    public UnfinishedOperation abandonedBy(String command) {
        return with(new Commands(commands.toContinue, command, ""));
    }

    public UnfinishedOperation with(Commands other) {
        return new UnfinishedOperation(kind, title, member, progress, other);
    }

    public UnfinishedOperation with(Progress other) {
        return new UnfinishedOperation(kind, title, member, other, commands);
    }

    public UnfinishedOperation in(State state, String by) {
        return with(new Progress(
                state, by, progress.phase, progress.completedOn, progress.exclusive, progress.aheadOfFile));
    }

    public UnfinishedOperation inPhase(String phase, boolean exclusive) {
        return with(new Progress(
                progress.state, progress.by, phase, progress.completedOn, exclusive, progress.aheadOfFile));
    }

    /** The same operation, when it has finished with one more member. */
    public UnfinishedOperation completedOn(String name) {
        List<String> all = Stream.concat(progress.completedOn.stream(), Stream.of(name))
                .distinct()
                .toList();
        return withCompleted(all);
    }

    public UnfinishedOperation withCompleted(List<String> members) {
        return with(new Progress(
                progress.state, progress.by, progress.phase, members, progress.exclusive, progress.aheadOfFile));
    }

    /** The same operation in a phase that applying the cluster file would undo. */
    UnfinishedOperation aheadOfFile(String phase) {
        return with(new Progress(progress.state, progress.by, phase, progress.completedOn, true, true));
    }

    /** Whether both are the same operation, however far each has come. */
    public boolean isSameAs(UnfinishedOperation other) {
        return kind == other.kind && member.equals(other.member);
    }

    /** One word, which is equal for all that are the {@link #isSameAs same}. */
    public String key() {
        return kind + "/" + member;
    }

    /** Whether both were begun with the same arguments, so that what one has completed counts for the other. */
    public boolean hasArgumentsOf(UnfinishedOperation other) {
        return commands.toContinue.equals(other.commands.toContinue);
    }

    /** How a sentence refers to it. */
    public String name() {
        return switch (kind) {
            case TLS_SWITCH -> "the switch to TLS";
            case RECOVERY -> "a recovery";
            case SETTINGS, RESTART, VERSION, RENEWAL, ROTATION, GROW, SHRINK, REPLACEMENT -> "'" + title + "'";
        };
    }

    /** What began, who began it, and how far it has come. */
    public String statement() {
        List<String> details = new ArrayList<>();
        if (progress.state == State.PAUSED) {
            details.add(progress.by.isEmpty() ? "it is paused" : "it was paused by " + progress.by);
        } else if (!progress.by.isEmpty()) {
            details.add("it was started by " + progress.by);
        }
        if (!progress.phase.isEmpty()) {
            details.add(progress.phase);
        } else if (!progress.completedOn.isEmpty()) {
            details.add("it is complete on " + StepDescription.inSentence(progress.completedOn));
        }
        return name()
                + (progress.state == State.RUNNING ? " is running now" : " has not finished")
                + (details.isEmpty() ? "" : ": " + String.join("; ", details));
    }

    /** Both ways to end it, as an imperative. */
    public String remedy() {
        if (progress.state == State.RUNNING) {
            return "wait until it has finished";
        }
        String edit = commands.editFirst.isEmpty() ? "" : commands.editFirst + ", and ";
        return "to %s it, run '%s'; %s"
                .formatted(
                        kind == Kind.RECOVERY ? "see how to continue" : "continue",
                        commands.toContinue,
                        commands.toAbandon.isEmpty()
                                ? "it cannot be abandoned, but it can wait"
                                : "to abandon it, %srun '%s'".formatted(edit, commands.toAbandon));
    }

    /** An operation that is running, or was paused on purpose, is no fault. */
    public Severity severity() {
        return progress.state == State.STOPPED ? Severity.WARNING : Severity.NOTE;
    }

    /** The statement with the remedy. */
    public String text() {
        String remedy = remedy();
        return statement() + ". " + Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1);
    }

    /** For standard error. */
    public String note() {
        return (severity() == Severity.WARNING ? "warning: " : "") + text();
    }

    /** Why another change must wait. */
    public Failure refusal() {
        ExitCode status = kind == Kind.TLS_SWITCH ? ExitCode.INVALID_INPUT : ExitCode.ERROR;
        return new Failure(statement(), remedy(), status);
    }

    public Tree tree() {
        return Tree.fields()
                .put("kind", id(kind))
                .put("command", title)
                .put("state", id(progress.state))
                .put("by", progress.by)
                .put("phase", progress.phase)
                .put("completed_on", Tree.texts(progress.completedOn))
                .put("continue", commands.toContinue)
                .put("abandon", commands.toAbandon)
                .put("edit_before_abandon", commands.editFirst)
                .build();
    }

    private static String id(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
