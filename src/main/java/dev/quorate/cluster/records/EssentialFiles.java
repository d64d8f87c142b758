package dev.quorate.cluster.records;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.TlsSwitchRecord;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.cluster.state.Stored;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the files without which a change could undo or repeat an earlier one. */
public record EssentialFiles(ClusterDirectory cluster) {

    /** Those that exist, and cannot be used. */
    public List<JournalFile> unusable() {
        return Stream.of(StateFile.values())
                .filter(kind -> kind.is(StateFile.Trait.ESSENTIAL))
                .flatMap(kind -> cluster.files(kind).stream())
                .filter(file -> read(file).isUnusable())
                .toList();
    }

    private Stored<?> read(JournalFile file) {
        return switch (file.kind()) {
            case JOINED -> JoinedMembers.read(cluster);
            case APPLIED, MOVES, TARGET -> AppliedJournal.document(file);
            case OPERATIONS -> new OperationJournal(cluster).readWhole();
            case TLS_SWITCH -> TlsSwitchRecord.read(cluster);
            default -> throw new IllegalArgumentException(file.kind() + " has no parser");
        };
    }

    /** @throws OperatorException if one of them cannot be used */
    public void require() {
        Optional<JournalFile> found = unusable().stream().findFirst();
        if (found.isEmpty()) {
            return;
        }
        if (read(found.get()) instanceof Stored.Newer<?>) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    found.get() + " was written by a newer release of Quorate",
                    "use that release to change " + cluster.name());
        }
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                "%s is damaged, so it is not known what earlier commands have done to %s"
                        .formatted(found.get(), cluster.name()),
                "get it back from the hosts with 'cluster adopt %s --update'; if they have no record, undo any unapplied edit of the cluster file, and delete that file"
                        .formatted(cluster.name()));
    }
}
