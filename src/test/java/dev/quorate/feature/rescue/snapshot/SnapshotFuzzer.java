package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.CraftedDatabase;
import dev.quorate.format.snapshot.SnapshotContents;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotKeys;
import dev.quorate.format.snapshot.SnapshotSummary;
import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.kernel.output.Visible;
import dev.quorate.testing.fuzz.FuzzRound;
import dev.quorate.testing.fuzz.Fuzzer;
import dev.quorate.testing.fuzz.Mutations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;

/** Damages a snapshot, or crafts one of random pages with metas that are right, and reads it as every command does. */
public final class SnapshotFuzzer implements Fuzzer {

    private static final int META_END = 2 * TinyDatabase.PAGE;

    @Override
    public String name() {
        return "snapshots";
    }

    @Override
    public void round(FuzzRound round) throws Exception {
        Random random = round.random();
        byte[] database = random.nextBoolean() ? damaged(random) : crafted(random);
        byte[] snapshot = random.nextInt(4) == 0 ? database : TinyDatabase.withDigest(database);
        round.input(snapshot);
        Path file = Files.write(round.directory().resolve("a.db"), snapshot);

        try {
            SnapshotFile found = SnapshotFile.existing(file.toString());
            if (random.nextBoolean()) {
                found.checkedDigest();
            }
            round.shown(found.inspect().toString());
            round.shown(Visible.text(SnapshotSummary.of(found).prefixes().toString()));
            var contents = new SnapshotContentsView(SnapshotContents.of(found), Optional.empty());
            round.shown(Visible.text(contents.table().rows().toString()));
            try (SnapshotKeys keys = SnapshotKeys.open(found, KeyRange.all())) {
                keys.pages().keyValues().forEach(keyValue -> round.shown(Visible.text(keyValue.toString())));
            }
        } catch (OperatorException e) {
            round.shown(Visible.text(e.failure().what() + "\n" + e.failure().hint()));
        }
    }

    private static byte[] damaged(Random random) {
        return new Mutations(random).of(TinyDatabase.database());
    }

    /** Pages that say of themselves what real ones do, and lead anywhere. */
    private static byte[] crafted(Random random) {
        int pages = 3 + random.nextInt(30);
        var database = new CraftedDatabase(pages);
        for (int page = 2; page < pages; page++) {
            switch (random.nextInt(5)) {
                case 0 ->
                    database.branch(
                            page, random.ints(random.nextInt(5), 0, pages + 1).toArray());
                case 1 -> database.header(page, random.nextInt(20), random.nextInt(70_000), random.nextInt(pages));
                case 2 -> database.overlappingLeaf(page, random.nextInt(12), random.nextInt(pages - page));
                case 3 -> database.header(page, 2, random.nextInt(3), 0);
                default -> database.branch(page, Math.min(page + 1, pages - 1));
            }
        }
        if (random.nextBoolean()) {
            database.bucketOnPageThree();
        }
        byte[] bytes = database.bytes();
        byte[] damaged = new Mutations(random).of(Arrays.copyOfRange(bytes, META_END, bytes.length));
        byte[] whole = Arrays.copyOf(bytes, META_END + damaged.length);
        System.arraycopy(damaged, 0, whole, META_END, damaged.length);
        return whole;
    }
}
