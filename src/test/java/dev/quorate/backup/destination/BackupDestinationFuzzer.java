package dev.quorate.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.Mutations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/** Damages one file of a continuous backup. A restore must fail with a message, or have exactly the keys of its revision. */
public final class BackupDestinationFuzzer implements Fuzzer {

    @Override
    public String name() {
        return "backups";
    }

    @Override
    public int briefRounds() {
        return 40;
    }

    @Override
    public void round(FuzzRound round) throws Exception {
        Random random = round.random();
        Path directory = Files.createDirectory(round.directory().resolve("place"));
        WrittenDestination written = new WrittenDestination(directory);
        List<Path> files = List.of(
                written.snapshot(1),
                written.snapshot(7),
                written.changes(1, 1, 5, true),
                written.changes(2, 5, 9, true),
                written.changes(3, 9, 12, false));
        Path victim = files.get(random.nextInt(files.size()));
        byte[] damaged = new Mutations(random).of(Files.readAllBytes(victim));
        round.input(damaged);
        Files.write(victim, damaged);
        if (random.nextInt(4) == 0) {
            Files.delete(files.get(random.nextInt(files.size())));
        }
        try (BackupDestination destination =
                new BackupDestination(new LocalStorage(directory), new StateDirectory(round.directory()))) {
            for (Span span : destination.verify().spans()) {
                requireRestorable(destination, span.lastRevision());
            }
            Instant time = WrittenDestination.time(random.nextInt(14)).plusSeconds(30);
            RestorePoint point =
                    random.nextBoolean() ? destination.at(time) : destination.atRevision(random.nextInt(14));
            assertThat(keys(destination, point)).isEqualTo(point.revision() - 1);
        }
    }

    private static void requireRestorable(BackupDestination destination, long revision) throws InterruptedException {
        try {
            assertThat(keys(destination, destination.atRevision(revision))).isEqualTo(revision - 1);
        } catch (OperatorException e) {
            throw new AssertionError("revision " + revision + " is in a span, but: " + e.getMessage(), e);
        }
    }

    private static long keys(BackupDestination destination, RestorePoint point) throws InterruptedException {
        return destination.snapshot(point).file().inspect().status().liveKeys();
    }
}
