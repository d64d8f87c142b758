package dev.quorate.console.completion;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The proposals that were found.
 *
 * @param all false if there are, or may be, more than those in the list
 * @param pending whether the search is still running and has found nothing so far
 * @param stale whether they are from an earlier search, because the cluster has not answered this one
 */
public record Proposals(List<Proposal> list, boolean all, boolean pending, boolean stale) {

    public static final Proposals NONE = new Proposals(List.of(), true);

    /** Nothing yet. */
    static final Proposals PENDING = new Proposals(List.of(), false, true, false);

    public Proposals {
        list = List.copyOf(list);
    }

    public Proposals(List<Proposal> list, boolean all) {
        this(list, all, false, false);
    }

    public static Proposals all(List<Proposal> list) {
        return new Proposals(list, true);
    }

    /** The same, with another list. */
    Proposals with(List<Proposal> other) {
        return new Proposals(other, all, pending, stale);
    }

    Proposals and(Proposal one) {
        List<Proposal> more = new ArrayList<>(list);
        more.add(one);
        return with(more);
    }

    Proposals without(List<String> values) {
        return only(value -> !values.contains(value));
    }

    Proposals only(Predicate<String> values) {
        return with(
                list.stream().filter(proposal -> values.test(proposal.value())).toList());
    }

    Proposals each(UnaryOperator<Proposal> change) {
        return with(list.stream().map(change).toList());
    }

    Proposals startingWith(String typed) {
        return only(value -> value.startsWith(typed));
    }
}
