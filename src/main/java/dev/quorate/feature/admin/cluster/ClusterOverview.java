package dev.quorate.feature.admin.cluster;

import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import java.util.List;
import java.util.Locale;

/** The members in a cluster file, one row each. */
final class ClusterOverview {

    private static final List<String> COLUMNS = List.of("name", "client url", "peer url", "ssh", "zone");

    private ClusterOverview() {}

    static RowsView of(ClusterSpec spec) {
        MemberUrls urls = new MemberUrls(spec);
        List<List<String>> rows = spec.members().stream()
                .<List<String>>map(member -> new Cells()
                        .text(member.name())
                        .text(urls.advertiseClients(member))
                        .text(urls.advertisePeers(member))
                        .cell(way(spec, member))
                        .cell(Cell.orNone(member.zone().map(Cell::of), "-")))
                .toList();
        return new RowsView(COLUMNS, rows, caption(spec));
    }

    private static Cell way(ClusterSpec spec, NodeSpec member) {
        if (!MemberRuntime.of(spec).site().hasSshHosts()) {
            return Cell.NONE.shownAs("-");
        }
        SshSpec ssh = spec.sshTo(member);
        String user = ssh.user().map(name -> name + "@").orElse("");
        String port = ssh.port().isPresent() ? ":" + ssh.port().getAsInt() : "";
        return Cell.of(user + member.sshHost() + port);
    }

    private static String caption(ClusterSpec spec) {
        return MemberRuntime.of(spec)
                .definitions()
                .caption(spec)
                .orElse("%s: etcd %s in %s, configured by %s, unit %s running as %s, data in %s; certificates: %s"
                        .formatted(
                                spec.name(),
                                spec.etcd().version(),
                                spec.etcd().directory(),
                                word(spec.configuration().form()),
                                spec.service().unit(),
                                spec.service().account().user(),
                                spec.configuration().dataDirectory(),
                                spec.tls().needsCertificates()
                                        ? word(spec.certificates().mode()) + " in "
                                                + spec.certificates().directory()
                                        : "none"));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
