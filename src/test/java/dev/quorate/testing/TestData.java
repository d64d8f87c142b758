package dev.quorate.testing;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.store.StoredCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Data directories as they are read from a host. */
public final class TestData {

    private TestData() {}

    /** The data of the first of {@code members}. */
    public static DataDirectory of(long clusterId, long revision, List<Member> members) {
        var end = new LogEnd(Path.of("0.wal"), 0, 0);
        var log = new MemberLog(
                members.getFirst().id(), clusterId, new LogPosition(2, 9), 2, 1, 9, false, end, Optional.empty());
        var stored = new StoredCluster(Optional.empty(), 9, 2, members, false, List.of(), Map.of(), List.of(), 0, 0);
        return new DataDirectory(
                log, Optional.of(new MemberDatabase(revision, Optional.empty(), 20_000, stored)), Optional.empty());
    }
}
