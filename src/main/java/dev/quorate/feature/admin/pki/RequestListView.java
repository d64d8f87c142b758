package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;
import java.util.function.Function;

/** The certificates that a command would issue. */
record RequestListView(List<CertificateRequest> requests) implements TableView {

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
