package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Writes the requests in the log of a damaged member as records that continue the log of a new one. etcd then applies them as
 * the old member did. Entries about the old cluster are left out, as the new one has other members.
 */
final class LogTransfer implements LogReader.Listener {

    private static final int NORMAL = 0;

    private final UsablePart part;
    private final MemberLog onto;
    private final OutputStream out;
    private final SeededChecksum checksum;
    private long taken;
    private long written;

    LogTransfer(UsablePart part, MemberLog onto, OutputStream out) {
        this.part = part;
        this.onto = onto;
        this.out = out;
        this.checksum = new SeededChecksum(onto.end().checksum());
        this.taken = part.applied();
        this.written = onto.last().index();
    }

    @Override
    public void take(LogFile.Entry record) throws IOException, DamagedException {
        if (record.kind() != LogFile.ENTRY) {
            return;
        }
        StoredMessage entry = record.content();
        LogPosition position = LogContents.positionOf(entry);
        if (position.index() != taken + 1 || !part.entries().has(position)) {
            return;
        }
        if (LoggedRequest.of(entry).filter(LoggedRequest::isFromClient).isPresent()) {
            Slice data = entry.all(4).getLast();
            byte[] request = Arrays.copyOfRange(data.page(), data.offset(), data.offset() + data.length());
            written++;
            out.write(LogEnd.frame(LogFile.ENTRY, LogEnd.message(request, NORMAL, onto.term(), written), checksum));
        }
        taken++;
    }

    /** Commits all entries, and returns the index of the last in the new log. */
    long end() throws IOException {
        if (taken != part.last().index()) {
            throw new IOException("the member's log now ends at index %d instead of %d"
                    .formatted(taken, part.last().index()));
        }
        byte[] state = LogEnd.numbers(onto.term(), onto.vote(), written);
        out.write(LogEnd.terminated(LogEnd.frame(LogFile.STATE, state, checksum)));
        return written;
    }
}
