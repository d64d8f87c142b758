package dev.quorate.feature.practice.sandbox;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows the members of the sandbox and the state of their processes. */
record SandboxStatusView(List<MemberStatus> members) implements TableView {

    private static final DateTimeFormatter SINCE =
            DateTimeFormatter.ofPattern("MM-dd HH:mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final RowLayout<MemberStatus> COLUMNS = new RowLayout<MemberStatus>()
            .text("name", MemberStatus::name)
            .text("state", MemberStatus::state)
            .optionalField("pid", member -> pid(member).map(Tree::of))
            .shownAs(member -> pid(member).map(String::valueOf).orElse(""))
            .optionalField("since", member -> since(member).map(time -> Tree.of(time.toString())))
            .shownAs(member -> since(member).map(SINCE::format).orElse(""))
            .text("clientURL", MemberStatus::clientUrl)
            .headed("client")
            .shownAs(member -> new Endpoint(member.clientUrl()).authority())
            .text("peerURL", MemberStatus::peerUrl)
            .headed("peer")
            .shownAs(member -> new Endpoint(member.peerUrl()).authority())
            .number("dataSize", MemberStatus::dataSize)
            .headed("data")
            .shownAs(member -> String.format(Locale.ROOT, "%.1f MB", member.dataSize() / 1e6));

    @Override
    public Tree tree() {
        return COLUMNS.tree(members);
    }

    @Override
    public Table table() {
        return COLUMNS.table(members).withExpendable(List.of("peer"));
    }

    @Override
    public void fields(LineSink out) {
        for (MemberStatus member : members) {
            out.line("\"Name\" : " + GoText.quote(member.name()));
            out.line("\"State\" : " + GoText.quote(member.state()));
            member.service().process().ifPresent(process -> {
                out.line("\"PID\" : " + process.pid());
                out.line("\"Since\" : " + GoText.quote(process.since().toString()));
            });
            out.line("\"ClientURL\" : " + GoText.quote(member.clientUrl()));
            out.line("\"PeerURL\" : " + GoText.quote(member.peerUrl()));
            out.line("\"DataSize\" : " + member.dataSize());
            out.line("");
        }
    }

    private static Optional<Long> pid(MemberStatus member) {
        return member.service().process().map(process -> process.pid());
    }

    private static Optional<Instant> since(MemberStatus member) {
        return member.service().process().map(process -> process.since());
    }
}
