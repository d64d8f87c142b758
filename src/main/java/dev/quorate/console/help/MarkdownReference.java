package dev.quorate.console.help;

import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.QuorateCommand;
import dev.quorate.console.line.Usage;
import java.util.ArrayList;
import java.util.List;
import org.springframework.shell.core.command.CommandOption;

/** Writes help as one Markdown document. */
final class MarkdownReference {
    private static final String CODE = "    ";

    private final List<String> lines = new ArrayList<>();

    private MarkdownReference() {}

    static List<String> of(CommandCatalog catalog) {
        MarkdownReference page = new MarkdownReference();
        page.paragraph("# Quorate " + ProgramVersion.number() + " reference");
        HelpText.USAGE.forEach(page::text);
        page.paragraph("## Tasks");
        Task.all().forEach(page::task);
        catalog.listedByGroup().forEach(page::group);
        page.paragraph("## Global options");
        page.flags(QuorateCommand.optionsOf(GlobalOptions.ALL));
        return page.lines;
    }

    private void task(Task task) {
        paragraph("### " + escaped(task.title()));
        for (String line : task.text()) {
            Task.Item.of(line).ifPresentOrElse(item -> item(item.term(), item.description()), () -> text(line));
        }
    }

    private void group(String heading, List<QuorateCommand> commands) {
        paragraph("## " + escaped(heading));
        commands.forEach(this::command);
    }

    private void command(QuorateCommand command) {
        paragraph("### " + command.getName());
        paragraph("`" + Usage.of(command.spec()) + "`");
        paragraph(escaped(command.getDescription()) + ".");
        command.getHelp().lines().forEach(this::text);
        gap();
        command.spec().arguments().forEach(argument -> item(Usage.of(argument), argument.description()));
        flags(command.getOptions());
    }

    private void flags(List<CommandOption> flags) {
        flags.forEach(flag -> item(HelpText.label(flag).strip(), HelpText.description(flag)));
    }

    private void item(String term, String description) {
        lines.add("- `" + term + "`: " + escaped(description));
    }

    /** An indented line is code, which needs an empty line between it and prose. */
    private void text(String line) {
        boolean code = line.startsWith("  ");
        if (line.isBlank() || code != lines.getLast().startsWith(CODE)) {
            gap();
        }
        if (!line.isBlank()) {
            lines.add(code ? CODE + line.substring(2) : escaped(line));
        }
    }

    private void paragraph(String text) {
        gap();
        lines.add(text);
        gap();
    }

    private void gap() {
        if (!lines.isEmpty() && !lines.getLast().isEmpty()) {
            lines.add("");
        }
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\`*_<>\\[\\]#~$&]|^[-+]", "\\\\$0");
    }
}
