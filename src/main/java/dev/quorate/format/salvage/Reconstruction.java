package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.datadir.LoggedState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the history of a database from the entries that were found and from the log, and keeps account of what had to be guessed.
 *
 * <p>Up to the last compaction, the entries say what exists, and the log can only suggest what a hole had. After it, each logged write
 * is evaluated and compared with the entries of its revision. That fills holes and replaces damaged values.
 *
 * <p>The log also has requests that etcd refused, and does not mark them. These invariants hold after each stretch between two anchors:
 *
 * <ol>
 *   <li>{@link #state} has the revisions up to {@link #revision} and the writes before {@link #position}. Neither number ever falls.
 *   <li>Up to the log index {@link #firstDoubt}, only one history fits the entries and the log, and {@link #history} is that one. The
 *       index never rises.
 *   <li>A write that etcd may have refused, and that no whole revision confirms, is a guess. Guesses are certain only if the next anchor
 *       needs a revision of each, and no later write of the stretch could have made one in their place.
 *   <li>A key that may differ from the original has a doubt in {@link #state}, or its last write may be in {@link #lostKeys} or
 *       {@link #lostChanges}. Only a later entry of the key that is itself certain removes a doubt.
 *   <li>A contradiction that no guess explains means that a page is out of date. Every key up to {@link #distrusted} is then in doubt.
 * </ol>
 */
final class Reconstruction {
    private static final long NEVER = Long.MAX_VALUE;

    private final RevisionTree tree;
    private final FoundHistory found;
    private final WriteLog log;
    private final Refusals refusals;
    private final long index;
    private final Optional<Anchor> lastAnchor;
    private final KeyState state;
    private final Map<Bytes, Long> guesses = new HashMap<>();
    private final List<FoundChange> history = new ArrayList<>();
    private final RevisionRanges lostKeys = new RevisionRanges();
    private final RevisionRanges lostChanges = new RevisionRanges();

    /** The state includes this revision, and the writes before this position. */
    private long revision = 1;

    private int position;

    /** The index of the first log entry after which the state may be wrong. */
    private long firstDoubt = NEVER;

    /** A sign was found that any page up to this revision may be out of date. */
    private long distrusted;

    /** The length of the history at {@link #index}; -1 before it is reached. */
    private int lengthAtIndex = -1;

    /**
     * @param files the one with {@code tree} first
     * @param index of the log entry after which the history is wanted
     */
    Reconstruction(RevisionTree tree, List<ScannedFile> files, WriteLog log, Refusals refusals, long index) {
        this.tree = tree;
        this.found = new FoundHistory(tree, files);
        this.log = log;
        this.refusals = refusals;
        this.state = new KeyState(refusals::lacksLease);
        this.index = index;
        List<Anchor> anchors = Anchor.allOf(found, log);
        this.lastAnchor = anchors.reversed().stream().findFirst();
        run(anchors);
        refusals.proof().ifPresent(this::compareWith);
        if (state.all().stream()
                .anyMatch(key -> key.doubt() == null && files.getFirst().isRemoved(key))) {
            distrust(tree.horizon());
        }
        lostChanges.add(2, distrusted);
        state.all().stream()
                .filter(key -> key.revision() <= distrusted)
                .forEach(key -> state.doubts().putIfAbsent(key.key(), Doubt.STALE_PAGE));
    }

    /** A compaction leaves no trace of a deletion, so only the log can show that a page of older entries is out of date. */
    private void compareWith(LoggedState.Proof proof) {
        Stream<Bytes> removed = state.all().stream()
                .filter(key -> key.revision() <= tree.horizon()
                        && proof.hasRemoved(key.key(), key.revision(), key.fingerprint()))
                .map(FoundChange::key);
        List<Bytes> wrong = Stream.concat(removed, proof.existingKeys().filter(key -> state.get(key) == null))
                .filter(key -> !state.doubts().containsKey(key))
                .toList();
        for (Bytes key : wrong) {
            state.apply(FoundChange.deletion(revision, 0, key));
            state.doubts().put(key, Doubt.STALE_PAGE);
            distrust(tree.horizon());
        }
    }

    /** Takes the values that {@code earlier} has repaired with a part of the log before a gap. */
    void correctBy(Reconstruction earlier) {
        long covered = earlier.lastAnchor.map(Anchor::revision).orElse(0L);
        for (FoundChange own : List.copyOf(state.all())) {
            FoundChange other = earlier.state.get(own.key());
            if (own.revision() > covered || own.doubt() == Doubt.GUESSED_REQUEST || earlier.log.mayHaveWritten(own)) {
                continue;
            }
            if (other == null || other.doubt() == Doubt.DAMAGED_VALUE) {
                state.doubts().put(own.key(), Doubt.DAMAGED_VALUE);
                lostKeys.add(own.revision(), own.revision()); // its name may be what is damaged
            } else if (other.revision() <= covered && other.fingerprint() != own.fingerprint()) {
                state.apply(other.with(Doubt.DAMAGED_VALUE));
            }
        }
    }

    private void run(List<Anchor> anchors) {
        int start = Bisection.first(anchors.size(), each -> anchors.get(each).revision() >= tree.horizon());
        for (int each = 0; each < start; each++) {
            readUpTo(anchors.get(each), each > 0);
        }
        if (start == anchors.size()) {
            readUpTo(new Anchor(RevisionRanges.OPEN, log.writes().size() - 1), false);
            return;
        }
        Anchor first = anchors.get(start);
        readUpTo(
                first.revision() == tree.horizon() ? first : new Anchor(first.revision() - 1, first.position() - 1),
                start > 0);
        if (log.writes().get(first.position()).index() > index) {
            firstDoubt = 0;
        }
        anchors.subList(start, anchors.size()).forEach(anchor -> new Stretch(anchor).follow());
        new Stretch(new Anchor(RevisionRanges.OPEN, log.writes().size() - 1)).follow();
        passIndex(NEVER);
    }

    /**
     * Takes the entries up to {@code end} as they are.
     *
     * @param logged whether the log has the writes of all these revisions
     */
    private void readUpTo(Anchor end, boolean logged) {
        long start = revision;
        boolean open = end.revision() == RevisionRanges.OPEN;
        boolean hole = tree.holes().overlaps(start + 1, end.revision());
        for (SalvageLoss.Revisions range :
                hole ? tree.holes().within(start + 1, end.revision()) : List.<SalvageLoss.Revisions>of()) {
            lostKeys.add(range.first(), Math.min(range.last(), tree.compacted()));
            lostChanges.add(Math.max(range.first(), tree.compacted() + 1), range.last());
            firstDoubt = 0;
        }
        boolean anchored = end.position() >= position
                && found.between(end.revision(), end.revision()).stream()
                        .anyMatch(change -> log.sourceOf(change) == end.position());
        long inside = anchored ? end.revision() - 1 : end.revision();
        found.between(start + 1, inside).forEach(change -> take(change, logged));
        revision = open ? Math.max(found.lastRevision(), tree.horizon()) : start;
        for (; position <= end.position(); position++) {
            guess(log.writes().get(position), start, hole, open || end.revision() > tree.compacted());
        }
        if (!open) {
            found.between(inside + 1, end.revision()).forEach(change -> take(change, logged));
            revision = end.revision();
        }
    }

    private void take(FoundChange entry, boolean logged) {
        FoundChange change = entry;
        if (logged && !log.mayHaveWritten(entry)) {
            change = repaired(entry);
        } else if (entry.doubt() == Doubt.DAMAGED_VALUE && log.sourceOf(entry) >= 0) {
            change = entry.with(tree.holes().overlaps(entry.revision(), entry.revision()) ? Doubt.STALE_PAGE : null);
        }
        FoundChange before = state.apply(change);
        history.add(change);
        if (change.doubt() != null) {
            firstDoubt = 0;
        } else if (change.revision() <= tree.compacted()) {
            // A compaction leaves one entry of a key, and no deletion but one at its own revision.
            if ((before != null && before.doubt() == null)
                    || (change.isDeletion() && change.revision() < tree.compacted())) {
                distrust(tree.horizon());
            }
        } else if (change.revision() > tree.horizon() && isPrecise() && !follows(change, before)) {
            distrust(change.revision() - 1);
        }
    }

    /** Takes the value from the log, unless that put has made the previous entry of the key. The key stays in doubt. */
    private FoundChange repaired(FoundChange damaged) {
        FoundChange before = state.get(damaged.key());
        return log.onlyValueLike(damaged)
                .filter(value -> before == null || before.fingerprint() != value.fingerprint())
                .map(damaged::withValue)
                .orElse(damaged)
                .with(Doubt.DAMAGED_VALUE);
    }

    private static boolean follows(FoundChange change, @Nullable FoundChange before) {
        if (before == null) {
            return change.version() == 1;
        }
        return change.isDeletion()
                || (change.version() == before.version() + 1 && change.created() == before.created());
    }

    /**
     * Applies a write whose revision is not known, but is after {@code start}, where it may be better than the entries.
     *
     * @param hole whether its entries may be lost
     * @param recent whether it may be later than the last compaction
     */
    private void guess(WriteLog.IndexedWrite next, long start, boolean hole, boolean recent) {
        LoggedWrite write = next.write();
        var effect = new WriteEffect(write, state, revision + 1, guesses);
        for (FoundChange change : effect.changes()) {
            FoundChange before = state.get(change.key());
            if (state.doubts().containsKey(change.key()) || (hole && (before == null || recent))) {
                assume(next, change);
            } else if (before != null
                    && before.revision() <= start
                    && !recent
                    && !refusals.arePossible()
                    && effect.isUnconditional()) {
                distrust(tree.horizon()); // the compaction must have removed that entry
            }
        }
        state.noteLease(write);
    }

    /** Puts the key in doubt, and makes the change unless its sender had no permission. */
    private void assume(WriteLog.IndexedWrite write, FoundChange change) {
        if (refusals.forbid(write.sender(), List.of(change))) {
            state.doubts().put(change.key(), Doubt.GUESSED_REQUEST);
        } else {
            state.apply(change.with(Doubt.GUESSED_REQUEST));
        }
    }

    private void distrust(long upTo) {
        distrusted = Math.max(distrusted, upTo);
        firstDoubt = 0;
    }

    private boolean isPrecise() {
        return firstDoubt == NEVER;
    }

    private void passIndex(long next) {
        if (lengthAtIndex < 0 && next > index) {
            lengthAtIndex = history.size();
        }
    }

    /** The writes up to the next anchor, or to the end of the log. */
    private final class Stretch {
        private final Anchor end;
        private final long start = revision;
        private final Set<Bytes> reached = new HashSet<>();

        /** The index of the first write that filled a hole although etcd may have refused it. */
        private long guessed = NEVER;

        private boolean filled;
        /** What its writes have changed so far, and would not have if etcd had refused them. */
        private final ChangedState changed = new ChangedState();

        /** Whether another write may have made a revision in place of a guess. */
        private boolean ambiguous;

        private boolean contradicted;

        /** Whether it was contradicted before the first guess. */
        private boolean refuted;

        Stretch(Anchor end) {
            this.end = end;
        }

        void follow() {
            for (; position <= end.position(); position++) {
                WriteLog.IndexedWrite next = log.writes().get(position);
                passIndex(next.index());
                state.reachOf(next.write()).forEach(reached::add);
                follow(next);
                refuted |= contradicted && guessed == NEVER;
                state.noteLease(next.write());
                changed.addLeaseOf(next.write());
            }
            boolean open = end.revision() == RevisionRanges.OPEN;
            List<FoundChange> rest = found.between(revision + 1, end.revision());
            boolean arrived = open ? rest.isEmpty() : revision == end.revision();
            boolean confirmed = isPrecise() && arrived && !contradicted && (guessed == NEVER || (!open && !ambiguous));
            boolean unlogged = open && refusals.logEndsEarly() && !contradicted;
            if (isPrecise() && !confirmed && !unlogged && (guessed == NEVER || refuted)) {
                distrust(start);
            }
            if (!confirmed) {
                giveUp(rest, open);
            }
        }

        private void giveUp(List<FoundChange> rest, boolean open) {
            // A guess does not fill its hole: the revision may be that of a write that the log has lost. Even the last
            // anchor may be a retry.
            long certain = isPrecise() && guessed == NEVER ? revision : start;
            boolean beyondLog = open || (refusals.logEndsEarly() && lastAnchor.equals(Optional.of(end)));
            firstDoubt = Math.min(firstDoubt, rest.isEmpty() ? guessed : 0);
            rest.forEach(change -> take(change, !open));
            if (filled || tree.holes().overlaps(start + 1, end.revision())) {
                reached.forEach(key -> state.doubts().put(key, Doubt.GUESSED_REQUEST));
            }
            if (beyondLog && (!rest.isEmpty() || refusals.logEndsEarly())) {
                tree.holes()
                        .within(certain + 1, end.revision())
                        .forEach(range -> lostChanges.add(range.first(), range.last()));
            }
            revision = open ? Math.max(revision, found.lastRevision()) : end.revision();
        }

        private void follow(WriteLog.IndexedWrite next) {
            long made = revision + 1;
            var effect = new WriteEffect(next.write(), state, made, isPrecise() ? null : guesses);
            List<FoundChange> stored = found.between(made, Math.min(made, end.revision()));
            List<FoundChange> sound =
                    stored.stream().filter(log::mayHaveWritten).toList();
            boolean whole = sound.size() == stored.size() && !tree.holes().overlaps(made, made);
            boolean mayFail = refusals.arePossible() || effect.mayFail();
            if (!sound.isEmpty() && effect.agreesWith(sound, whole)) {
                filled |= effect.changes().size() > sound.size();
                guessed = mayFail && !whole ? Math.min(guessed, next.index()) : guessed;
                accept(effect.changes());
            } else if (!sound.isEmpty() && !isPrecise() && mayCause(next.write(), sound.getFirst())) {
                accept(stored.stream()
                        .map(change -> log.mayHaveWritten(change) ? change : repaired(change))
                        .toList());
            } else if (!effect.changes().isEmpty() && sound.isEmpty() && made <= end.revision()) {
                fill(next, effect, stored, mayFail);
            } else if (!effect.changes().isEmpty()) {
                contradicted |= !mayFail;
                ambiguous |= guessed != NEVER;
                if (filled && (!isPrecise() || guessed != NEVER)) {
                    // An earlier write may have taken its place in the hole.
                    effect.changes().forEach(change -> assume(next, change));
                }
            } else {
                // It has no effect here, but it may be the retry of a guess.
                ambiguous |= guessed != NEVER && changed.mayAffect(next.write());
            }
        }

        /** @param stored the entries of the next revision, which no request of the log has written */
        private void fill(WriteLog.IndexedWrite next, WriteEffect effect, List<FoundChange> stored, boolean mayFail) {
            filled = true;
            guessed = mayFail ? Math.min(guessed, next.index()) : guessed;
            boolean foreign = !stored.isEmpty() && !isAbout(effect, stored.getFirst());
            boolean ofLostWrite = end.revision() == RevisionRanges.OPEN
                    && (foreign || (!stored.isEmpty() && refusals.logEndsEarly()));
            if (mayFail && (ofLostWrite || refusals.forbid(next.sender(), effect.changes()))) {
                ambiguous = true;
                return;
            }
            contradicted |= foreign;
            accept(isPrecise() ? effect.changes() : withUnknownRevision(effect.changes()));
        }

        /** The deletion of a lost key makes a revision that is not counted here. So a client may know these by any after {@link #start}. */
        private List<FoundChange> withUnknownRevision(List<FoundChange> changes) {
            changes.forEach(change -> guesses.merge(change.key(), start, Math::max));
            return changes.stream()
                    .map(change -> change.with(Doubt.GUESSED_REQUEST))
                    .toList();
        }

        /** A damaged entry still has its key or its value. */
        private static boolean isAbout(WriteEffect effect, FoundChange damaged) {
            return effect.changes().stream()
                    .anyMatch(change ->
                            change.key().equals(damaged.key()) || change.fingerprint() == damaged.fingerprint());
        }

        private static boolean mayCause(LoggedWrite write, FoundChange change) {
            return write.parts().anyMatch(part -> switch (part) {
                case LoggedWrite.PutKey put ->
                    put.key().equals(change.key())
                            && (put.keepsValue() || put.value().fingerprint() == change.fingerprint());
                case LoggedWrite.DeleteKeys delete ->
                    change.isDeletion() && delete.range().contains(change.key());
                case LoggedWrite.RevokeLease _ -> change.isDeletion();
                default -> false;
            });
        }

        private void accept(List<FoundChange> changes) {
            changes.forEach(change -> changed.add(change, state.apply(change)));
            history.addAll(changes);
            revision++;
        }
    }

    /** All entries that the database had at the wanted index; empty unless they are certain. */
    Optional<List<FoundChange>> exactHistory() {
        return firstDoubt > index && lengthAtIndex >= 0
                ? Optional.of(history.subList(0, lengthAtIndex))
                : Optional.empty();
    }

    Optional<LoggedState.Proof> proof() {
        return refusals.proof();
    }

    /** After the whole log. */
    KeyState state() {
        return state;
    }

    long revision() {
        return revision;
    }

    /**
     * A revision that is not below any that the files prove. If the history is not certain, each write after the last known revision
     * counts, because a revision that is too high does no harm.
     */
    long highestRevision() {
        long stored = Math.max(Math.max(revision, found.lastRevision()), tree.highestRevision());
        if (isPrecise()) {
            return stored;
        }
        long highest = lastAnchor.map(Anchor::revision).orElse(stored);
        int first = lastAnchor.map(anchor -> anchor.position() + 1).orElse(0);
        for (WriteLog.IndexedWrite each :
                log.writes().subList(first, log.writes().size())) {
            if (lastAnchor.isEmpty()) {
                highest = each.write()
                        .conditions()
                        .mapToLong(LoggedWrite.KeyTest::seenRevision)
                        .reduce(highest, Math::max);
            }
            highest += each.write().mayChangeKeys() ? 1 : 0;
        }
        return Math.max(stored, lastAnchor.isEmpty() ? Math.max(highest, log.highestCompaction()) : highest);
    }

    /** Whether it is known which revision some write of the log has made. */
    boolean isAligned() {
        return lastAnchor.isPresent();
    }

    RevisionRanges lostKeys() {
        return lostKeys;
    }

    RevisionRanges lostChanges() {
        return lostChanges;
    }
}
