package dev.quorate.cluster.records;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.UnfinishedOperation.Commands;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.records.UnfinishedOperation.Progress;
import dev.quorate.cluster.records.UnfinishedOperation.State;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.cluster.state.Stored;
import dev.quorate.kernel.output.Visible;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file in which this machine notes the operations that it has begun and not ended, one in each line. Readers use
 * {@link UnfinishedOperations}, which also knows those that other files imply.
 */
public record OperationJournal(ClusterDirectory cluster) {

    private static final String SEPARATOR = "\t";
    private static final int FIELDS = 10;

    /** An entry of any release. */
    private static final Pattern ENTRY = Pattern.compile("[A-Z_]+\t[^\t]*\t[^\t]*\t[A-Z_]+(\t[^\t]*){6,}");

    /** The journal has these as exclusive only when they are ahead of the cluster file. A pause is recorded on the hosts. */
    private static final Set<Kind> CAN_BE_AHEAD = Set.of(Kind.ROTATION, Kind.SHRINK, Kind.REPLACEMENT);

    public JournalFile file() {
        return cluster.state(StateFile.OPERATIONS);
    }

    /** The entries that can be read. Changes are refused if there are others. */
    public List<UnfinishedOperation> read() {
        return entries(file().lines().stream());
    }

    Stored<List<UnfinishedOperation>> readWhole() {
        return file().read(
                        text -> Optional.of(entries(text.lines()))
                                .filter(all -> all.size() == text.lines().count()),
                        text -> text.lines()
                                .anyMatch(line -> ENTRY.matcher(line).matches()
                                        && parse(line).isEmpty()));
    }

    /** Skips the lines that are damaged, or of a kind that a later release has added. */
    static List<UnfinishedOperation> entries(Stream<String> lines) {
        return lines.flatMap(line -> parse(line).stream()).toList();
    }

    public Optional<UnfinishedOperation> find(UnfinishedOperation operation) {
        return read().stream().filter(operation::isSameAs).findFirst();
    }

    /** Adds {@code operation}, in place of an earlier entry for it. */
    public void put(UnfinishedOperation operation) {
        write(Stream.concat(read().stream().filter(other -> !other.isSameAs(operation)), Stream.of(operation))
                .toList());
    }

    /** Changes the entries that are {@code chosen}. One that becomes empty is removed. */
    public void update(
            Predicate<UnfinishedOperation> chosen,
            Function<UnfinishedOperation, Optional<UnfinishedOperation>> change) {
        List<UnfinishedOperation> all = read();
        if (all.stream().anyMatch(chosen)) {
            write(all.stream()
                    .flatMap(each -> chosen.test(each) ? change.apply(each).stream() : Stream.of(each))
                    .toList());
        }
    }

    /** @throws OperatorException if the journal cannot be written, because the operations would still count as unfinished */
    public void remove(Predicate<UnfinishedOperation> ended) {
        update(ended, _ -> Optional.empty());
    }

    private void write(List<UnfinishedOperation> operations) {
        file().set(Optional.of(text(operations)).filter(text -> !text.isEmpty()));
    }

    /** The journal that has {@code operations}. */
    public static String text(List<UnfinishedOperation> operations) {
        return operations.stream().map(OperationJournal::line).collect(Collectors.joining());
    }

    private static String line(UnfinishedOperation operation) {
        Progress progress = operation.progress();
        return Stream.of(
                        operation.kind().name(),
                        operation.title(),
                        operation.member(),
                        progress.state().name(),
                        progress.by(),
                        progress.phase(),
                        String.join(" ", progress.completedOn()),
                        Boolean.toString(progress.exclusive()),
                        operation.commands().toContinue(),
                        operation.commands().toAbandon())
                .map(Visible::line)
                .collect(Collectors.joining(SEPARATOR, "", "\n"));
    }

    /** Reads one line of a journal. */
    public static Optional<UnfinishedOperation> parse(String line) {
        List<String> fields = List.of(line.split(SEPARATOR, -1));
        if (fields.size() < FIELDS) {
            return Optional.empty();
        }
        try {
            List<String> completedOn =
                    fields.get(6).isEmpty() ? List.of() : List.of(fields.get(6).split(" "));
            Kind kind = Kind.valueOf(fields.getFirst());
            boolean exclusive = Boolean.parseBoolean(fields.get(7));
            var progress = new Progress(
                    State.valueOf(fields.get(3)),
                    fields.get(4),
                    fields.get(5),
                    completedOn,
                    exclusive,
                    exclusive && CAN_BE_AHEAD.contains(kind));
            return Optional.of(new UnfinishedOperation(
                    kind, fields.get(1), fields.get(2), progress, new Commands(fields.get(8), fields.get(9), "")));
        } catch (IllegalArgumentException e) {
            Tolerated.failure("read an entry of the journal", e);
            return Optional.empty();
        }
    }
}
