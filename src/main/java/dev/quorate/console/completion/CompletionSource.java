package dev.quorate.console.completion;

import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.TypedWords;

/** Proposes words of one kind. */
public interface CompletionSource {

    CompletionKind kind();

    /**
     * The words that begin with {@code typed}; others are ignored. Must return within a limited time, and must return
     * nothing rather than fail.
     */
    Proposals propose(String typed);

    /** Starts in the background what the first proposal would otherwise wait for. Called at every prompt. */
    default void prepare() {}

    /** Like {@link #propose(String)}, for a word that depends on those {@code before} it. */
    default Proposals proposeAfter(TypedWords before, String typed) {
        return propose(typed);
    }
}
