package dev.quorate.format.datadir;

import dev.quorate.format.datadir.LoggedWrites.Write;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Until when the tokens for each revision of the users and roles were still current. That revision only rises, so a token that etcd has
 * accepted was not outdated earlier either.
 *
 * @param lastIndexes for each of those revisions, the index of the last request that is known to have been accepted
 */
record AcceptedTokens(Map<Long, Long> lastIndexes) {

    static final AcceptedTokens NONE = new AcceptedTokens(Map.of());

    /**
     * A stored put proves nothing if two requests have it, because one may be a refused retry. Neither does the oldest, which may be
     * the retry of a request from before the log.
     *
     * @param stored those of {@code all} whose put the database has, the newest first
     */
    static AcceptedTokens of(List<Write> all, List<Write> stored) {
        long[] puts = all.stream()
                .flatMapToLong(write -> Arrays.stream(write.puts()))
                .sorted()
                .toArray();
        Map<Long, Long> lastIndexes = new HashMap<>();
        for (Write write : stored.subList(0, Math.max(0, stored.size() - 1))) {
            long revision = write.sender().accessRevision();
            if (revision > 0 && Arrays.stream(write.puts()).noneMatch(put -> isRepeated(put, puts))) {
                lastIndexes.putIfAbsent(revision, write.index());
            }
        }
        return new AcceptedTokens(lastIndexes);
    }

    private static boolean isRepeated(long put, long[] sorted) {
        int place = Arrays.binarySearch(sorted, put);
        return (place > 0 && sorted[place - 1] == put) || (place + 1 < sorted.length && sorted[place + 1] == put);
    }

    boolean include(LoggedSender sender) {
        return sender.index() <= lastIndexes.getOrDefault(sender.accessRevision(), 0L);
    }
}
