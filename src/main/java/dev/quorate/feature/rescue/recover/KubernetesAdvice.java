package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.hosts.ClusterHosts;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.kubernetes.NodeCertificates;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.feature.rescue.recover.plan.RecoveryPhase;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds to an assessment what keeps Kubernetes down although etcd may be healthy: an API server that a recovery has stopped, and
 * certificates of kubeadm that only clients use.
 */
record KubernetesAdvice(ClusterHosts hosts, Clock clock, Clock working) {
    private static final Duration LONGEST = Duration.ofSeconds(20);
    private static final String CERTIFICATES = "recover certificates";

    /** What one host says; each list has sentences for the operator. */
    record Found(List<String> stopped, List<String> expired) {}

    Assessment addTo(Assessment found, KnownCluster cluster) throws InterruptedException {
        if (!cluster.spec().service().onHosts()) {
            return found;
        }
        List<String> answering = found.evidence().members().stream()
                .filter(member -> member.host().isPresent())
                .map(MemberEvidence::name)
                .toList();
        try (ClusterHosts.Hosts open = hosts.open(cluster.spec());
                var asked = HostAnswers.ask(
                        cluster.layouts(member -> new ReadOnlyHost(open.of(member))).stream()
                                .filter(layout ->
                                        answering.contains(layout.member().name()))
                                .toList(),
                        working,
                        this::ask)) {
            List<Found> all = asked.within(LONGEST).values().stream()
                    .flatMap(answer -> answer.value().stream())
                    .toList();
            return with(
                    found,
                    new Found(
                            all.stream()
                                    .flatMap(each -> each.stopped.stream())
                                    .sorted()
                                    .toList(),
                            all.stream()
                                    .flatMap(each -> each.expired.stream())
                                    .sorted()
                                    .toList()));
        }
    }

    private Found ask(NodeLayout layout) throws InterruptedException {
        String name = layout.member().name();
        List<String> stopped = ApiServers.isStoppedOn(layout)
                ? List.of(name + ": a recovery has stopped its API server, and moved its manifest to "
                        + ApiServers.STOPPED)
                : List.of();
        return new Found(stopped, layout.node().isPod() ? expired(NodeCertificates.of(layout)) : List.of());
    }

    private List<String> expired(NodeCertificates node) {
        return node.expiredAt(clock.instant()).stream()
                .map(kind -> {
                    Instant end = node.get(kind).orElseThrow().validity().notAfter();
                    return new ExpiredCertificate(
                                    node.member(),
                                    kind.certificate(node.folder()).toString(),
                                    end)
                            .text();
                })
                .toList();
    }

    static Assessment with(Assessment found, Found more) {
        Assessment result = found;
        if (!more.expired.isEmpty()) {
            Advice renew = advice(found, CERTIFICATES, "renews them with kubeadm on each node; " + Advice.NOTHING_LOST);
            result = with(result, ClusterCondition.CERTIFICATES_EXPIRED, more.expired, renew);
        }
        return more.stopped.isEmpty() ? result : withStopped(result, more.stopped);
    }

    /** A recovery that is continued starts the API servers itself, and so does a renewal of certificates. */
    private static Assessment withStopped(Assessment found, List<String> reasons) {
        boolean continued = found.evidence()
                        .recovery()
                        .filter(open -> open.holder().isPresent())
                        .isPresent()
                || found.advice().stream()
                        .limit(1)
                        .anyMatch(first -> Stream.of("recover restore", "recover force-new-cluster", CERTIFICATES)
                                .anyMatch(first.command()::contains));
        Advice start = advice(found, "kube restart", "starts the API servers again; " + Advice.NOTHING_LOST);
        if (!continued) {
            return with(found, ClusterCondition.RECOVERING, reasons, start);
        }
        boolean healthy = found.condition() == ClusterCondition.HEALTHY;
        boolean untouched = found.evidence()
                .recovery()
                .filter(open -> open.phase() == RecoveryPhase.PREPARING)
                .isPresent();
        return new Assessment(
                found.evidence(),
                healthy ? ClusterCondition.RECOVERING : found.condition(),
                both(found.reasons(), reasons),
                both(found.advice(), healthy && untouched ? List.of(start) : List.of()));
    }

    /** The advice comes first if etcd is healthy, and else after the steps that repair etcd. */
    private static Assessment with(Assessment found, ClusterCondition condition, List<String> reasons, Advice advice) {
        List<Advice> all = new ArrayList<>(found.advice());
        boolean healthy = found.condition() == ClusterCondition.HEALTHY;
        if (all.stream().anyMatch(each -> each.command().startsWith(advice.command()))) {
            all.replaceAll(each -> each.command().startsWith(advice.command())
                    ? new Advice(each.command(), advice.effect(), each.further())
                    : each);
        } else if (healthy || all.isEmpty()) {
            all.addFirst(advice);
        } else {
            all.add(1 + (int) all.stream().skip(1).takeWhile(Advice::further).count(), advice.afterwards());
        }
        return new Assessment(
                found.evidence(), healthy ? condition : found.condition(), both(found.reasons(), reasons), all);
    }

    private static Advice advice(Assessment found, String command, String effect) {
        Advice advice = new Advice(command + found.evidence().scope(), effect);
        return found.evidence()
                .unknown()
                .map(unknown -> unknown.adoptFor(advice))
                .orElse(advice);
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
