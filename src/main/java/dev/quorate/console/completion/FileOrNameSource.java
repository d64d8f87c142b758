package dev.quorate.console.completion;

import dev.quorate.kernel.command.CompletionKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Completes files, and names that stand for files elsewhere.
 *
 * @param names returns an empty list if it knows none, and never fails
 */
public record FileOrNameSource(CompletionKind kind, Supplier<List<String>> names) implements CompletionSource {

    @Override
    public Proposals propose(String typed) {
        Proposals files = new FileSource(kind).propose(typed);
        if (typed.indexOf('/') >= 0) {
            return files;
        }
        List<Proposal> all =
                new ArrayList<>(names.get().stream().map(Proposal::of).toList());
        all.addAll(files.list());
        return files.with(all);
    }
}
