package dev.quorate.console.terminal;

import dev.quorate.console.completion.Completions;
import dev.quorate.console.completion.LineCompletion;
import dev.quorate.console.completion.LineContext;
import dev.quorate.console.line.EverydayCommand;
import dev.quorate.kernel.output.DisplayWidth;
import dev.quorate.kernel.output.Visible;
import java.util.List;
import java.util.Objects;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import org.springframework.shell.core.command.completion.CompletionProposal;

/** Passes proposals to the line reader. An empty line gets only the everyday commands. */
record TabCompleter(LineCompletion completion, Fence fence, TerminalStyle style) implements Completer {

    private static final int MIN_DESCRIPTION = 8;

    @Override
    public void complete(LineReader reader, ParsedLine parsed, List<Candidate> candidates) {
        if (!(parsed instanceof LineParser.Line line)) {
            return;
        }
        var typed = line.typed();
        if (typed == null) {
            return;
        }
        Completions found = fence.guard(() -> completion.apply(new LineContext(typed)), Completions.NONE);
        boolean empty = line.line().isBlank();
        List<CompletionProposal> proposals = found.stream()
                .filter(proposal -> !empty || EverydayCommand.anyBeginsWith(proposal.value()))
                .toList();
        int directory = commonDirectory(proposals);
        // Without descriptions, the list is shown in columns.
        boolean described = proposals.size() < reader.getTerminal().getSize().getRows();
        int column = 2
                + proposals.stream()
                        .mapToInt(proposal -> DisplayWidth.of(name(proposal, directory)))
                        .max()
                        .orElse(0);
        int order = 0;
        for (CompletionProposal proposal : proposals) {
            String shown = withDescription(
                    name(proposal, directory),
                    described ? Objects.toString(proposal.description(), "") : "",
                    column,
                    TerminalText.width(reader.getTerminal()));
            candidates.add(
                    new Candidate(proposal.value(), shown, null, null, null, null, proposal.complete(), order++));
        }
        String dots = style.choose("…", "...");
        if (empty) {
            candidates.add(more(line.word(), dots + " for the others, type a letter or run help all", order));
        } else if (!found.all() && !candidates.isEmpty()) {
            candidates.add(more(line.word(), found.stale() ? "(stale)" : dots, order));
        }
    }

    /** The length of the path that all proposals begin with. The list does not repeat it. */
    private static int commonDirectory(List<CompletionProposal> proposals) {
        String path = proposals.isEmpty() ? "" : proposals.getFirst().value();
        int end = path.lastIndexOf('/', path.length() - 2) + 1;
        for (CompletionProposal proposal : proposals) {
            while (!proposal.value().startsWith(path.substring(0, end))) {
                end = path.lastIndexOf('/', end - 2) + 1;
            }
        }
        return end;
    }

    private static String name(CompletionProposal proposal, int directory) {
        return Visible.line(proposal.value().substring(directory));
    }

    /** JLine would align descriptions to the right, so they are made a part of the name, and all begin in one column. */
    private String withDescription(String name, String description, int column, int width) {
        int room = width - column - "() ".length();
        if (description.isEmpty() || room < MIN_DESCRIPTION) {
            return name;
        }
        String text = Visible.line(description);
        String cut = DisplayWidth.of(text) > room ? ConsoleReader.cut(text, room - "...".length()) + "..." : text;
        AttributedStyle faint = style.colour() ? AttributedStyle.DEFAULT.faint() : AttributedStyle.DEFAULT;
        return name
                + " ".repeat(column - DisplayWidth.of(name))
                + new AttributedString("(" + cut + ")", faint).toAnsi();
    }

    /**
     * Shows that there are more proposals, or newer ones. This entry also stops the reader from inserting a beginning that only the listed
     * ones share.
     */
    private static Candidate more(String typed, String shown, int order) {
        return new Candidate(typed, shown, null, null, null, null, false, order);
    }
}
