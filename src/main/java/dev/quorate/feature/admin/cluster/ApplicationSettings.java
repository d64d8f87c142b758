package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.GoText;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.ConnectionSettings;
import dev.quorate.model.pki.ClientBundle;
import dev.quorate.model.pki.ClientFiles;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The part of an application's configuration that connects it to a cluster. It has the paths of keys, but no key and no password.
 *
 * @param certificate the name of the application's certificate in {@code store}, which may not have been issued yet
 */
record ApplicationSettings(Application application, ClusterSpec spec, PkiStore store, String certificate) {

    /** The section {@code etcd3} of {@code patroni.yml}. */
    String asPatroniSection() {
        String hosts = endpoints().stream()
                .map(endpoint -> "    - " + GoText.quote(endpoint.authority()) + "\n")
                .collect(Collectors.joining());
        return heading() + "etcd3:\n  " + names().endpoints() + ":\n" + hosts + lines(": ");
    }

    /** The block {@code storage} of Vault's configuration. */
    String asVaultBlock() {
        if (mode() == TlsMode.AUTO) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the members of %s have self-signed certificates, which Vault cannot verify".formatted(spec.name()),
                    "give the members certificates from a CA: set configuration.tls.clients to mutual");
        }
        String address = endpoints().stream().map(Endpoint::text).collect(Collectors.joining(","));
        return heading() + "storage \"etcd\" {\n  ha_enabled = \"true\"\n  " + names().endpoints() + " = "
                + GoText.quote(address) + "\n" + lines(" = ") + "}\n";
    }

    /** What the operator must still do before the settings work. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!mode().needsCertificate()) {
            return notes;
        }
        Optional<IssuedCertificate> issued = store.find(certificate);
        boolean gateway = application.has(Application.Trait.USES_GATEWAY);
        String issue = "pki issue " + certificate + (gateway ? " --gateway" : " --profile client");
        String export = "pki export %s --format files --to DIRECTORY".formatted(certificate);
        if (exported().isEmpty() && mode() != TlsMode.MUTUAL) {
            notes.add("copy the certificate of the cluster's CA to " + files().authority()
                    + " on the application's hosts");
        } else if (issued.isEmpty()) {
            notes.add(
                    "the certificate %s does not exist, so the paths are examples; run '%s' and '%s', or select another certificate with --certificate"
                            .formatted(certificate, issue, export));
        } else if (exported().isEmpty()) {
            notes.add("the certificate %s has not been exported as separate files, so the paths are examples; run '%s'"
                    .formatted(certificate, export));
        }
        if (gateway
                && mode() == TlsMode.MUTUAL
                && issued.flatMap(own -> own.certificate().subject().commonName())
                        .isPresent()) {
            notes.add(
                    "warning: with authentication enabled, %s cannot use the certificate %s, because it has a common name; run '%s' and '%s'"
                            .formatted(application.title(), certificate, issue, export));
        }
        return notes;
    }

    private String heading() {
        return "# Connects %s to the etcd cluster %s. Keep any other settings that you have in this section.\n"
                .formatted(application.title(), spec.name());
    }

    private String lines(String separator) {
        StringBuilder text = new StringBuilder();
        security().forEach((name, value) -> text.append("  " + name + separator + GoText.quote(value) + "\n"));
        return text + "  # If authentication is enabled, add the login of the application's etcd user:\n"
                + "  # " + names().user() + separator + GoText.quote(application.id()) + "\n"
                + "  # " + names().password() + separator + "\"...\"\n";
    }

    private Map<String, String> security() {
        Map<String, String> values = new LinkedHashMap<>();
        if (!names().scheme().isEmpty()) {
            values.put(names().scheme(), mode().scheme());
        }
        ClientFiles files = files();
        if (mode().needsCertificate()) {
            values.put(names().authority(), files.authority().toString());
        }
        if (mode() == TlsMode.MUTUAL) {
            values.put(names().certificate(), files.certificate().toString());
            values.put(names().key(), files.key().toString());
        }
        return values;
    }

    private ClientFiles files() {
        return ClientFiles.in(exported().orElse(Path.of("/etc", application.id(), "etcd")), certificate);
    }

    /** The directory of the last export of the certificate. */
    private Optional<Path> exported() {
        return ClientBundle.of(store).stream()
                .filter(bundle -> bundle.format() == ClientBundle.Format.FILES
                        && bundle.certificate().equals(certificate))
                .map(ClientBundle::target)
                .reduce((_, last) -> last);
    }

    private List<Endpoint> endpoints() {
        return spec.members().stream()
                .map(new MemberUrls(spec)::advertiseClients)
                .map(Endpoint::new)
                .toList();
    }

    private ConnectionSettings names() {
        return application.settings();
    }

    private TlsMode mode() {
        return spec.tls().clients();
    }
}
