package dev.quorate.console.completion.script;

import dev.quorate.kernel.output.Visible;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.shell.core.command.completion.CompletionProposal;

/**
 * Formats proposals for the shell that asked for them, so that it separates names correctly and never runs a part of one.
 *
 * @param words the words of the shell's line, without quotes, the last one up to the cursor
 */
record CompletionAnswer(List<String> words, Function<CompletionProposal, String> rows) {

    /** @param breaks for bash: the characters at which readline begins a word */
    static CompletionAnswer to(Optional<Shell> shell, String breaks, List<String> words) {
        if (shell.isEmpty()) {
            return new CompletionAnswer(words, CompletionAnswer::line);
        }
        return switch (shell.get()) {
            case BASH -> ofBash(words, breaks);
            case ZSH -> new CompletionAnswer(words, CompletionAnswer::zsh);
            case FISH -> new CompletionAnswer(words, CompletionAnswer::fish);
        };
    }

    String row(CompletionProposal proposal) {
        return rows.apply(proposal);
    }

    /** Bash inserts what it gets, byte for byte. */
    private static CompletionAnswer ofBash(List<String> typed, String breaks) {
        List<BashWord> words =
                typed.stream().map(word -> BashWord.of(word, breaks)).toList();
        return new CompletionAnswer(
                words.stream().map(BashWord::meant).toList(), proposal -> bash(words.getLast(), proposal));
    }

    private static String bash(BashWord current, CompletionProposal proposal) {
        return proposal.value().startsWith(current.kept()) ? current.completed(proposal.value()) + "\n" : "";
    }

    /**
     * Zsh quotes what it inserts, but not correctly for bytes that are not UTF-8 in an open quote; such names are left out.
     * It lists names exactly as it gets them, so each one is sent in a visible form too.
     */
    private static String zsh(CompletionProposal proposal) {
        if (proposal.value().codePoints().anyMatch(codePoint -> Character.getType(codePoint) == Character.SURROGATE)) {
            return "";
        }
        String shown = Visible.text(proposal.value()).replace("\n", "\\x0a");
        return proposal.value() + "\0" + shown + about(proposal, " -- ") + "\0";
    }

    /** Fish quotes what it inserts, but ends a name at a tab; names with tabs are left out. */
    private static String fish(CompletionProposal proposal) {
        return proposal.value().indexOf('\t') >= 0 ? "" : proposal.value() + about(proposal, "\t") + "\0";
    }

    /** For completion scripts from an older version, which expect one proposal per line. */
    private static String line(CompletionProposal proposal) {
        boolean safe = Visible.text(proposal.value()).equals(proposal.value())
                && proposal.value().indexOf('\n') < 0;
        return safe ? proposal.value() + about(proposal, "\t") + "\n" : "";
    }

    private static String about(CompletionProposal proposal, String between) {
        String about =
                Visible.text(Objects.toString(proposal.description(), "")).replace('\n', ' ');
        return about.isEmpty() ? "" : between + about;
    }
}
