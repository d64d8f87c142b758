package dev.quorate.console.completion;

import dev.quorate.kernel.command.CompletionKind;
import java.util.List;
import java.util.function.Supplier;

/**
 * Completes names that are known without a query. After a slash it completes files, because a file can often be given
 * instead of a name.
 *
 * @param names returns an empty list if it knows none, and never fails
 */
public record NameSource(CompletionKind kind, Supplier<List<String>> names) implements CompletionSource {

    @Override
    public Proposals propose(String typed) {
        if (typed.indexOf('/') >= 0) {
            return new FileSource(CompletionKind.FILE).propose(typed);
        }
        return Proposals.all(names.get().stream().map(Proposal::of).toList());
    }
}
