package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.feature.admin.pki.PkiValues.ForRole;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.application.Application;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules of {@code --gateway}. etcd's JSON gateway cannot pass a client's common name on as its user name, so with
 * authentication enabled it refuses every certificate that has one.
 */
final class GatewayCertificate {

    private GatewayCertificate() {}

    /** {@code request} with its name as the organisational unit, in place of a common name. */
    static CertificateRequest of(CertificateRequest request) {
        if (request.profile() != CertificateProfile.CLIENT) {
            throw refused("--gateway is only for client certificates", "omit --profile");
        }
        List<Subject.Attribute> attributes = new ArrayList<>(request.subject().attributes());
        if (attributes.removeIf(attribute -> attribute.type().equals("CN")) || attributes.isEmpty()) {
            attributes.add(new Subject.Attribute("OU", request.name()));
        }
        return request.withSubject(new Subject(attributes));
    }

    /** @throws OperatorException if the rest of the command, or the cluster file, contradicts {@code --gateway} */
    static void requireValid(Values values, Optional<String> name, Optional<ClusterSpec> cluster) {
        if (!values.get(IssueFlags.GATEWAY)) {
            return;
        }
        if (name.isEmpty()
                || Stream.of(IssueFlags.MODE, IssueFlags.MEMBERS, IssueFlags.CLIENTS)
                        .anyMatch(values::given)) {
            throw refused(
                    "--gateway is for one certificate, which you specify by its name",
                    "run 'pki issue NAME --gateway', without --mode, --member and --client");
        }
        if (ForRole.choose(values.get(IssueFlags.SUBJECT), CertificateProfile.CLIENT)
                .flatMap(Subject::commonName)
                .isPresent()) {
            throw refused("a certificate for the gateway must not have a common name", "remove CN from --subject");
        }
        if (cluster.stream()
                .flatMap(spec -> new ClusterCertificates(spec).plan().requests().stream())
                .anyMatch(request -> request.name().equals(name.get()))) {
            throw refused(
                    "the cluster file defines the certificate %s, so 'cluster up' would replace it"
                            .formatted(name.get()),
                    "choose another name, such as %s-gateway".formatted(name.get()));
        }
    }

    /** What to do next, if the command has asked for one client certificate. */
    static Optional<String> advice(Values values, List<CertificateRequest> requests) {
        if (requests.size() != 1 || requests.getFirst().profile() != CertificateProfile.CLIENT) {
            return Optional.empty();
        }
        CertificateRequest request = requests.getFirst();
        if (values.get(IssueFlags.GATEWAY)) {
            return Optional.of("next: run 'pki export %s --format files --to DIRECTORY'".formatted(request.name()));
        }
        return request.subject()
                .commonName()
                .filter(GatewayCertificate::suggestsGateway)
                .map(
                        _ ->
                                "if the certificate is for Patroni, APISIX or another client of the JSON gateway, issue it with"
                                        + " --gateway: with authentication enabled, the gateway refuses a certificate that has a common name");
    }

    private static boolean suggestsGateway(String name) {
        return Stream.of(Application.values())
                .filter(application -> application.has(Application.Trait.USES_GATEWAY))
                .anyMatch(application -> name.toLowerCase(Locale.ROOT).contains(application.id()));
    }

    private static OperatorException refused(String what, String hint) {
        return OperatorException.of(ExitCode.BAD_ARGUMENTS, what, hint);
    }
}
