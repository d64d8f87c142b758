package dev.quorate.format.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.format.snapshot.TinyDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates the data directories that a cluster can leave behind, and compares what is picked with what was written. */
class BestSurvivorTest {

    private static final int CASES = 500;

    @TempDir
    private Path directoryPath;

    /** What was written to a directory. */
    private record Written(Path directory, LogPosition last, long consistentIndex, boolean damaged) {}

    @Test
    void isTheMostCompleteOfAll() throws Exception {
        int compared = 0;
        for (int seed = 0; seed < CASES; seed++) {
            Random random = new Random(seed);
            List<Written> members = new ArrayList<>();
            for (int member = 0; member < 1 + random.nextInt(5); member++) {
                members.add(new Member(random, directoryPath.resolve(seed + "-" + member)).write());
            }

            Optional<Written> expected = members.stream()
                    .filter(each -> !each.damaged() && each.last().index() > 0)
                    .max(Comparator.comparing(Written::last).thenComparingLong(Written::consistentIndex));
            List<DataDirectory> found = new ArrayList<>();
            for (Written member : members) {
                DataDirectories.local().read(member.directory()).ifPresent(found::add);
            }
            Optional<DataDirectory> best =
                    found.stream().sorted(DataDirectory.BEST_FIRST).findFirst().filter(DataDirectory::startable);

            assertThat(best.map(each -> each.log().last())).as("seed %d", seed).isEqualTo(expected.map(Written::last));
            assertThat(best.map(DataDirectory::consistentIndex))
                    .as("seed %d", seed)
                    .isEqualTo(expected.map(Written::consistentIndex));
            compared += members.size() > 1 && expected.isPresent() ? 1 : 0;
        }

        assertThat(compared).as("cases with something to choose from").isGreaterThan(CASES / 2);
    }

    /** One member's history: entries, some of them replaced by another leader's, snapshots, and an end. */
    private static final class Member {
        private final Random random;
        private final Path directory;
        private LogPosition last = LogPosition.START;
        private long committed;

        Member(Random random, Path directory) {
            this.random = random;
            this.directory = directory;
        }

        Written write() throws IOException {
            if (random.nextInt(6) == 0) {
                Files.createDirectories(directory.resolve("member/snap"));
                return new Written(directory, LogPosition.START, 0, false);
            }
            CraftedLog log = new CraftedLog(directory.resolve("member/wal"));
            last = new LogPosition(1, 1 + random.nextInt(4));
            log.entry(last.term(), last.index());
            for (int i = random.nextInt(12); i > 0; i--) {
                step(log);
            }
            long consistentIndex = random.nextLong(last.index() + 1);
            Path database =
                    Files.createDirectories(directory.resolve("member/snap")).resolve("db");
            Files.write(database, TinyDatabase.member(2 + consistentIndex, consistentIndex));
            return new Written(directory, last, consistentIndex, end(log, database));
        }

        private void step(CraftedLog log) {
            switch (random.nextInt(6)) {
                case 0 -> log.cut();
                case 1 -> {
                    long index = committed + 1 + random.nextLong(last.index() - committed + 1);
                    last = new LogPosition(last.term() + 1, index);
                    log.entry(last.term(), last.index());
                }
                case 2 -> {
                    last = new LogPosition(last.term() + random.nextInt(2), last.index() + 1 + random.nextInt(50));
                    committed = last.index();
                    log.snapshot(last.term(), committed).state(last.term(), 1, committed);
                }
                default -> {
                    last = new LogPosition(last.term(), last.index() + 1);
                    log.entry(last.term(), last.index());
                }
            }
        }

        /** @return whether it is damaged so that etcd does not start */
        private boolean end(CraftedLog log, Path database) throws IOException {
            switch (random.nextInt(6)) {
                case 0 -> log.entry(last.term() + 5, last.index() + 5).endWithout(1 + random.nextInt(40));
                case 1 -> {
                    log.end();
                    Files.write(database, new byte[100]);
                    return true;
                }
                default -> log.end();
            }
            return false;
        }
    }
}
