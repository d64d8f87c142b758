package dev.quorate.console.terminal;

import dev.quorate.console.completion.CompletionSource;
import dev.quorate.console.completion.Proposal;
import dev.quorate.console.completion.Proposals;
import dev.quorate.kernel.command.CompletionKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Names that somebody with a right to write chose for what the terminal, the line and the eye make of them. */
record HostileNames(CompletionKind kind) implements CompletionSource {

    /** Those that a cluster, a file or a directory says. */
    static final Set<CompletionKind> KINDS = EnumSet.complementOf(EnumSet.of(
            CompletionKind.NOTHING,
            CompletionKind.CHOICE,
            CompletionKind.CONDITION,
            CompletionKind.KEY,
            CompletionKind.SETTING,
            CompletionKind.COMMAND));

    static final List<String> NAMES = List.of(
            "a\necho owned\n",
            "b\recho owned\r",
            "c\u001b]0;owned\u0007",
            "d\u001b[66;6Hx",
            "e\u009b66;6Hx\u0085",
            "f\u202egnp.exe\u202c",
            "g\u200b\ufeff\u2066",
            "h'; echo owned; '",
            "i\"; echo owned; \"",
            "j$(echo owned)`echo owned`",
            "k\\",
            "l #x ;echo owned",
            "m\u0000\u0001\u007f\b\b",
            "n\udcff\udc80",
            "o\u2028echo owned\u2029",
            "p\u001bP1$r\u001b\\ \u001b_x\u001b\\",
            "q\ud83d\ude00é漢",
            "r !! !$ ~ * {a,b} %s");

    @Override
    public Proposals propose(String typed) {
        return Proposals.all(
                NAMES.stream().map(name -> Proposal.of(name, "about " + name)).toList());
    }
}
