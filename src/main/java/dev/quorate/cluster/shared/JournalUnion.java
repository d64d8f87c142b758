package dev.quorate.cluster.shared;

import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.state.StateFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Joins journals that describe the same members with the same settings. Their common version is not kept, so an entry that one side lacks may
 * have been added or removed. It is kept, and so only entries that do no harm when they come back can differ.
 */
final class JournalUnion {

    private static final List<StateFile> LISTS = List.of(StateFile.OPERATIONS, StateFile.ADDED_ENDPOINTS);

    /** Continuing one of these after it has ended removes no member and changes no setting. */
    private static final Set<UnfinishedOperation.Kind> REPEATABLE = Set.of(
            UnfinishedOperation.Kind.SETTINGS, UnfinishedOperation.Kind.RESTART, UnfinishedOperation.Kind.RENEWAL);

    private JournalUnion() {}

    /** Empty if the {@code sides} contradict each other. */
    static Optional<SharedFiles> of(List<SharedFiles> sides) {
        SharedFiles common = withoutLists(sides.getFirst());
        Optional<List<UnfinishedOperation>> operations = operations(sides);
        if (operations.isEmpty()
                || !sides.stream().map(JournalUnion::withoutLists).allMatch(common::isSameAs)) {
            return Optional.empty();
        }
        Map<String, String> texts = new TreeMap<>();
        texts.put(StateFile.OPERATIONS.fileName(), OperationJournal.text(operations.get()));
        texts.put(
                StateFile.ADDED_ENDPOINTS.fileName(),
                SharedFiles.lines(lines(sides, StateFile.ADDED_ENDPOINTS).distinct()));
        texts.values().removeIf(String::isEmpty);
        texts.putAll(common.texts());
        return Optional.of(new SharedFiles(texts));
    }

    /** Of an operation that several sides have begun in the same way, the progress of the first counts. */
    private static Optional<List<UnfinishedOperation>> operations(List<SharedFiles> sides) {
        List<UnfinishedOperation> all = lines(sides, StateFile.OPERATIONS)
                .flatMap(line -> OperationJournal.parse(line).stream())
                .toList();
        List<UnfinishedOperation> united = new ArrayList<>();
        for (UnfinishedOperation operation : all) {
            boolean agreed = REPEATABLE.contains(operation.kind())
                    ? all.stream().filter(operation::isSameAs).allMatch(operation::hasArgumentsOf)
                    : Collections.frequency(all, operation) == sides.size();
            if (!agreed) {
                return Optional.empty();
            }
            if (united.stream().noneMatch(operation::isSameAs)) {
                united.add(operation);
            }
        }
        return Optional.of(united);
    }

    private static Stream<String> lines(List<SharedFiles> sides, StateFile kind) {
        return sides.stream().flatMap(side -> side.text(kind).orElse("").lines());
    }

    private static SharedFiles withoutLists(SharedFiles files) {
        Map<String, String> texts = new TreeMap<>(files.texts());
        LISTS.forEach(kind -> texts.remove(kind.fileName()));
        return new SharedFiles(texts);
    }
}
