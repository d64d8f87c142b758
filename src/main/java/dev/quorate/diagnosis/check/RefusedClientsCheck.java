package dev.quorate.diagnosis.check;

import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.kernel.finding.Findings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds clients that members keep refusing. The members themselves can be healthy while every client is locked out. */
final class RefusedClientsCheck implements DoctorCheck {

    /** gRPC waits up to two minutes between two attempts. */
    private static final Duration ONGOING = Duration.ofMinutes(3);

    private static final int MAX_REPORTED = 5;

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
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
}
