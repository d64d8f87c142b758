package dev.quorate.session.view;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Tree;
import java.util.Locale;

/** Formats the header that every answer has. */
public final class HeaderView {

    private HeaderView() {}

    /** The header without fields that are zero. Within a transaction etcd sets only the revision. */
    public static Tree tree(ResponseHeader header) {
        return flat(header).build();
    }

    /** The header's fields, for answers that list them among their own. */
    public static Tree.Builder flat(ResponseHeader header) {
        return Tree.fields()
                .putUnsignedUnlessZero("cluster_id", header.clusterId())
                .putUnsignedUnlessZero("member_id", header.memberId())
                .putUnlessZero("revision", header.revision())
                .putUnsignedUnlessZero("raft_term", header.raftTerm());
    }

    public static void fields(ResponseHeader header, LineSink out) {
        out.line("\"ClusterID\" : " + id(header.clusterId(), out));
        out.line("\"MemberID\" : " + id(header.memberId(), out));
        if (header.revision() != 0 || !out.compat().since(Compat.V3_6)) {
            out.line("\"Revision\" : " + header.revision());
        }
        out.line("\"RaftTerm\" : " + Long.toUnsignedString(header.raftTerm()));
    }

    /** An id as the fields format shows it. */
    public static String id(long id, LineSink out) {
        return out.hexIds() ? Long.toHexString(id) : Long.toUnsignedString(id);
    }

    /** The id of a lease as the fields format shows it. */
    public static String lease(long id, LineSink out) {
        return out.hexIds() ? String.format(Locale.ROOT, "%016x", id) : Long.toString(id);
    }

    public static ProtobufMessage protobuf(ResponseHeader header) {
        return new ProtobufMessage()
                .number(1, header.clusterId())
                .number(2, header.memberId())
                .number(3, header.revision())
                .number(4, header.raftTerm());
    }
}
