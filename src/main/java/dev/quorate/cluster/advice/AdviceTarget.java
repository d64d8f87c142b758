package dev.quorate.cluster.advice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How commands refer to the cluster that advice is about. Each text is empty, or begins with a space.
 *
 * @param scope for commands that take the cluster as an argument
 * @param context for all other commands
 * @param adoption the arguments of {@code cluster adopt}; empty if the cluster has a cluster file
 * @param connected false if only SSH reaches the cluster, so that every command needs the cluster file first
 * @param options what else has reached the cluster, such as {@code --user root}; every command gets those that it lacks
 * @param direct for the actions that need no cluster file, if the cluster was found over SSH and this machine reaches its endpoints too
 */
public record AdviceTarget(
        String scope,
        String context,
        Optional<String> adoption,
        boolean connected,
        List<String> options,
        Optional<AdviceTarget> direct) {

    public AdviceTarget(
            String scope, String context, Optional<String> adoption, boolean connected, List<String> options) {
        this(scope, context, adoption, connected, options, Optional.empty());
    }

    /** The flag of an {@link #adoption} that only brings an existing cluster file up to date. */
    public static final String UPDATE = " --update";

    /** A cluster that commands reach with {@code flags}. */
    public static AdviceTarget of(String flags) {
        return new AdviceTarget(flags, flags, Optional.empty(), true, List.of());
    }

    /** {@code command} for this cluster, with the {@link #options} that it accepts and does not have yet. */
    String spell(AdvisedCommand command) {
        String words = command.words() + text(command.scope());
        String present = words + command.flags() + " ";
        return options.stream()
                .filter(option -> !present.contains(" " + option.strip().split("[ =]")[0] + " "))
                .filter(option -> command.usesHosts() || !option.startsWith(" --sudo-"))
                .collect(Collectors.joining("", words, command.flags()));
    }

    /** Advice about the members {@code names}, or about the whole cluster if there are none. */
    public Advice advise(Action action, List<String> names, String... arguments) {
        AdviceTarget target = action.needsNoClusterFile() ? direct.orElse(this) : this;
        return new Advice(action, names, List.of(arguments), target, Loss.NONE, List.of(), List.of());
    }

    private String text(AdvisedCommand.Scope needed) {
        return switch (needed) {
            case NONE -> "";
            case CLUSTER_FILE -> scope;
            case CONTEXT -> context;
            case EITHER -> adoption.isPresent() ? context : scope;
        };
    }

    /** What the {@link #adoption} does to the cluster file, as a verb. */
    String adoptionVerb() {
        return isOutdated() ? "updates" : "creates";
    }

    /** Whether the cluster has a cluster file, which the {@link #adoption} only updates. */
    public boolean isOutdated() {
        return adoption.filter(arguments -> arguments.endsWith(UPDATE)).isPresent();
    }

    public boolean hasUser() {
        return options.stream().anyMatch(option -> option.startsWith(" --user"));
    }
}
