package dev.quorate.feature.data.lease;

import dev.quorate.adapter.etcd.Leases.KeptAlive;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;

record KeptAliveView(KeptAlive renewed) implements View {

    /**
     * The view of a renewal.
     *
     * @throws OperatorException if the lease is gone, for which etcd returns a TTL of 0
     */
    static KeptAliveView ofLiving(KeptAlive renewed) {
        if (renewed.ttl() <= 0) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "lease " + LeaseText.id(renewed.id()) + " does not exist: it has expired or was revoked",
                    "run lease list to see the existing leases");
        }
        return new KeptAliveView(renewed);
    }

    /** Prints a renewal; false once the lease is gone. */
    static boolean printed(KeptAlive renewed, Invocation invocation) {
        if (renewed.ttl() <= 0) {
            return false;
        }
        invocation.print(new KeptAliveView(renewed));
        return true;
    }

    @Override
    public Tree tree() {
        return HeaderView.flat(renewed.header())
                .put("ID", renewed.id())
                .put("TTL", renewed.ttl())
                .build();
    }

    @Override
    public Table table() {
        return new Table(
                List.of("lease", "ttl"),
                List.of(new Cells().text(LeaseText.id(renewed.id())).number(renewed.ttl())));
    }

    @Override
    public void lines(LineSink out) {
        out.line("lease " + LeaseText.id(renewed.id()) + " keepalived with TTL(" + renewed.ttl() + ")");
    }

    @Override
    public void fields(LineSink out) {
        HeaderView.fields(renewed.header(), out);
        out.line("\"ID\" : " + HeaderView.lease(renewed.id(), out));
        out.line("\"TTL\" : " + renewed.ttl());
    }

    @Override
    public void protobuf(LineSink out) {
        LeaseText.protobuf(renewed.header(), out);
    }
}
