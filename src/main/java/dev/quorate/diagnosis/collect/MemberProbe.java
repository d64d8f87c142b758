package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Sleeper;
import dev.quorate.diagnosis.evidence.CurrentKeys;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.load.Traffic;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the metrics of the members, and what else each says about itself. */
public record MemberProbe(EtcdClient client, EtcdSettings.Timeouts timeouts, ClusterState state, Depth depth) {

    /** The metrics that {@code status} shows. */
    private static final List<String> BRIEF =
            List.of(MemberQuotas.METRIC, MemberReadings.START_TIME, CurrentKeys.KEYS, CurrentKeys.REVISION);

    private static final List<String> ALL = List.of("");

    private static final int MAX_PERIODS = 4;
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** @param traffic by the name of the member; measured only if all serve */
    record Result(List<MemberReadings> readings, Map<String, Traffic> traffic) {}

    /** The pages of metrics by endpoint, at both ends of a period. */
    private record Pages(Map<Endpoint, String> before, Map<Endpoint, String> after, Duration length) {

        Optional<MetricsPeriod> of(Endpoint endpoint, List<String> lines) {
            return Optional.ofNullable(after.get(endpoint))
                    .map(page -> new MetricsPeriod(
                            Metrics.parse(before.getOrDefault(endpoint, page), lines),
                            Metrics.parse(page, lines),
                            length));
        }
    }

    /** One brief reading of the members that answer. On a distant link, the questions are asked at the same time. */
    public List<MemberReadings> readOnce(Duration deadline) throws InterruptedException {
        Duration forReadiness = timeouts.dial().multipliedBy(2).plus(client.distanceAllowance());
        try (var pages = Pending.of(
                        client.isDistant(),
                        () -> EndpointQuery.values(state.answering(), deadline.multipliedBy(2), client::metrics));
                var readiness = Pending.of(
                        client.isDistant(),
                        () -> EndpointQuery.values(
                                serving(), forReadiness, at -> client.readiness(at, timeouts.dial())))) {
            var certificates = EndpointQuery.values(state.answering(), deadline, client::serverCertificate);
            return readings(
                    new Pages(Map.of(), pages.get(), Duration.ZERO),
                    BRIEF,
                    new Details(Map.of(), certificates, readiness.get()));
        }
    }

    /** The repair of a member that is down does not wait for a period of metrics. */
    Result read() throws InterruptedException {
        if (!depth.routine() && !state.allServe()) {
            return new Result(
                    readings(new Pages(Map.of(), Map.of(), Duration.ZERO), ALL, details(List.of())), Map.of());
        }
        List<Reply<String>> first = ask(client::metrics);
        long start = System.nanoTime();
        try (var details = Pending.of(true, () -> details(first))) {
            Pages pages = until(
                    EndpointQuery.values(first),
                    start,
                    state.allServe() ? Collections.max(List.of(PERIOD, depth.period())) : depth.period());
            for (int periods = 1;
                    periods < MAX_PERIODS && traffic(pages).values().stream().anyMatch(Traffic::needsMoreSyncs);
                    periods++) {
                pages = until(pages.before(), start, pages.length().plus(PERIOD));
            }
            return new Result(readings(pages, ALL, details.get()), traffic(pages));
        }
    }

    private Pages until(Map<Endpoint, String> before, long start, Duration end) throws InterruptedException {
        Sleeper.real().sleep(end.minusNanos(System.nanoTime() - start));
        Map<Endpoint, String> after = EndpointQuery.values(ask(client::metrics));
        return new Pages(before, after, Duration.ofNanos(System.nanoTime() - start));
    }

    private Map<String, Traffic> traffic(Pages pages) {
        Map<String, Traffic> traffic = new TreeMap<>();
        for (MemberState member : state.allServe() ? state.members() : List.<MemberState>of()) {
            traffic.put(
                    member.name(),
                    new Traffic(pages.of(member.endpoint().orElseThrow(), Traffic.SIGNS)
                            .orElse(new MetricsPeriod(Metrics.NONE, Metrics.NONE, pages.length()))));
        }
        return traffic;
    }

    private record Details(
            Map<Endpoint, MemberList> lists,
            Map<Endpoint, Optional<X509Certificate>> certificates,
            Map<Endpoint, Readiness> readiness) {}

    /** @param metrics show which members serve no HTTP pages at their client URL; none if only the certificates are wanted */
    private Details details(List<Reply<String>> metrics) throws InterruptedException {
        Map<Endpoint, Optional<X509Certificate>> certificates = EndpointQuery.values(ask(client::serverCertificate));
        if (metrics.isEmpty()) {
            return new Details(Map.of(), certificates, Map.of());
        }
        Map<Endpoint, Readiness> readiness =
                EndpointQuery.values(ask(endpoint -> client.readiness(endpoint, timeouts.dial())));
        metrics.stream()
                .filter(reply -> reply.failedWith(Refusal.ONLY_GRPC))
                .forEach(reply -> readiness.put(reply.endpoint(), Readiness.ONLY_GRPC));
        return new Details(
                EndpointQuery.values(
                        ask(endpoint -> client.at(endpoint).membership().list(false))),
                certificates,
                readiness);
    }

    private List<MemberReadings> readings(Pages pages, List<String> lines, Details details) {
        return state.members().stream()
                .map(member -> member.endpoint()
                        .map(endpoint -> new MemberReadings(
                                member,
                                pages.of(endpoint, lines),
                                details.certificates()
                                        .getOrDefault(endpoint, Optional.empty())
                                        .map(found -> KnownCertificate.of(member.name(), Optional.empty(), found)),
                                Optional.ofNullable(details.lists().get(endpoint)),
                                details.readiness().getOrDefault(endpoint, Readiness.UNKNOWN)))
                        .orElseGet(() -> MemberReadings.of(member)))
                .toList();
    }

    /** A repair depends on the log of a member without a leader, so it gets no connection that it could log. */
    private <T> List<Reply<T>> ask(Function<Endpoint, T> question) throws InterruptedException {
        return EndpointQuery.ask(
                depth.routine() ? state.answering() : serving(), timeouts.dial().plus(timeouts.command()), question);
    }

    private List<Endpoint> serving() {
        return state.members().stream()
                .filter(MemberState::healthy)
                .flatMap(member -> member.endpoint().stream())
                .toList();
    }
}
