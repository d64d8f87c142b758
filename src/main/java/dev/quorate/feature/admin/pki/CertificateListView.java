package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.FoldedView;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Certificates, one row each.
 *
 * @param pending the names of those that hosts have yet to get
 */
record CertificateListView(List<Row> rows, Instant now, Set<String> pending) implements TableView, Foldable {

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1", "0:0:0:0:0:0:0:1");

    /**
     * @param name in the store, or that of the member that serves it
     * @param profile its profile, or the role in which it is served
     * @param state {@code valid}, {@code expired}, {@code revoked}, {@code issued} and the like
     * @param installed locations where it is installed or served
     */
    record Row(String name, String profile, Certificate certificate, String state, List<String> installed) {
        Row {
            installed = List.copyOf(installed);
        }

        Row(IssuedCertificate issued, String state) {
            this(issued.name(), issued.profile().word(), issued.certificate(), state, List.of());
        }

        private List<String> names(Function<AlternativeName, String> form) {
            return certificate.names().stream().map(form).toList();
        }

        /** Nearly every certificate has the loopback names, so they are shown only if it has no other. */
        private List<String> ownNames() {
            List<String> all = names(AlternativeName::value);
            List<String> own =
                    all.stream().filter(name -> !LOOPBACK.contains(name)).toList();
            return own.isEmpty() ? all : own;
        }

        private String authority() {
            return certificate.issuer().commonName().orElseGet(certificate.issuer()::toString);
        }
    }

    CertificateListView {
        rows = List.copyOf(rows);
    }

    CertificateListView(List<Row> rows, Instant now) {
        this(rows, now, Set.of());
    }

    CertificateListView awaiting(Set<String> names) {
        return new CertificateListView(rows, now, names);
    }

    CertificateListView endingWithin(Duration time) {
        Instant limit = now.plus(time);
        return new CertificateListView(
                rows.stream()
                        .filter(row -> !row.certificate().validity().notAfter().isAfter(limit))
                        .toList(),
                now);
    }

    private RowLayout<Row> columns() {
        return new RowLayout<Row>()
                .text("name", Row::name)
                .text("profile", Row::profile)
                .text("subject", row -> row.certificate().subject().toString())
                .texts("sans", " ", row -> row.names(AlternativeName::toString))
                .shownAs(row -> String.join(" ", row.names(AlternativeName::value)))
                .text("key", row -> row.certificate().keyText())
                .text("serial", row -> row.certificate().serialText())
                .text(
                        "notBefore",
                        row -> row.certificate().validity().notBefore().toString())
                .notInTable()
                .text("notAfter", row -> row.certificate().validity().notAfter().toString())
                .notInTable()
                .number("daysLeft", row -> row.certificate().validity().daysLeft(now))
                .headed("days left")
                .text("issuer", row -> row.certificate().issuer().toString())
                .headed("ca")
                .shownAs(Row::authority)
                .text("state", Row::state)
                .texts("installed", " ", Row::installed);
    }

    @Override
    public Tree tree() {
        return Tree.fields().put("certificates", columns().tree(rows)).build();
    }

    @Override
    public Table table() {
        return columns().table(rows).withUpperCaseColumns();
    }

    /** Without empty columns, and without the subject, the key, the serial number and the paths, which {@code -w table} has. */
    @Override
    public Table forPerson(Table table) {
        return summary(Row::ownNames);
    }

    @Override
    public Table inFull(Table table) {
        return summary(row -> row.names(AlternativeName::value));
    }

    private Table summary(Function<Row, List<String>> hosts) {
        if (rows.isEmpty()) {
            return Table.leftAligned(List.of(), List.of());
        }
        List<String> issuers = rows.stream().map(Row::authority).distinct().toList();
        RowLayout<Row> layout = new RowLayout<Row>().text("name", Row::name).text("profile", Row::profile);
        if (rows.stream().anyMatch(row -> !row.certificate().names().isEmpty())) {
            layout = layout.texts("hosts (sans)", ", ", hosts);
        }
        layout = layout.number("days left", row -> row.certificate().validity().daysLeft(now))
                .text("state", Row::state);
        if (!pending.isEmpty() || rows.stream().anyMatch(row -> !row.installed().isEmpty())) {
            layout = layout.texts(
                    "installed",
                    " ",
                    row -> pending.contains(row.name())
                            ? List.of("not yet")
                            : row.installed().stream()
                                    .map(where -> where.replaceFirst(":/.*", ""))
                                    .distinct()
                                    .toList());
        }
        return (issuers.size() == 1
                        ? layout.table(rows).withCaption("issued by " + issuers.getFirst())
                        : layout.text("issued by", Row::authority).table(rows))
                .withExpendable(pending.isEmpty() ? List.of("installed", "profile") : List.of("profile"));
    }

    @Override
    public Stream<View> shorter() {
        return Stream.of(FoldedView.of(forPerson(table()).without("hosts (sans)"), "the hosts of each certificate"));
    }
}
