package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;
import java.util.Map;

/** * @param header all fields are 0, because etcd leaves the header out of this response
 * @param names of the members by their IDs, for a terminal
 */
record LeaderMovedView(long from, long to, ResponseHeader header, Map<Long, String> names) implements View {

    private static final ResponseHeader NONE = new ResponseHeader(0, 0, 0, 0);

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields();
        if (!header.equals(NONE)) {
            fields.put("header", HeaderView.tree(header));
        }
        return fields.build();
    }

    @Override
    public Table table() {
        return new Table(List.of("from", "to"), List.of(List.of(Long.toHexString(from), Long.toHexString(to))));
    }

    @Override
    public void lines(LineSink out) {
        out.line("Leadership transferred from " + name(from, out) + " to " + name(to, out));
    }

    private String name(long id, LineSink out) {
        return out.decodes() ? names.getOrDefault(id, Long.toHexString(id)) : Long.toHexString(id);
    }

    @Override
    public void fields(LineSink out) {
        out.line("\"From\" : " + Long.toUnsignedString(from));
        out.line("\"To\" : " + Long.toUnsignedString(to));
    }

    @Override
    public void protobuf(LineSink out) {
        if (!header.equals(NONE)) {
            out.write(new ProtobufMessage()
                    .message(1, HeaderView.protobuf(header))
                    .toArray());
        }
    }
}
