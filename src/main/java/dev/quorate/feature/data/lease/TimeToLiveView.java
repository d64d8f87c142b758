package dev.quorate.feature.data.lease;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Leases.TimeToLive;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.ArrayList;
import java.util.List;

/** @param keys whether the keys were requested */
record TimeToLiveView(TimeToLive left, boolean keys) implements View {

    @Override
    public Tree tree() {
        List<Tree> attached =
                left.keys().stream().map(key -> Tree.of(key.unsafeArray())).toList();
        return HeaderView.flat(left.header())
                .put("id", left.id())
                .put("ttl", left.ttl())
                .put("granted-ttl", left.grantedTtl())
                .put("keys", attached.isEmpty() ? new Tree.Null() : Tree.array(attached))
                .build();
    }

    @Override
    public Table table() {
        List<String> columns = new ArrayList<>(List.of("lease", "granted", "remaining"));
        Cells row = new Cells()
                .text(LeaseText.id(left.id()))
                .cell(Cell.of(left.grantedTtl()).shownAs(left.grantedTtl() + "s"))
                .cell(
                        expired()
                                ? Cell.NONE.shownAs("expired")
                                : Cell.of(left.ttl()).shownAs(left.ttl() + "s"));
        if (keys) {
            columns.add("keys");
            row.text(String.join(", ", left.keys().stream().map(Bytes::text).toList()));
        }
        return new Table(columns, List.of(row));
    }

    @Override
    public void lines(LineSink out) {
        if (expired()) {
            out.line("lease " + LeaseText.id(left.id()) + " already expired");
            return;
        }
        out.write(Bytes.of("lease " + LeaseText.id(left.id()) + " granted with TTL(" + left.grantedTtl()
                        + "s), remaining(" + left.ttl() + "s)")
                .unsafeArray());
        if (keys) {
            writeKeys(out);
        }
        out.line("");
    }

    private boolean expired() {
        return left.grantedTtl() == 0 && left.ttl() == -1;
    }

    private void writeKeys(LineSink out) {
        out.write(Bytes.of(", attached keys([").unsafeArray());
        for (int i = 0; i < left.keys().size(); i++) {
            if (i > 0) {
                out.write(new byte[] {' '});
            }
            out.write(left.keys().get(i).unsafeArray());
        }
        out.write(Bytes.of("])").unsafeArray());
    }

    @Override
    public void fields(LineSink out) {
        HeaderView.fields(left.header(), out);
        out.line("\"ID\" : " + HeaderView.lease(left.id(), out));
        out.line("\"TTL\" : " + left.ttl());
        out.line("\"GrantedTTL\" : " + left.grantedTtl());
        for (Bytes key : left.keys()) {
            out.line("\"Key\" : " + GoText.quote(key.unsafeArray()));
        }
    }

    @Override
    public void protobuf(LineSink out) {
        LeaseText.protobuf(left.header(), out);
    }
}
