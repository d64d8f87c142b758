package dev.quorate.backup.salvage;

import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.format.salvage.RebuiltDatabase;
import java.nio.file.Path;
import java.util.List;

/**
 * What a salvage has found, if it is not exact. It can be written as long as its {@link DamagedDatabases} are open.
 *
 * @param sources the other files from which holes were filled
 */
public record InexactData(SalvageSource member, RebuiltDatabase database, List<String> sources) {
    public SalvageReport report() {
        return new SalvageReport(database.loss().orElseThrow(), database.keys());
    }

    public InexactData without(OmittedKeys omitted) {
        return omitted.isEmpty() ? this : new InexactData(member, database.omitting(omitted::includes), sources);
    }

    /** Writes it as the new snapshot {@code file}. */
    public VerifiedSnapshot save(Path file) {
        DamagedDatabase.write(database, file);
        return VerifiedSnapshot.completing(file);
    }

    /** Writes it into {@code directory}, and returns the member with it as its database. */
    public SalvageSource asDatabaseIn(Path directory) throws InterruptedException {
        return DamagedDatabase.written(member, database, directory);
    }
}
