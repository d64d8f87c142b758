package dev.quorate.change.rolling;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepDescription;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a running member as they were before a change, kept on its host until the member has been restarted. A console that
 * continues an interrupted change finds them there.
 */
record PreviousFiles(Node node) {

    private static final ShellScript KEEP = ShellScript.file("previous-files", "keep the previous files");
    private static final ShellScript PUT_BACK = new ShellScript("put the previous files back", KEEP.text());
    private static final ShellScript DISCARD = new ShellScript("discard the previous files", KEEP.text());

    /** @param process the ID of the member's process, which runs with these files */
    void keep(long process, Collection<Path> paths) throws InterruptedException {
        Object[] words = Stream.concat(Stream.of(index(), "keep", process), paths.stream())
                .toArray();
        node.run(KEEP.changes(words)).orThrow();
    }

    /** Undoes the changes to the kept files, and says what it did; empty if none had changed. */
    Optional<String> putBack() throws InterruptedException {
        List<String> lines =
                node.run(PUT_BACK.changes(index(), "put-back")).orThrow().lines();
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        node.runtime().installation().reload(node);
        return Optional.of(Stream.of(
                        paths(lines, "restored ").map("put back the previous "::concat),
                        paths(lines, "removed ").map("removed the new "::concat))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", and ")));
    }

    /** Like {@link #putBack}, for a member that has kept running. The result consists of sentences, and also reports a failure. */
    Optional<String> putBackWithoutRestart() throws InterruptedException {
        try {
            return putBack().map(this::withoutRestart);
        } catch (OperatorException e) {
            return Optional.of(notPutBack(e));
        }
    }

    String withoutRestart(String done) {
        return "Quorate %s. %s was not restarted.".formatted(done, node.name());
    }

    static String notPutBack(OperatorException reason) {
        return "The previous files could not be put back: " + reason.failure().what();
    }

    private static Optional<String> paths(List<String> lines, String prefix) {
        List<String> paths = lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
        return paths.isEmpty() ? Optional.empty() : Optional.of(StepDescription.list(paths));
    }

    void discard() throws InterruptedException {
        node.run(DISCARD.changes(index(), "discard")).orThrow();
    }

    private Path index() {
        return ChangeRecords.directory(node).resolve("previous");
    }
}
