package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Issues the requested certificates that do not exist yet. */
record CertificateIssue(PkiStore store, Clock clock) {

    /** The certificates to issue: one by its name, or those of the members and clients in the command or the cluster file. */
    List<CertificateRequest> requests(CertificateRequests wanted, Values values) {
        Optional<String> name = values.get(IssueCommands.NAME);
        boolean plan =
                values.given(IssueFlags.MODE) || values.given(IssueFlags.MEMBERS) || values.given(IssueFlags.CLIENTS);
        boolean ofFile = name.isEmpty() && wanted.isPlannedByFile();
        List<CertificateRequest> requests = plan || ofFile
                ? wanted.plan(name)
                : List.of(wanted.one(name.orElseThrow(CertificateIssue::nothingWanted)));
        requireDistinct(requests);
        return requests;
    }

    private static OperatorException nothingWanted() {
        return OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                "nothing to issue: no name, member or client was specified, and there is no cluster file",
                "run 'pki issue NAME --profile client', or add --member etcd1=10.0.0.1 for each member");
    }

    private static void requireDistinct(List<CertificateRequest> requests) {
        Set<String> files = new HashSet<>();
        for (CertificateRequest request : requests) {
            for (String file :
                    List.of(request.files().certificate(), request.files().key())) {
                if (!files.add(file)) {
                    throw OperatorException.of(
                            ExitCode.INVALID_INPUT,
                            "two certificates would be written to the same file, " + file,
                            "include {name} in --certificate-file and --key-file");
                }
            }
        }
    }

    /**
     * The terms for signing somebody else's request. The names and the subject of the request are used unless the command sets
     * them.
     */
    CertificateRequest terms(CertificateRequests wanted, Values values, Path file) {
        String name = values.get(IssueCommands.NAME)
                .orElseGet(() -> file.getFileName().toString().replaceFirst("\\.[^.]*$", ""));
        CertificateRequest terms = wanted.one(name);
        return values.given(IssueFlags.SUBJECT) || values.get(IssueFlags.GATEWAY)
                ? terms
                : terms.withSubject(Subject.EMPTY);
    }

    /** Refuses a client certificate with the name by which the members of {@code cluster} recognize each other. */
    static void requireNoPeer(CertificateRequest request, Optional<ClusterSpec> cluster) {
        if (request.profile() != CertificateProfile.CLIENT) {
            return;
        }
        for (AllowedPeers rule : cluster.map(AllowedPeers::facingClients).orElse(List.of())) {
            if (rule.restricts() && rule.admits(request)) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the client certificate %s would have %s, so the members would accept it as a peer"
                                .formatted(request.name(), rule.text()),
                        rule.hostNames().isEmpty()
                                ? "specify another common name with --subject"
                                : "omit that name, or specify other names with --san");
            }
        }
    }

    /** Notes to show to the operator before issuing. */
    Set<String> notes(List<CertificateRequest> requests, CertificateAuthority authority) {
        Set<String> notes = new LinkedHashSet<>();
        for (CertificateRequest request : requests) {
            if (request.profile() == CertificateProfile.SERVER
                    && request.usages().authenticatesClients()) {
                notes.add("server certificates also have the usage clientAuth, because etcd's gateway connects to"
                        + " its own client port");
            }
            KeyAdvice.of(request.keyType()).ifPresent(notes::add);
            if (outlives(request, authority)) {
                notes.add("a certificate cannot be valid for longer than its CA, so the certificates expire on "
                        + authority.certificate().validity().notAfter());
            }
        }
        return notes;
    }

    private boolean outlives(CertificateRequest request, CertificateAuthority authority) {
        Instant end = authority.certificate().validity().notAfter();
        return request.validity().compareTo(Duration.between(clock.instant(), end)) > 0;
    }

    /** Issues the missing certificates together and keeps those that fit. Shows a row for each request. */
    View issue(CertificateAuthority authority, List<CertificateRequest> requests) {
        List<CertificateRequest> missing = store.missing(requests);
        if (!missing.isEmpty()) {
            store.issue(authority, missing);
        }
        Map<String, IssuedCertificate> present = store.byName();
        List<CertificateListView.Row> rows = new ArrayList<>();
        for (CertificateRequest request : requests) {
            IssuedCertificate issued = Objects.requireNonNull(present.get(request.name()), request.name());
            rows.add(new CertificateListView.Row(issued, missing.contains(request) ? "issued" : "kept"));
        }
        return new CertificateListView(rows, clock.instant());
    }

    /** Says where the files of {@code requests} are. */
    String location(List<CertificateRequest> requests) {
        String files = requests.size() == 1
                ? requests.getFirst().files().certificate() + " and "
                        + requests.getFirst().files().key()
                : "the certificates and keys";
        return files + " are in " + store.directory();
    }

    View rows(List<IssuedCertificate> certificates, String state) {
        return new CertificateListView(
                certificates.stream()
                        .map(each -> new CertificateListView.Row(each, state))
                        .toList(),
                clock.instant());
    }

    View preview(List<CertificateRequest> requests) {
        return new RequestListView(requests);
    }

    /** The certificates that a command would issue. */
    private record RequestListView(List<CertificateRequest> requests) implements TableView {

        private static final RowLayout<CertificateRequest> COLUMNS = new RowLayout<CertificateRequest>()
                .text("name", CertificateRequest::name)
                .headed("would issue")
                .text("profile", request -> request.profile().word())
                .text("subject", request -> request.subject().toString())
                .texts("sans", " ", request -> names(request, AlternativeName::toString))
                .shownAs(request -> String.join(" ", names(request, AlternativeName::value)))
                .text("key", request -> request.keyType().word())
                .number("days", request -> request.validity().toDays())
                .text("certificateFile", request -> request.files().certificate())
                .notInTable()
                .text("keyFile", request -> request.files().key())
                .notInTable()
                .cell(
                        "files",
                        request -> request.files().certificate() + " "
                                + request.files().key());

        RequestListView {
            requests = List.copyOf(requests);
        }

        private static List<String> names(CertificateRequest request, Function<AlternativeName, String> form) {
            return request.names().stream().map(form).toList();
        }

        @Override
        public Tree tree() {
            return Tree.fields().put("requests", COLUMNS.tree(requests)).build();
        }

        @Override
        public Table table() {
            return COLUMNS.table(requests).withUpperCaseColumns();
        }
    }
}
