package dev.quorate.console.line;

import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.shell.core.command.Command;
import org.springframework.shell.core.command.CommandContext;
import org.springframework.shell.core.command.CommandExecutionException;
import org.springframework.shell.core.command.CommandExecutor;
import org.springframework.shell.core.command.CommandRegistry;

/** All commands. Spring Shell's registry holds them; the tree of their words is an index for binding, help and completion. */
public final class CommandCatalog {

    /** The registry's own set, which keeps the order of the declarations. */
    private final Set<Command> registered = new LinkedHashSet<>();

    private final CommandRegistry registry = new CommandRegistry(registered);
    private final CommandExecutor executor = new CommandExecutor(registry);
    private final CommandNode root = CommandNode.root();

    /** The registry goes through all commands for each name. */
    private final Map<String, QuorateCommand> found = new ConcurrentHashMap<>();

    private final ShownColumns shownColumns = new ShownColumns();

    public CommandCatalog(List<CommandSpec> commands) {
        for (CommandSpec command : commands) {
            root.add(command.words(), command, false);
            registry.registerCommand(new QuorateCommand(command));
        }
        for (CommandSpec command : commands) {
            for (String alias : command.aliases()) {
                root.add(alias, command, true);
            }
        }
    }

    /** All commands in the order they were declared, including hidden ones. */
    public List<CommandSpec> commands() {
        return registered().map(QuorateCommand::spec).toList();
    }

    private Stream<QuorateCommand> registered() {
        return registered.stream().map(QuorateCommand.class::cast);
    }

    public CommandNode root() {
        return root;
    }

    /** The command with exactly these words, or with this alias. */
    public Optional<CommandSpec> find(String words) {
        return lookUp(words).map(QuorateCommand::spec);
    }

    /** The entry of {@code command} in the registry. */
    public QuorateCommand entry(CommandSpec command) {
        return lookUp(command.words()).orElseThrow();
    }

    private Optional<QuorateCommand> lookUp(String words) {
        return Optional.ofNullable(
                found.computeIfAbsent(words, _ -> (QuorateCommand) registry.getCommandByName(words)));
    }

    /** The commands that help lists, in the order they were declared, under the headings of {@link HelpGroups}. */
    public Map<String, List<QuorateCommand>> listedByGroup() {
        return registered()
                .filter(command -> !command.spec().hidden())
                .sorted(Comparator.comparingInt(HelpGroups::rank))
                .collect(Collectors.groupingBy(Command::getGroup, LinkedHashMap::new, Collectors.toList()));
    }

    public ShownColumns shownColumns() {
        return shownColumns;
    }

    /** Has Spring Shell run {@code line}, which reads and writes through {@code invocation}. */
    public void execute(ParsedCommand line, Invocation invocation) throws Exception {
        var streams = new InvocationStreams(invocation);
        try {
            executor.execute(new CommandContext(line.parsedInput(), registry, new PrintWriter(streams), streams));
        } catch (CommandExecutionException e) {
            throw e.getCause() instanceof Exception thrown ? thrown : e;
        }
    }

    /** The order of the headings in help. */
    private static final class HelpGroups {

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

        /** An unknown heading comes last. */
        static int rank(Command command) {
            return ORDER.contains(command.getGroup()) ? ORDER.indexOf(command.getGroup()) : ORDER.size();
        }
    }
}
