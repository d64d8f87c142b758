package dev.quorate.console.help;

import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.QuorateCommand;
import dev.quorate.console.line.Usage;
import dev.quorate.kernel.command.Argument;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.springframework.shell.core.command.CommandOption;

/** Writes help as a manual page, in the language of {@code man(7)}. */
final class ManPage {

    private final List<String> lines = new ArrayList<>();

    private ManPage() {}

    static List<String> of(CommandCatalog catalog) {
        ManPage page = new ManPage();
        page.lines.add(".TH QUORATE 1 \"\" \"" + ProgramVersion.description() + "\" \"User Commands\"");
        page.section("Name");
        page.lines.add("quorate \\- console to build, run and rescue etcd clusters");
        page.section("Synopsis");
        HelpText.USAGE.stream().skip(1).forEach(page::text);
        page.section("Tasks");
        Task.onClusters().forEach(page::task);
        page.section("Commands");
        catalog.listedByGroup().forEach(page::group);
        page.section("Options");
        page.lines.add("All commands accept these options, before or after the command name.");
        page.flags(QuorateCommand.optionsOf(GlobalOptions.ALL));
        for (Task topic : Task.aboutQuorate()) {
            page.section(topic.title());
            page.body(topic);
        }
        return page.lines;
    }

    private void task(Task task) {
        lines.add(".SS " + escaped(task.title()));
        body(task);
    }

    private void body(Task task) {
        for (String line : task.text()) {
            Task.Item.of(line).ifPresentOrElse(item -> item(item.term(), item.description()), () -> text(line));
        }
    }

    private void group(String heading, List<QuorateCommand> commands) {
        lines.add(".SS " + escaped(heading));
        commands.forEach(this::command);
    }

    private void command(QuorateCommand command) {
        item(Usage.of(command.spec()), command.getDescription() + ".");
        lines.add(".RS");
        command.getHelp().stripTrailing().lines().dropWhile(String::isBlank).forEach(this::text);
        for (Argument<?> argument : command.spec().arguments()) {
            item(Usage.of(argument), argument.description());
        }
        flags(command.getOptions());
        lines.add(".RE");
    }

    private void flags(List<CommandOption> flags) {
        flags.forEach(flag -> item(HelpText.label(flag).strip(), HelpText.description(flag)));
    }

    private void section(String title) {
        lines.add(".SH " + title.toUpperCase(Locale.ROOT));
    }

    private void item(String term, String description) {
        lines.add(".TP");
        lines.add("\\fB" + escaped(term) + "\\fR");
        lines.add(escaped(description));
    }

    /** An indented line is one to type, and is not filled. */
    private void text(String line) {
        if (line.isBlank()) {
            lines.add(".PP");
        } else if (line.startsWith(" ")) {
            lines.addAll(List.of(".nf", escaped(line), ".fi"));
        } else {
            lines.add(escaped(line));
        }
    }

    /**
     * {@code text} as it is to be read and copied. A dot at the beginning of a line would be a request, and plain quotes
     * would be shown as typographic ones.
     */
    private static String escaped(String text) {
        String escaped = text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .replace("`", "\\(ga")
                .replace("^", "\\(ha")
                .replace("~", "\\(ti");
        return escaped.startsWith(".") ? "\\&" + escaped : escaped;
    }
}
