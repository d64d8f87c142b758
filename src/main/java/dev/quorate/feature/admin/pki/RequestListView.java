package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;
import java.util.stream.Collectors;

/** The certificates that a command would issue. */
record RequestListView(List<CertificateRequest> requests) implements TableView {

    private static final List<String> COLUMNS =
            List.of("WOULD ISSUE", "PROFILE", "SUBJECT", "SANS", "KEY", "DAYS", "FILES");

    RequestListView {
        requests = List.copyOf(requests);
    }

    private static List<String> cells(CertificateRequest request) {
        return List.of(
                request.name(),
                request.profile().word(),
                request.subject().toString(),
                request.names().stream().map(AlternativeName::value).collect(Collectors.joining(" ")),
                request.keyType().word(),
                Long.toString(request.validity().toDays()),
                request.files().certificate() + " " + request.files().key());
    }

    @Override
    public Tree tree() {
        return Tree.fields()
                .put(
                        "requests",
                        Tree.array(requests.stream().map(RequestListView::tree).toList()))
                .build();
    }

    private static Tree tree(CertificateRequest request) {
        return Tree.fields()
                .put("name", request.name())
                .put("profile", request.profile().word())
                .put("subject", request.subject().toString())
                .put(
                        "sans",
                        Tree.array(request.names().stream()
                                .map(name -> Tree.of(name.toString()))
                                .toList()))
                .put("key", request.keyType().word())
                .put("days", request.validity().toDays())
                .put("certificateFile", request.files().certificate())
                .put("keyFile", request.files().key())
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                COLUMNS, requests.stream().map(RequestListView::cells).toList());
    }
}
