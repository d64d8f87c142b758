package dev.quorate.diagnosis.check;

import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.clients.SeenApplication;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks of what clients depend on: certificates, TLS, and whether they are let in. */
public final class ClientChecks {

    private static final long SOON = 30;
    private static final long VERY_SOON = 7;

    /** gRPC waits up to two minutes between two attempts. */
    private static final Duration ONGOING = Duration.ofMinutes(3);

    private static final int MAX_REPORTED = 5;

    private ClientChecks() {}

    /** Finds certificates that expire soon: those that members serve, the others on their hosts, and those issued to clients. */
    public static void certificateExpiry(ExaminedCluster cluster, Findings findings) {
        for (KnownCertificate certificate : cluster.certificates()) {
            report(
                    certificate.member(),
                    certificate.file().map(Path::toString).orElse("the server certificate"),
                    Duration.between(cluster.time(), certificate.expires()),
                    findings);
        }
        cluster.evidence()
                .readings()
                .clientCertificates()
                .forEach(client -> report(client, Duration.between(cluster.time(), client.expires()), findings));
    }

    /** Never a blocker, because nothing shows whether the certificate is in use. */
    private static void report(ClientCertificate certificate, Duration left, Findings findings) {
        if (left.toDays() < SOON) {
            String name = Quoting.of(certificate.name());
            findings.warning(
                    "the client certificate " + name + expires(left),
                    "run 'pki renew %s' and give the new certificate to the client; if it is not used, run 'pki revoke %1$s'"
                            .formatted(name));
        }
    }

    private static void report(String member, String certificate, Duration left, Findings findings) {
        String remedy = left.isNegative()
                ? "run recover certificates"
                : "run 'pki renew --all' (for a CA, 'pki rotate-ca'), then 'cluster up'";
        if (left.toDays() < VERY_SOON) {
            findings.blocker(member, certificate + expires(left), remedy);
        } else if (left.toDays() < SOON) {
            findings.warning(member, certificate + expires(left), remedy);
        }
    }

    private static String expires(Duration left) {
        if (left.isNegative()) {
            return " has expired";
        }
        long days = left.toDays();
        if (days == 0) {
            return " expires in less than a day";
        }
        return days == 1 ? " expires in 1 day" : " expires in " + days + " days";
    }

    /** Finds clients that members keep refusing. The members themselves can be healthy while every client is locked out. */
    public static void refusedClients(ExaminedCluster cluster, Findings findings) {
        Map<List<Object>, List<RefusedClient>> clients = cluster.hosts().refusals().stream()
                .flatMap(reply -> reply.value().stream().flatMap(List::stream))
                .filter(refused -> refused.last()
                        .filter(cluster.time().minus(ONGOING)::isAfter)
                        .isEmpty())
                .collect(Collectors.groupingBy(
                        refused -> List.of(refused.source(), refused.reason()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        clients.values().stream()
                .filter(refusals -> refusals.stream().anyMatch(RefusedClient::isPersistent))
                .limit(MAX_REPORTED)
                .forEach(refusals -> report(refusals, findings));
    }

    private static void report(List<RefusedClient> refusals, Findings findings) {
        RefusedClient first = refusals.getFirst();
        String message = "the %s %s was refused %d times by %s%s: %s"
                .formatted(
                        first.anyPort() ? "client or member" : "client",
                        first.client(),
                        refusals.stream().mapToInt(RefusedClient::times).sum(),
                        refusals.stream().map(RefusedClient::member).collect(Collectors.joining(", ")),
                        first.last().isPresent() ? "" : " (the log does not say when)",
                        first.reason().text());
        findings.warning(message, first.reason().remedy());
    }

    /** Finds a Patroni that is paused, as it is after a recovery until the operator resumes it. */
    public static void pausedPatroni(ExaminedCluster cluster, Findings findings) {
        cluster.store().applications().applications().stream()
                .filter(SeenApplication::paused)
                .forEach(
                        patroni -> findings.warning(
                                patroni.described() + " is paused, so it does not fail over",
                                "check with 'patronictl list' that the right node runs as the primary, and with"
                                        + " 'patronictl show-config' that standby_cluster and slots are right; then run 'patronictl resume --wait'"));
    }

    /** Finds client ports that serve other machines without TLS. */
    public static void clientTls(ExaminedCluster cluster, Findings findings) {
        boolean reachable = cluster.state().members().stream()
                .flatMap(member -> member.member().clientUrls().stream())
                .anyMatch(ClientChecks::isOpen);
        if (reachable && cluster.store().authentication().filter(on -> !on).isPresent()) {
            findings.warning(
                    "anyone who can reach the client port can read and change all data",
                    "enable TLS with client certificates, or run auth enable");
        } else if (reachable) {
            findings.warning("passwords and data are sent over the network unencrypted", "enable TLS for clients");
        }
    }

    static boolean isOpen(String url) {
        return url.startsWith("http://") && !url.matches("http://(localhost|127\\.|\\[::1]).*");
    }

    /** Finds peer ports that serve other machines without TLS. */
    public static void peerTls(ExaminedCluster cluster, Findings findings) {
        if (cluster.state().members().stream()
                .flatMap(member -> member.member().peerUrls().stream())
                .anyMatch(ClientChecks::isOpen)) {
            findings.warning(
                    "the members communicate without TLS, so anyone who can reach the peer port can"
                            + " impersonate a member",
                    "enable peer TLS, or restrict the peer port to the members with a firewall");
        }
    }

    /** Finds JSON gateways that are off or fail. */
    public static void gateways(ExaminedCluster cluster, Findings findings) {
        cluster.evidence()
                .client()
                .load()
                .unusableGateways()
                .forEach(
                        path -> findings.note(
                                path.member(),
                                path.problem(),
                                path.switchedOff()
                                        ? "if a client uses HTTP, set enable-grpc-gateway to true; to do that, run 'cluster up --option enable-grpc-gateway=true'"
                                        : "if a client uses HTTP, advertise the client port and set enable-grpc-gateway to true; with client-cert-auth, etcd must also accept its own server certificate from a client (usage clientAuth, trusted CA, client-cert-allowed-hostname)"));
    }
}
