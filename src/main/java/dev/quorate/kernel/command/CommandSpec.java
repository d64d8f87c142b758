package dev.quorate.kernel.command;

import dev.quorate.base.trace.CommandTrace;
import dev.quorate.kernel.output.OutputFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A declared command.
 *
 * @param words its full name: {@code member list}
 * @param aliases other full names
 * @param group its heading in help: {@code Keys}
 * @param summary one sentence in the third person, no full stop
 * @param details what {@code help COMMAND} adds, examples included; may be empty
 * @param effect the most severe effect it can have
 * @param effectOf the effect of a given line, if that depends on its arguments; never more severe than {@code effect}
 * @param onProtected how a line is handled on a protected context
 * @param changes the cluster that a line changes
 * @param answeredByMembers whether cluster members answer it, so that {@code @NAME} before it can select one
 * @param longRunning whether it runs so long that a slower start is worth faster execution
 * @param changesSession whether it changes the console's own session, so that the lines after it depend on it
 * @param readsInput whether it reads standard input, which a script can provide as a here-document: {@code <<END}
 * @param reparses whether a line has words that are parsed again, as a transaction or a line of a remote shell; values of
 *     variables with quotes, blanks or other special characters are refused there
 * @param repeatable whether {@code every} may run it repeatedly, if it only reads
 * @param foregroundOnly whether it uses the terminal itself, so that it cannot run in a job
 * @param explainable whether {@code explain} may try it, although it neither queries members nor changes a cluster
 * @param scriptCheck an additional check of its lines in a script, made before the script runs
 * @param arguments in order; only the last may take more than one word
 * @param flags its own flags, without the global options
 * @param requests the calls of etcd's API that it can make but that its dry run does not reach: {@code KV.DeleteRange}
 * @param hidden whether it is left out of help and completion, though it works
 * @param handler runs it
 */
public record CommandSpec(
        String words,
        List<String> aliases,
        String group,
        String summary,
        String details,
        Effect effect,
        Function<Values, Effect> effectOf,
        Function<Values, OnProtected> onProtected,
        Function<Values, ChangeTarget> changes,
        boolean answeredByMembers,
        boolean writesMetrics,
        boolean longRunning,
        boolean changesSession,
        boolean readsInput,
        Predicate<Values> reparses,
        boolean repeatable,
        boolean foregroundOnly,
        boolean explainable,
        ScriptCheck scriptCheck,
        List<Argument<?>> arguments,
        List<Flag<?>> flags,
        List<String> requests,
        boolean hidden,
        Handler handler) {

    private static final String CONSOLE = "Console";

    /** Runs a bound line. */
    @FunctionalInterface
    public interface Handler {
        /**
         * @throws dev.quorate.base.failure.OperatorException for errors that are shown to the operator
         * @throws Exception for a bug in the program, or an interruption
         */
        void run(Invocation invocation) throws Exception;
    }

    public CommandSpec {
        aliases = List.copyOf(aliases);
        arguments = List.copyOf(arguments);
        flags = List.copyOf(flags);
        requests = List.copyOf(requests);
    }

    /** The same command with another handler. */
    public CommandSpec handledBy(Handler other) {
        return new CommandSpec(
                words,
                aliases,
                group,
                summary,
                details,
                effect,
                effectOf,
                onProtected,
                changes,
                answeredByMembers,
                writesMetrics,
                longRunning,
                changesSession,
                readsInput,
                reparses,
                repeatable,
                foregroundOnly,
                explainable,
                scriptCheck,
                arguments,
                flags,
                requests,
                hidden,
                other);
    }

    /**
     * Refuses a format before the command has done anything. The commands of the console itself are exempt: they run other
     * commands, or change the format.
     */
    public void requireSupported(OutputFormat format) {
        if (format == OutputFormat.PROMETHEUS && !writesMetrics && !changesSession && !group.equals(CONSOLE)) {
            throw OutputFormat.noMetrics();
        }
    }

    public static Builder named(String words, String summary) {
        return new Builder(words, summary);
    }

    /** Builds the declaration of a command. {@link #runs} completes it. */
    public static final class Builder {
        private final String words;
        private final String summary;
        private final List<String> aliases = new ArrayList<>();
        private final List<String> examples = new ArrayList<>();
        private final List<Argument<?>> arguments = new ArrayList<>();
        private final List<Flag<?>> flags = new ArrayList<>();
        private List<String> requests = List.of();
        private String group = CONSOLE;
        private String details = "";
        private Effect effect = Effect.READS;
        private Function<Values, Effect> effectOf = values -> effect;
        private Function<Values, OnProtected> onProtected = values -> OnProtected.ASKS;
        private Function<Values, ChangeTarget> changes = values -> new ChangeTarget.InUse();
        private boolean answeredByMembers;
        private boolean writesMetrics;
        private boolean longRunning;
        private boolean changesSession;
        private boolean readsInput;
        private Predicate<Values> reparses = values -> false;
        private boolean repeatable = true;
        private ScriptCheck scriptCheck = line -> {};
        private boolean foregroundOnly;
        private boolean hidden;
        private boolean explainable;
        private Optional<Handler> explanation = Optional.empty();

        private Builder(String words, String summary) {
            this.words = words;
            this.summary = summary;
        }

        public Builder alias(String otherWords) {
            aliases.add(otherWords);
            return this;
        }

        public Builder group(String heading) {
            group = heading;
            return this;
        }

        public Builder details(String text) {
            details = text;
            return this;
        }

        /** Adds a line to type to the end of the details. */
        public Builder example(String line) {
            examples.add("  " + line);
            return this;
        }

        public Builder effect(Effect worst) {
            effect = worst;
            return this;
        }

        /** @param ofLine the effect of a given line, if that depends on its arguments; at most {@code worst} */
        public Builder effect(Effect worst, Function<Values, Effect> ofLine) {
            effect = worst;
            effectOf = ofLine;
            return this;
        }

        /** How the command is handled on a protected context. By default, it {@linkplain OnProtected#ASKS asks}. */
        public Builder onProtected(OnProtected always) {
            return onProtected(values -> always);
        }

        public Builder onProtected(Function<Values, OnProtected> ofLine) {
            onProtected = ofLine;
            return this;
        }

        /** The cluster that a line changes. By default, it is the one in use. */
        public Builder changes(Function<Values, ChangeTarget> ofLine) {
            changes = ofLine;
            return this;
        }

        /** Cluster members answer the command, so that {@code @etcd1 get k} is possible. */
        public Builder answeredByMembers() {
            answeredByMembers = true;
            return this;
        }

        /** The command supports {@code -w prometheus}. */
        public Builder writesMetrics() {
            writesMetrics = true;
            return this;
        }

        /** The command computes or transfers data for more than about a second. Not for commands that only wait. */
        public Builder longRunning() {
            longRunning = true;
            return this;
        }

        /** The command changes the console's own session: its cluster, settings or permissions. */
        public Builder changesSession() {
            changesSession = true;
            return this;
        }

        public Builder readsInput() {
            readsInput = true;
            return this;
        }

        /** Words of such a line are parsed again, so that the value of a variable could add a flag, a key or a command. */
        public Builder reparses(Predicate<Values> ofLine) {
            reparses = ofLine;
            return this;
        }

        /** The command does not end by itself, or runs other lines, so {@code every} refuses it. */
        public Builder notRepeatable() {
            repeatable = false;
            return this;
        }

        /** The command uses the terminal itself, so it can neither run in a job nor be repeated. */
        public Builder foregroundOnly() {
            foregroundOnly = true;
            return notRepeatable();
        }

        public Builder inScripts(ScriptCheck check) {
            scriptCheck = check;
            return this;
        }

        public Builder arguments(Argument<?>... inOrder) {
            arguments.addAll(List.of(inOrder));
            return this;
        }

        public Builder flags(Flag<?>... own) {
            flags.addAll(List.of(own));
            return this;
        }

        /** Names, for {@code explain}, the calls of etcd's API that a dry run of the command does not reach. */
        public Builder sends(String... calls) {
            requests = List.of(calls);
            return this;
        }

        /** The command writes nothing, not even on this machine, so {@code explain} may run it up to its first result. */
        public Builder explainable() {
            explainable = true;
            return this;
        }

        /** {@code explain} runs {@code description} instead of the command. It changes nothing, and notes what the line would do. */
        public Builder explainedBy(Handler description) {
            explanation = Optional.of(description);
            return explainable();
        }

        public Builder hide() {
            hidden = true;
            return this;
        }

        /** Like {@link #runs}, for a handler that has no dry run of its own: {@code --dry-run} skips it. */
        public CommandSpec runsUnlessDryRun(Handler handler) {
            return runs(invocation -> {
                if (invocation.dryRun()) {
                    invocation.note("dry run: " + words + " was not run");
                } else {
                    handler.run(invocation);
                }
            });
        }

        public CommandSpec runs(Handler handler) {
            return new CommandSpec(
                    words,
                    aliases,
                    group,
                    summary,
                    examples.isEmpty() ? details : details.stripTrailing() + "\n\n" + String.join("\n", examples),
                    effect,
                    effectOf,
                    onProtected,
                    changes,
                    answeredByMembers,
                    writesMetrics,
                    longRunning,
                    changesSession,
                    readsInput,
                    reparses,
                    repeatable,
                    foregroundOnly,
                    explainable,
                    scriptCheck,
                    arguments,
                    flags,
                    requests,
                    hidden,
                    CommandRestart.around(explanation
                            .map(description -> unlessExplained(handler, description))
                            .orElse(handler)));
        }
    }

    private static Handler unlessExplained(Handler standard, Handler description) {
        return invocation -> (CommandTrace.current().isPresent() ? description : standard).run(invocation);
    }
}
