package dev.quorate.console.completion;

import dev.quorate.feature.NameQuery;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.TypedWords;
import dev.quorate.session.Connections;

/** Proposes the names that a feature finds in the cluster. */
public record QuerySource(CompletionKind kind, NameQuery query, Connections connections, Lookups lookups)
        implements CompletionSource {

    @Override
    public Proposals propose(String typed) {
        return proposeAfter(TypedWords.NONE, typed);
    }

    @Override
    public Proposals proposeAfter(TypedWords before, String typed) {
        return lookups.ask(
                kind + " " + before + " " + typed,
                _ -> connections
                        .clientInBackground()
                        .map(client -> proposals(query.find(client, before, typed)))
                        .orElse(Proposals.NONE));
    }

    private static Proposals proposals(NameQuery.Names found) {
        return new Proposals(
                found.names().stream()
                        .distinct()
                        .sorted()
                        .map(name -> name.endsWith("/") ? Proposal.part(name) : Proposal.of(name))
                        .toList(),
                found.all());
    }
}
