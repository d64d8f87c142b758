package dev.quorate.cluster.advice;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How commands refer to the cluster that advice is about. Each text is empty, or begins with a space.
 *
 * @param scope for commands that take the cluster as an argument
 * @param context for all other commands
 * @param adoption the arguments of {@code cluster adopt}; empty if the cluster has a cluster file
 * @param connected false if only SSH reaches the cluster, so that every command needs the cluster file first
 * @param options what else has reached the cluster, such as {@code --user root}; every command gets those that it lacks
 */
public record AdviceTarget(
        String scope, String context, Optional<String> adoption, boolean connected, List<String> options) {
    /** The commands that log in to hosts. The others have no flags for sudo. */
    private static final Pattern REACHES_HOSTS = Pattern.compile(
            "(recover|doctor|cluster|host (logs|exec)|member replace|kube restart|snapshot (copy|list))\\b");

    /** A cluster that commands reach with {@code flags}. */
    public static AdviceTarget of(String flags) {
        return new AdviceTarget(flags, flags, Optional.empty(), true, List.of());
    }

    /** The {@link #options} that {@code command} accepts and does not have yet. */
    String optionsBesides(String command) {
        return options.stream()
                .filter(option -> !(command + " ").contains(" " + option.strip().split("[ =]")[0] + " "))
                .filter(option -> !option.startsWith(" --sudo-")
                        || REACHES_HOSTS.matcher(command).lookingAt())
                .collect(Collectors.joining());
    }

    /** Advice about the members {@code names}, or about the whole cluster if there are none. */
    public Advice advise(Action action, List<String> names, String... arguments) {
        return new Advice(action, names, List.of(arguments), this, Loss.NONE, List.of());
    }

    String text(AdvisedCommand.Scope needed) {
        return switch (needed) {
            case NONE -> "";
            case CLUSTER_FILE -> scope;
            case CONTEXT -> context;
            case EITHER -> adoption.isPresent() ? context : scope;
        };
    }
}
