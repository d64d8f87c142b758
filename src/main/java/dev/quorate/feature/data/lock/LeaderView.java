package dev.quorate.feature.data.lock;

import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.RangeView;

/** The leader of an election. Before 3.7, etcdctl also prints a count, which is that of its first query. */
record LeaderView(RangeResponse leader, boolean hex) implements View {

    @Override
    public View as(Compat release) {
        RangeResponse shown = release.since(Compat.V3_7) ? ElectionObserver.withoutCount(leader) : leader;
        return RangeView.of(shown, hex);
    }

    @Override
    public Tree tree() {
        return RangeView.of(leader, hex).tree();
    }

    @Override
    public Table table() {
        return RangeView.of(leader, hex).table();
    }

    @Override
    public void lines(LineSink out) {
        RangeView.of(leader, hex).lines(out);
    }
}
