package dev.quorate.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.LogEntries;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.format.store.StoredCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The log of etcd1, member 1, has the entries 100 to 200 of term 3, and no database. */
class CombinedDataTest {

    @Test
    void continuesTheDatabaseOfAnotherMember() throws Exception {
        DataDirectory best = bestWith(190, other(1, 3, 150));

        assertThat(best.part().map(UsablePart::text))
                .hasValue("its log up to index 200 on top of the database of etcd2");
        assertThat(best.highestRevision()).isEqualTo(200);
        assertThat(bestWith(190, other(1, 2, 99)).part()).isPresent();
    }

    @Test
    void leavesOutADatabaseThatTheLogDoesNotContinue() throws Exception {
        assertThat(bestWith(190, other(1, 3, 98)).part()).as("a gap").isEmpty();
        assertThat(bestWith(190, other(1, 3, 200)).part()).as("no later entry").isEmpty();
        assertThat(bestWith(190, other(1, 4, 150)).part()).as("another history").isEmpty();
        assertThat(bestWith(190, other(9, 3, 150)).part()).as("another cluster").isEmpty();
    }

    @Test
    void trustsADatabaseWithoutATermOnlyUpToTheCommittedEntries() throws Exception {
        assertThat(bestWith(150, other(1, 0, 150)).part()).isPresent();
        assertThat(bestWith(149, other(1, 0, 150)).part()).isEmpty();
    }

    private static DataDirectory bestWith(long commitIndex, DataDirectory other) throws InterruptedException {
        var damaged = new DataDirectory(
                log(1, 7, new LogPosition(3, 200), commitIndex),
                Optional.empty(),
                Optional.of("the database is missing"),
                Optional.empty(),
                new LogEntries(List.of(new LogEntries.Run(3, 100, 200))));
        return new CombinedData(Map.of("etcd1", damaged, "etcd2", other), List.of()).bestFor(damaged);
    }

    /** A database without a log, whose cluster has the member {@code id}. */
    private static DataDirectory other(long id, long term, long index) {
        var member = new Member(id, "etcd1", List.of(), List.of(), false);
        var stored = new StoredCluster(
                Optional.empty(), index, term, List.of(member), false, List.of(), Map.of(), List.of(), 0, 0);
        return new DataDirectory(
                log(0, 0, LogPosition.START, 0),
                Optional.of(new MemberDatabase(index, Optional.empty(), 0, stored)),
                Optional.of("the log is missing"));
    }

    private static MemberLog log(long member, long cluster, LogPosition last, long commitIndex) {
        return new MemberLog(
                member,
                cluster,
                last,
                last.term(),
                0,
                commitIndex,
                false,
                new LogEnd(Path.of("0.wal"), 0, 0),
                Optional.empty());
    }
}
