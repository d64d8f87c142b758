package dev.quorate.feature.admin.maintenance;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.Reply;
import dev.quorate.session.view.HeaderView;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Shows the hash of each endpoint, and since etcdctl 3.6 the revision that was hashed. If no release is requested, the
 * revision is shown only if all members that respond report it.
 */
record HashKvView(List<Reply<HashKv>> replies, Compat compat) implements View {

    @Override
    public View as(Compat release) {
        return new HashKvView(replies, release);
    }

    private boolean showsRevision() {
        if (compat != Compat.AUTO) {
            return compat.since(Compat.V3_6);
        }
        List<Boolean> known = answered((endpoint, hash) -> hash.hashRevision() != 0);
        return !known.isEmpty() && !known.contains(false);
    }

    private <T> List<T> answered(BiFunction<Endpoint, HashKv, T> each) {
        return replies.stream()
                .flatMap(reply -> reply.value().map(hash -> each.apply(reply.endpoint(), hash)).stream())
                .toList();
    }

    @Override
    public Tree tree() {
        List<Tree> answers = answered((endpoint, hash) -> Tree.fields()
                .put("Endpoint", endpoint.text())
                .put("HashKV", tree(hash))
                .build());
        return answers.isEmpty() && compat.since(Compat.V3_6) ? new Tree.Null() : Tree.array(answers);
    }

    private Tree tree(HashKv hash) {
        Tree.Builder fields = Tree.fields()
                .put("header", HeaderView.tree(hash.header()))
                .putUnlessZero("hash", Integer.toUnsignedLong(hash.hash()))
                .putUnlessZero("compact_revision", hash.compactRevision());
        if (compat != Compat.V3_5) {
            fields.putUnlessZero("hash_revision", hash.hashRevision());
        }
        return fields.build();
    }

    @Override
    public Table table() {
        List<String> columns =
                showsRevision() ? List.of("endpoint", "hash", "hash revision") : List.of("endpoint", "hash");
        return new Table(columns, answered(this::row));
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public void lines(LineSink out) {
        answered(this::row).forEach(row -> out.line(String.join(", ", row)));
    }

    private List<String> row(Endpoint endpoint, HashKv hash) {
        Cells row = new Cells().text(endpoint.text()).number(Integer.toUnsignedLong(hash.hash()));
        return showsRevision() ? row.number(hash.hashRevision()) : row;
    }

    @Override
    public void fields(LineSink out) {
        for (Reply<HashKv> reply : replies) {
            reply.value().ifPresent(hash -> fields(reply.endpoint(), hash, out));
        }
    }

    private void fields(Endpoint endpoint, HashKv hash, LineSink out) {
        HeaderView.fields(hash.header(), out);
        out.line("\"Endpoint\" : " + GoText.quote(endpoint.text()));
        out.line("\"Hash\" : " + Integer.toUnsignedString(hash.hash()));
        if (showsRevision()) {
            out.line("\"HashRevision\" : " + hash.hashRevision());
        }
        out.line("");
    }
}
