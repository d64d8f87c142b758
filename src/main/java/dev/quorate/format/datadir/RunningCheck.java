package dev.quorate.format.datadir;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Meta;
import dev.quorate.format.store.Integrity;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks the database of a member that runs. Later commits reuse the pages of the tree that is being read, so a fault counts only if
 * there was no commit meanwhile. The log is read last, so that it has what was applied, and only its newest file.
 */
record RunningCheck(DirectoryFiles files, Path file, Path logDirectory) {

    private static final int MAX_READINGS = 3;

    Integrity run(long largest) throws IOException, InterruptedException {
        for (int reading = 0; reading < MAX_READINGS; reading++) {
            List<Meta> before = List.of();
            boolean unchanged = false;
            try {
                LogCheck.Walked walked;
                try (SeekableByteChannel channel = files.open(file)) {
                    before = metas(channel);
                    BoltDatabase database = BoltDatabase.open(channel);
                    Optional<Integrity> skipped = DatabaseReader.tooLarge(database, largest);
                    if (skipped.isPresent()) {
                        return skipped.get();
                    }
                    files.readAhead(file, database.size());
                    walked = LogCheck.Walked.of(
                            database, DatabaseReader.read(database).cluster(), new LoggedWrites());
                }
                unchanged = metas().equals(before);
                var writes = new LoggedWrites();
                return LogCheck.compare(walked, writes, LogReader.readLastFile(files, logDirectory, writes));
            } catch (DamagedException e) {
                if (unchanged || metas().equals(before)) {
                    return new Integrity.Damaged(e.what());
                }
            }
        }
        return new Integrity.NotChecked("changed while it was read");
    }

    private List<Meta> metas() throws IOException, InterruptedException {
        try (SeekableByteChannel channel = files.open(file)) {
            return metas(channel);
        }
    }

    private static List<Meta> metas(SeekableByteChannel channel) throws IOException {
        try {
            return BoltDatabase.metas(channel);
        } catch (DamagedException _) { // opening the database reports it
            return List.of();
        }
    }
}
