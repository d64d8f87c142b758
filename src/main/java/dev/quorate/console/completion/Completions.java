package dev.quorate.console.completion;

import java.util.AbstractList;
import org.springframework.shell.core.command.completion.CompletionProposal;

/** {@link Proposals} as Spring Shell's list, which by itself cannot say that a search of the cluster is incomplete. */
public final class Completions extends AbstractList<CompletionProposal> {

    public static final Completions NONE = new Completions(Proposals.NONE);

    private final Proposals found;

    Completions(Proposals found) {
        this.found = found;
    }

    @Override
    public CompletionProposal get(int index) {
        Proposal proposal = found.list().get(index);
        return new CompletionProposal(proposal.value())
                .description(proposal.description())
                .complete(proposal.whole());
    }

    @Override
    public int size() {
        return found.list().size();
    }

    /** False if there are, or may be, more than these. */
    public boolean all() {
        return found.all();
    }

    /** Whether the search is still running and has found nothing so far. */
    public boolean pending() {
        return found.pending() && isEmpty();
    }

    /** Whether they are from an earlier search, because the cluster has not answered this one. */
    public boolean stale() {
        return found.stale();
    }
}
