package dev.quorate.feature.data.lease;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.session.view.HeaderView;
import java.util.HexFormat;

/** Writes lease IDs and responses as etcdctl does. */
final class LeaseText {

    private static final HexFormat HEX = HexFormat.of();

    private LeaseText() {}

    /** Sixteen hexadecimal digits. */
    static String id(long id) {
        return HEX.toHexDigits(id);
    }

    /**
     * Writes only the header of a response about leases, as etcdctl does: it encodes the header instead of the whole
     * message.
     */
    static void protobuf(ResponseHeader header, LineSink out) {
        out.write(HeaderView.protobuf(header).toArray());
    }
}
