package dev.quorate.backup.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.changes.AmendedSnapshot;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Quoting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The uncertain keys that the operator wants to omit from a salvaged database: those that have one of {@code prefixes}. */
public record OmittedKeys(List<Bytes> prefixes) {

    public static final Flag<Boolean> ALL = Flag.bool("omit-uncertain", "omit all uncertain keys from salvaged data");
    public static final Flag<List<String>> PREFIX = Flag.repeated(
            "omit-uncertain-prefix",
            ValueTypes.BYTES.named("prefix"),
            "omit the uncertain keys with this prefix from salvaged data");

    public static OmittedKeys of(Invocation invocation) {
        return new OmittedKeys(
                invocation.get(ALL)
                        ? List.of(Bytes.EMPTY)
                        : invocation.get(PREFIX).stream().map(Bytes::of).toList());
    }

    public boolean isEmpty() {
        return prefixes.isEmpty();
    }

    /** @throws OperatorException if keys are to be omitted, but no salvage was asked for */
    public void requireSalvage(boolean salvage) {
        if (!isEmpty() && !salvage) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "uncertain keys can be omitted only from a salvage", "add --salvage");
        }
    }

    public boolean includes(Bytes key) {
        return prefixes.stream().anyMatch(key::startsWith);
    }

    /** A warning for each prefix that selects nothing, and so may be mistyped. */
    public List<String> unused(SalvageReport report) {
        return prefixes.stream()
                .filter(prefix -> !prefix.isEmpty()
                        && report.loss().uncertain().stream()
                                .noneMatch(key -> key.key().startsWith(prefix)))
                .map(prefix -> "warning: no uncertain key has the prefix " + Quoting.of(prefix.unsafeArray()))
                .toList();
    }

    /** Writes a salvaged snapshot again as the new file {@code target}, without the keys that {@code report} calls omitted. */
    public static VerifiedSnapshot remove(SnapshotFile snapshot, SalvageReport report, Path target) {
        try (BoltDatabase database = snapshot.open()) {
            AmendedSnapshot.writeWithout(database, Set.copyOf(report.omitted()), target);
            LossList.append(report, target);
        } catch (DamagedException e) {
            throw SnapshotFaults.damaged(snapshot.shown(), e);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(target, e);
        }
        return VerifiedSnapshot.completing(target);
    }
}
