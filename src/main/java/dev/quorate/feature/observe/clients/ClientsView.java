package dev.quorate.feature.observe.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.cluster.clients.ClientConnection;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.FoldedView;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.Visible;
import dev.quorate.session.clients.SeenApplication;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that was seen of the clients of a cluster.
 *
 * @param unseen what could not be seen; never empty
 */
record ClientsView(
        List<SeenApplication> applications,
        ClientSurvey hosts,
        List<ClientCertificate> certificates,
        List<MemberCounters> counters,
        List<String> unseen,
        Instant now)
        implements TableView, Foldable {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("applications", applicationFields().tree(applications))
                .put("connections", connectionFields().tree(hosts.connected()))
                .put("refused", refusalFields().tree(hosts.refused()))
                .put("certificates", certificateFields().tree(certificates))
                .put("members", counterFields().tree(counters))
                .put("not_seen", Tree.texts(unseen))
                .build();
    }

    private static RowLayout<SeenApplication> applicationFields() {
        return new RowLayout<SeenApplication>()
                .text("application", seen -> seen.application().id())
                .text(
                        "prefix",
                        seen -> Quoting.shown(Bytes.of(seen.found().prefix()).toArray()))
                .number("leased_keys", SeenApplication::leasedKeys)
                .flag("paused", SeenApplication::paused);
    }

    private static RowLayout<ClientConnection> connectionFields() {
        return new RowLayout<ClientConnection>()
                .text("address", ClientConnection::address)
                .text("program", ClientConnection::program)
                .text("member", ClientConnection::member)
                .number("count", ClientConnection::count);
    }

    private static RowLayout<RefusedClient> refusalFields() {
        return new RowLayout<RefusedClient>()
                .text("client", RefusedClient::client)
                .text("member", RefusedClient::member)
                .text("reason", refused -> refused.reason().id())
                .number("count", RefusedClient::times)
                .flag("may_be_quorate", RefusedClient::mayBeOwn)
                .optionalField("last", refused -> refused.last().map(time -> Tree.of(time.toString())));
    }

    private static RowLayout<ClientCertificate> certificateFields() {
        return new RowLayout<ClientCertificate>()
                .text("name", ClientCertificate::name)
                .text("subject", ClientCertificate::subject)
                .text("expires", certificate -> certificate.expires().toString());
    }

    private static RowLayout<MemberCounters> counterFields() {
        return new RowLayout<MemberCounters>()
                .text("member", MemberCounters::member)
                .number("watch_streams", MemberCounters::watchStreams)
                .number("failed_logins", MemberCounters::failedLogins)
                .number("denied_requests", MemberCounters::deniedRequests);
    }

    @Override
    public Table table() {
        List<List<String>> rows = new ArrayList<>();
        applications.forEach(
                seen -> rows.add(List.of("application", seen.application().title(), seen.prefix(), state(seen))));
        hosts.connected()
                .forEach(each -> rows.add(
                        List.of("connected", each.client(), each.member(), counted(each.count(), "connection"))));
        hosts.refused().forEach(each -> rows.add(List.of("refused", each.client(), each.member(), state(each))));
        certificates.forEach(each -> rows.add(List.of("certificate", each.name(), "", state(each))));
        counters.forEach(each -> rows.add(List.of("counted", "", each.member(), state(each))));
        return Table.leftAligned(List.of("kind", "client", "where", "details"), rows);
    }

    /** Without the frame, and then without the counters that show no problem. */
    @Override
    public Stream<View> shorter() {
        List<MemberCounters> failing = counters.stream()
                .filter(member -> member.failedLogins() + member.deniedRequests() > 0)
                .toList();
        List<String> fewer = new ClientsView(applications, hosts, certificates, failing, unseen, now).sentences();
        fewer.add(FoldedView.omits("the counters of all members"));
        return Stream.of(FoldedView.of(sentences()), FoldedView.of(fewer));
    }

    private List<String> sentences() {
        List<String> lines = new ArrayList<>();
        for (List<String> row : table().rows()) {
            lines.add(row.stream()
                    .skip(1)
                    .filter(cell -> !cell.isEmpty())
                    .map(Visible::line)
                    .collect(Collectors.joining(", ", row.getFirst() + ": ", "")));
        }
        return lines;
    }

    @Override
    public int rowsAfter(Surface surface) {
        return 1
                + unseen.stream()
                        .mapToInt(text -> surface.rowsOf("Not seen: " + text + "."))
                        .sum();
    }

    private static String state(SeenApplication seen) {
        String leases = seen.leasedKeys() == 0
                ? "no key with a lease was seen"
                : counted(seen.leasedKeys(), "key") + " with a lease";
        return seen.paused() ? leases + "; paused, so it does not fail over" : leases;
    }

    private String state(RefusedClient refused) {
        String when = refused.last()
                .map(time -> ", last "
                        + DurationText.rough(Duration.between(time, now).abs()) + " ago")
                .orElse(" since the member started");
        String own = refused.mayBeOwn() ? " (perhaps a check by Quorate)" : "";
        return "%s%s: %s%s"
                .formatted(
                        counted(refused.times(), "time"), when, refused.reason().text(), own);
    }

    private String state(ClientCertificate certificate) {
        String day =
                certificate.expires().atOffset(ZoneOffset.UTC).toLocalDate().toString();
        return certificate.expires().isBefore(now)
                ? "expired on " + day
                : "expires on %s, in %s"
                        .formatted(
                                day,
                                counted(
                                        Duration.between(now, certificate.expires())
                                                .toDays(),
                                        "day"));
    }

    private static String state(MemberCounters member) {
        return "%s; %s and %s since it started"
                .formatted(
                        counted(member.watchStreams(), "watch stream"),
                        counted(member.failedLogins(), "failed login"),
                        counted(member.deniedRequests(), "denied request"));
    }

    private static String counted(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
