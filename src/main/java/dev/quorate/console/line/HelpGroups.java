package dev.quorate.console.line;

import dev.quorate.kernel.command.CommandSpec;
import java.util.Comparator;
import java.util.List;

/** The order of the headings in help. */
final class HelpGroups {

    private static final List<String> ORDER = List.of(
            "Session",
            "Keys",
            "Kubernetes",
            "Membership",
            "Access",
            "Cluster",
            "Health",
            "Recovery",
            "Snapshots",
            "Space",
            "Certificates",
            "Hosts",
            "Console",
            "Practice");

    private HelpGroups() {}

    /** {@code commands} by their headings. Those under one heading keep their order; an unknown heading comes last. */
    static List<CommandSpec> sorted(List<CommandSpec> commands) {
        return commands.stream()
                .sorted(Comparator.comparingInt(HelpGroups::rank))
                .toList();
    }

    private static int rank(CommandSpec command) {
        return ORDER.contains(command.group()) ? ORDER.indexOf(command.group()) : ORDER.size();
    }
}
