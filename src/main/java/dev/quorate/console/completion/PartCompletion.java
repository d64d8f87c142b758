package dev.quorate.console.completion;

import dev.quorate.console.line.Binder;
import dev.quorate.console.line.FilterWords;
import dev.quorate.console.line.LinePart;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import java.util.Arrays;
import java.util.List;

/** Proposes words behind {@code |} and {@code >}: filters, the columns of the table, and files. */
record PartCompletion(Binder binder) {

    private static final List<Proposal> FILTERS = Arrays.stream(FilterWords.Usage.values())
            .map(usage -> Proposal.of(usage.word(), usage.description()))
            .toList();

    /** @param before the words of the command */
    Proposals propose(LinePart part, List<Word> before, String typed) {
        return switch (part.kind()) {
            case WRITE, APPEND ->
                part.words().isEmpty() ? new FileSource(CompletionKind.FILE).propose(typed) : Proposals.NONE;
            case SHELL -> Proposals.all(FILTERS).startingWith(typed);
            case FILTER -> filter(part.words(), columns(before), typed);
        };
    }

    private List<String> columns(List<Word> before) {
        return binder.expect(before, "")
                .command()
                .map((CommandSpec command) -> binder.catalog().shownColumns().of(command))
                .orElse(List.of());
    }

    private static Proposals filter(List<Word> words, List<String> columns, String typed) {
        FilterWords.Usage usage = FilterWords.Usage.of(words.getFirst());
        boolean column = words.size() == 1 || usage == FilterWords.Usage.SELECT;
        return switch (usage) {
            case WHERE, SORT, SELECT -> column ? columns(columns, typed) : Proposals.NONE;
            case HEAD, COUNT -> Proposals.NONE;
        };
    }

    /** Columns may be separated by commas. */
    private static Proposals columns(List<String> columns, String typed) {
        String list = typed.substring(0, typed.lastIndexOf(',') + 1);
        return Proposals.all(columns.stream().map(Proposal::of).toList())
                .without(List.of(list.split(",")))
                .startingWith(typed.substring(list.length()))
                .each(proposal -> proposal.behind(list));
    }
}
