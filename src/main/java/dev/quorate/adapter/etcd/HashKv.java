package dev.quorate.adapter.etcd;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** @param hash unsigned, of all keys up to the requested revision; @param compactRevision of the member */
public record HashKv(ResponseHeader header, int hash, long compactRevision, long hashRevision) {

    /** etcd omits a field that is 0. */
    private static final Pattern PEER_HASH =
            Pattern.compile("\"hash\":(\\d{1,10})(?:,\"compact_revision\":(-?\\d{1,18}))?[,}]");

    private static final Pattern PEER_REVISION = Pattern.compile("\"revision\":(\\d{1,18})[,}]");

    /** Reads the response of a peer port to {@code /members/hashkv}, for {@code asked}, which is 0 for the newest revision. */
    public static Optional<HashKv> ofPeerPage(String page, long asked) {
        Matcher found = PEER_HASH.matcher(page);
        if (!found.find()) {
            return Optional.empty();
        }
        Matcher newest = PEER_REVISION.matcher(page);
        long revision = asked == 0 && newest.find() ? Long.parseLong(newest.group(1)) : asked;
        long compacted = found.group(2) == null ? 0 : Long.parseLong(found.group(2));
        return Optional.of(new HashKv(
                new ResponseHeader(0, 0, revision, 0), (int) Long.parseLong(found.group(1)), compacted, revision));
    }
}
