package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** {@code pki list|expiring} for a StatefulSet: its certificates are in the Secrets that its pods mount. */
record MountedCertificates(SharedServices shared) {

    private static final List<Map.Entry<String, Setting>> FILES = List.of(
            Map.entry("server", Setting.CERT_FILE),
            Map.entry("peer", Setting.PEER_CERT_FILE),
            Map.entry("ca", Setting.TRUSTED_CA_FILE),
            Map.entry("peer-ca", Setting.PEER_TRUSTED_CA_FILE));

    /**
     * Prints the certificates that pass {@code test}, and returns whether there are any.
     *
     * @throws OperatorException afterwards, if a file is in no Secret
     */
    boolean print(Invocation invocation, Predicate<Certificate> test) throws InterruptedException {
        StatefulSetDefinition definition = shared.statefulSets()
                .tunnels()
                .definition(shared.sessions().current().etcd().route().orElseThrow());
        Set<CertificateListView.Row> rows = new LinkedHashSet<>();
        Set<String> unread = new LinkedHashSet<>();
        for (String pod : definition.pods(Math.max(1, definition.replicas()))) {
            FILES.forEach(role -> definition
                    .settings(pod)
                    .path(role.getValue())
                    .ifPresent(file -> definition
                            .file(pod, file)
                            .flatMap(text -> PemFiles.chain(text.getBytes(StandardCharsets.UTF_8)))
                            .ifPresentOrElse(
                                    chain -> chain.certificates().stream()
                                            .filter(test)
                                            .forEach(each -> rows.add(row(role.getKey(), file, each))),
                                    () -> unread.add(file.toString()))));
        }
        definition.secretsNote().ifPresent(invocation::note);
        invocation.print(
                new CertificateListView(List.copyOf(rows), shared.clock().instant()));
        if (!unread.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the list is incomplete: no Secret or ConfigMap has a certificate for " + String.join(", ", unread),
                    "to see the certificates that the members serve, run: pki list --served");
        }
        return !rows.isEmpty();
    }

    private CertificateListView.Row row(String role, Path file, Certificate certificate) {
        return new CertificateListView.Row(
                file.toString(),
                role,
                certificate,
                StoredCertificates.stateAt(certificate, shared.clock().instant()),
                List.of());
    }
}
