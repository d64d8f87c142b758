package dev.quorate.console.help;

import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.CommandNode;
import dev.quorate.console.line.EverydayCommand;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.QuorateCommand;
import dev.quorate.console.line.Usage;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.output.Folding;
import dev.quorate.session.SettingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.springframework.shell.core.command.CommandOption;

/** Creates help texts from the declarations of commands. */
final class HelpText {

    static final List<String> USAGE = List.of(
            "Usage:",
            "  quorate                                  opens the console",
            "  quorate COMMAND [arguments] [flags]      runs one command, like etcdctl",
            "  quorate run FILE [--set name=value]...   runs a script; also quorate -c 'CMD; CMD',"
                    + " quorate < FILE");

    /** Width of the left column. A longer entry has its description on the next line. */
    private static final int COLUMN = 30;

    private static final int BRIEF_COLUMN = 15;

    /** Minimum width of descriptions. A narrower terminal wraps them itself. */
    private static final int MIN_WIDTH = 20;

    private final List<String> lines = new ArrayList<>();
    private final int width;

    /** @param width of the terminal; a long description continues on the next line, below its beginning */
    private HelpText(int width) {
        this.width = width;
    }

    /** The everyday commands, and the topics of all others: fits on one screen. */
    static List<String> brief(CommandCatalog catalog, int width) {
        HelpText help = new HelpText(width);
        help.everyday(BRIEF_COLUMN);
        help.lines.add("More:");
        String topics = String.join(", ", catalog.listedByGroup().keySet()).toLowerCase(Locale.ROOT);
        help.row("help TOPIC", topics, BRIEF_COLUMN);
        help.row("help WORDS", "Describes a command, or searches: help add a user", BRIEF_COLUMN);
        help.row("help tasks", "Lists common tasks; see also help all, help options", BRIEF_COLUMN);
        return help.lines;
    }

    private void everyday(int column) {
        section("Everyday commands");
        EverydayCommand.ALL.forEach(command -> row(command.words(), command.purpose(), column));
    }

    /** The commands of the group called {@code name}, ignoring case. */
    static Optional<List<String>> group(CommandCatalog catalog, String name, int width) {
        return catalog.listedByGroup().entrySet().stream()
                .filter(group -> group.getKey().equalsIgnoreCase(name))
                .findFirst()
                .map(group -> group(group.getKey(), group.getValue(), width));
    }

    private static List<String> group(String heading, List<QuorateCommand> commands, int width) {
        HelpText help = new HelpText(width);
        help.section(heading);
        commands.forEach(command -> help.row(command.getName(), command.getDescription()));
        help.lines.add("");
        help.lines.add("Use help COMMAND for details about a command.");
        return help.lines;
    }

    static List<String> overview(CommandCatalog catalog, int width) {
        HelpText help = new HelpText(width);
        help.lines.add("quorate " + ProgramVersion.number() + ", the console for etcd clusters");
        help.lines.add("");
        help.lines.addAll(USAGE);
        help.everyday(COLUMN);
        for (Map.Entry<String, List<QuorateCommand>> group :
                catalog.listedByGroup().entrySet()) {
            help.section(group.getKey());
            group.getValue().forEach(command -> help.row(command.getName(), command.getDescription()));
        }
        help.section("More");
        help.row("help tasks", "shows the commands for common tasks, such as recovering quorum");
        help.row("help COMMAND", "describes one command");
        help.row("help WORDS", "searches the commands and tasks: help add a user");
        help.row("help options", "lists the options that all commands accept");
        return help.lines;
    }

    static List<String> tasks(int width) {
        HelpText help = new HelpText(width);
        help.section("Tasks");
        Task.onClusters().forEach(task -> help.lines.add("  help " + task.name()));
        help.section("About Quorate");
        Task.aboutQuorate().forEach(task -> help.lines.add("  help " + task.name()));
        return help.lines;
    }

    /** The results of a search. If the best one is a task, it is shown in full. */
    static List<String> results(List<HelpSearch.Page> pages, int width) {
        HelpText help = new HelpText(width);
        Optional<Task> best = pages.getFirst().task();
        best.ifPresent(task -> {
            help.section(task.title());
            for (String line : task.text()) {
                Task.Item.of(line)
                        .ifPresentOrElse(item -> help.row(item.term(), item.description()), () -> help.paragraph(line));
            }
        });
        List<HelpSearch.Page> others = pages.subList(best.isPresent() ? 1 : 0, pages.size());
        if (!others.isEmpty()) {
            help.section(best.isPresent() ? "See also" : "Best matches");
            others.forEach(page -> help.row("help " + page.name(), page.summary()));
        }
        return help.lines;
    }

    static List<String> options(int width) {
        HelpText help = new HelpText(width);
        help.lines.add("Options that all commands accept, before or after the command name:");
        help.flags(QuorateCommand.optionsOf(GlobalOptions.ALL));
        return help.lines;
    }

    static List<String> of(CommandCatalog catalog, CommandNode node, int width) {
        HelpText help = new HelpText(width);
        node.command().map(catalog::entry).ifPresent(help::command);
        List<QuorateCommand> below = node.commands().stream()
                .filter(command -> !command.hidden()
                        && node.command().filter(command::equals).isEmpty())
                .map(catalog::entry)
                .toList();
        if (!below.isEmpty()) {
            help.section(node.path() + " commands");
            below.forEach(command -> help.row(command.getName(), command.getDescription()));
        }
        return help.lines;
    }

    private void command(QuorateCommand command) {
        lines.add("Usage: " + Usage.of(command.spec()));
        lines.add("");
        lines.add(command.getDescription() + ".");
        if (!command.getHelp().isBlank()) {
            lines.add("");
            paragraphs(command.getHelp()
                    .stripTrailing()
                    .lines()
                    .dropWhile(String::isBlank)
                    .toList());
        }
        if (!command.getAliases().isEmpty()) {
            lines.add("");
            lines.add("Aliases: " + String.join(", ", command.getAliases()));
        }
        SimilarCommands.of(command.spec()).ifPresent(alike -> {
            section("Which command to use");
            alike.forEach(one -> row(one.words(), one.when(), SimilarCommands.COLUMN));
        });
        arguments(command.spec().arguments());
        if (!command.getOptions().isEmpty()) {
            section("Flags");
            flags(command.getOptions());
        }
        lines.add("");
        lines.add("Use help options to list the options that all commands accept.");
    }

    private void arguments(List<Argument<?>> arguments) {
        if (arguments.isEmpty()) {
            return;
        }
        section("Arguments");
        for (Argument<?> argument : arguments) {
            row(argument.name(), argument.description());
        }
        for (Argument<?> argument : arguments) {
            if (argument.type().completes() == CompletionKind.SETTING) {
                section("Settings");
                argument.type().choices().forEach(word -> SettingName.of(word).ifPresent(this::setting));
            }
        }
    }

    private void setting(SettingName name) {
        String choices = name.type().choices().size() > 2
                ? ": " + String.join(", ", name.type().choices())
                : "";
        row(
                name.word(),
                name.description()
                        + choices
                        + name.fallback().map(" (default %s)"::formatted).orElse(""));
    }

    private void flags(List<CommandOption> flags) {
        flags.forEach(flag -> row(label(flag), description(flag)));
    }

    static String label(CommandOption flag) {
        String letter = flag.shortName() == QuorateCommand.NO_LETTER ? "    " : "-" + flag.shortName() + ", ";
        return letter + "--" + flag.longName() + (flag.value() == null ? "" : " " + flag.value());
    }

    /** What {@code flag} does, with its default. */
    static String description(CommandOption flag) {
        String fallback = flag.defaultValue();
        return flag.description() + (fallback == null || fallback.isEmpty() ? "" : " (default " + fallback + ")");
    }

    private void section(String title) {
        if (!lines.isEmpty()) {
            lines.add("");
        }
        lines.add(title + ":");
    }

    /** A line that has to be wrapped is joined with the rest of its paragraph, so that no short lines remain within it. */
    private void paragraphs(List<String> details) {
        List<String> joined = new ArrayList<>();
        for (String line : details) {
            boolean continues = !joined.isEmpty()
                    && isProse(line)
                    && isProse(joined.getLast())
                    && joined.getLast().length() > width;
            joined.add(continues ? joined.removeLast() + " " + line : line);
        }
        joined.forEach(this::paragraph);
    }

    private static boolean isProse(String line) {
        return !line.isEmpty() && !line.startsWith(" ");
    }

    /** Adds a line of details. Indented lines, such as examples, are not wrapped. */
    private void paragraph(String line) {
        if (line.startsWith(" ")) {
            lines.add(line);
        } else {
            lines.addAll(Folding.fold(line, width));
        }
    }

    private void row(String left, String right) {
        row(left, right, COLUMN);
    }

    private void row(String left, String right, int column) {
        if (right.isEmpty()) {
            lines.add("  " + left);
            return;
        }
        String label = left;
        if (left.length() > column) {
            lines.add("  " + left);
            label = "";
        }
        for (String line : Folding.fold(right, Math.max(MIN_WIDTH, width - column - 3))) {
            lines.add("  " + label + " ".repeat(column + 1 - label.length()) + line);
            label = "";
        }
    }
}
