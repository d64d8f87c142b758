package dev.quorate.kernel.plan;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/** One thing that a step would change. */
public sealed interface Change {

    /** The text that is shown, in one line. */
    String text();

    /** What identifies the change when two dry runs are compared. */
    default String identity() {
        return text();
    }

    /**
     * The same change with {@code words} applied to its text, so that changes that differ only in names can be shown
     * once.
     */
    default Change reworded(UnaryOperator<String> words) {
        String reworded = words.apply(text());
        return reworded.equals(text()) ? this : new OtherChange(reworded);
    }

    /**
     * A change to a file as a whole: its content, owner or permissions.
     *
     * @param difference what is wrong with the file, or what it will become:
     *     {@code is missing, should be 0600 etcd:etcd}
     */
    record FileChange(Path path, String difference) implements Change {
        @Override
        public String text() {
            return path + " " + difference;
        }
    }

    /**
     * A line that is added to a text file or removed from it.
     *
     * @param added whether the line is added, not removed
     */
    record LineChange(boolean added, String line) implements Change {
        @Override
        public String text() {
            return (added ? "+ " : "- ") + line;
        }

        @Override
        public Change reworded(UnaryOperator<String> words) {
            return new LineChange(added, words.apply(line));
        }
    }

    /**
     * Any other change: a command that is run, a certificate that is issued. The text is only shown; no code depends on
     * it.
     */
    record OtherChange(String text) implements Change {}

    /**
     * A change whose text varies while clients write, because it contains a revision, a size or the member that is furthest ahead.
     *
     * @param identity describes it without those
     */
    record VaryingChange(String text, String identity) implements Change {
        @Override
        public Change reworded(UnaryOperator<String> words) {
            return new VaryingChange(words.apply(text), identity);
        }
    }

    /**
     * A change that keeps data, which the summary of a plan names.
     *
     * @param what is kept: {@code snapshot}, {@code data}
     */
    record KeepingChange(String text, String what, Path where) implements Change {}

    /**
     * A change that costs a vote, with the votes that the cluster has after it or meanwhile.
     *
     * @param healthy how many of the {@code voters} answer
     * @param needed for a quorum
     */
    record VotingChange(String text, int healthy, int voters, int needed) implements Change {}

    /** A loss that the step has found, which even the summary of a plan shows. */
    record LosingChange(String text) implements Change {}

    /** Says that the step cannot be taken back, which even the summary of a plan shows. */
    record IrreversibleChange(String text) implements Change {}

    /** A risk of the step, which even the summary of a plan shows. */
    record WarningChange(String warning) implements Change {

        @Override
        public String text() {
            return "warning: " + warning;
        }

        @Override
        public Change reworded(UnaryOperator<String> words) {
            return new WarningChange(words.apply(warning));
        }
    }

    static Change varying(String text, String identity) {
        return new VaryingChange(text, identity);
    }

    static Change file(Path path, String difference) {
        return new FileChange(path, difference);
    }

    static Change added(String line) {
        return new LineChange(true, line);
    }

    static Change removed(String line) {
        return new LineChange(false, line);
    }

    static Change of(String text) {
        return new OtherChange(text);
    }

    static List<Change> all(Collection<String> texts) {
        return texts.stream().map(Change::of).toList();
    }

    /** Whether this is a change to the file at {@code path} as a whole. */
    default boolean isOf(Path path) {
        return this instanceof FileChange file && file.path().equals(path);
    }
}
