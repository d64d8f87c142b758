package dev.quorate.feature.observe.doctor;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Sleeper;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.feature.observe.doctor.reading.DataReadings;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.feature.observe.doctor.reading.HostReadings;
import dev.quorate.feature.observe.doctor.reading.MemberReadings;
import dev.quorate.session.Connections;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects everything that the checks need from the members of the session's cluster. Changes nothing. */
record Examination(
        Sessions sessions,
        Connections connections,
        DataExamination data,
        HostExamination hosts,
        Clock clock,
        Sleeper sleeper) {

    /** @param period minimum time between the two readings of the metrics, from which rates are computed */
    ExaminedCluster of(Assessment diagnosed, Duration period, boolean withHosts) throws InterruptedException {
        Timeouts timeouts = sessions.current().etcd().timeouts();
        EtcdClient client = connections.client();
        ClusterState state =
                FirstDiagnosis.answered(diagnosed).orElseGet(() -> new ClusterState(0, List.of(), Optional.empty()));
        Answers answers = new Answers(answering(state), timeouts.dial().plus(timeouts.command()));
        long start = System.nanoTime();
        List<Reply<Metrics>> first = answers.ask(endpoint -> Metrics.parse(client.metrics(endpoint)));
        Map<Endpoint, Metrics> before = Answers.values(first);
        MemberDetails details;
        HostReadings ofHosts;
        DataReadings ofData;
        try (var asked = Pending.of(client.isDistant(), () -> details(client, state, answers, first, timeouts))) {
            ofData = data.read(
                    client, state, diagnosed.evidence().client().serving().hashes());
            ofHosts = withHosts ? hosts.read(diagnosed.evidence()) : HostReadings.NONE;
            details = asked.get();
        }
        sleeper.sleep(period.minus(since(start)));
        Map<Endpoint, Metrics> after = answers.of(endpoint -> Metrics.parse(client.metrics(endpoint)));
        Duration length = since(start);
        Function<MemberState, MemberReadings> readings = member -> member.endpoint()
                .map(endpoint -> new MemberReadings(
                        member,
                        period(before.get(endpoint), after.get(endpoint), length),
                        details.certificates().getOrDefault(endpoint, Optional.empty()),
                        Optional.ofNullable(details.lists().get(endpoint)),
                        details.readiness().getOrDefault(endpoint, Readiness.UNKNOWN)))
                .orElseGet(() -> MemberReadings.of(member));
        return new ExaminedCluster(
                state,
                state.members().stream().map(readings).toList(),
                details.authentication(),
                clock.instant(),
                ofData,
                ofHosts);
    }

    private static List<Endpoint> answering(ClusterState state) {
        return state.members().stream()
                .filter(member -> member.status().isPresent())
                .flatMap(member -> member.endpoint().stream())
                .toList();
    }

    /** What the members say about themselves, besides their metrics. */
    private record MemberDetails(
            Map<Endpoint, MemberList> lists,
            Map<Endpoint, Optional<X509Certificate>> certificates,
            Map<Endpoint, Readiness> readiness,
            Optional<Boolean> authentication) {}

    private static MemberDetails details(
            EtcdClient client, ClusterState state, Answers answers, List<Reply<Metrics>> metrics, Timeouts timeouts)
            throws InterruptedException {
        return new MemberDetails(
                answers.of(endpoint -> client.at(endpoint).membership().list(false)),
                answers.of(client::serverCertificate),
                readiness(client, answers, metrics, timeouts.dial()),
                state.quorum() ? authentication(client) : Optional.empty());
    }

    /** @param metrics show which members serve no HTTP pages at their client URL */
    private static Map<Endpoint, Readiness> readiness(
            EtcdClient client, Answers answers, List<Reply<Metrics>> metrics, Duration timeout)
            throws InterruptedException {
        Map<Endpoint, Readiness> readiness = answers.of(endpoint -> client.readiness(endpoint, timeout));
        metrics.stream()
                .filter(reply -> reply.failedWith(Refusal.ONLY_GRPC))
                .forEach(reply -> readiness.put(reply.endpoint(), Readiness.ONLY_GRPC));
        return readiness;
    }

    /** The name of the cluster in use or, if it has none, its endpoints. */
    String clusterName() {
        return sessions.current()
                .cluster()
                .orElseGet(() -> sessions.current().etcd().endpoints().stream()
                        .map(Endpoint::authority)
                        .sorted()
                        .collect(Collectors.joining(",")));
    }

    /** Queries the members that respond, all at the same time. */
    private record Answers(List<Endpoint> endpoints, Duration timeout) {
        <T> Map<Endpoint, T> of(Function<Endpoint, T> question) throws InterruptedException {
            return values(ask(question));
        }

        <T> List<Reply<T>> ask(Function<Endpoint, T> question) throws InterruptedException {
            return EndpointQuery.ask(endpoints, timeout, question);
        }

        static <T> Map<Endpoint, T> values(List<Reply<T>> replies) {
            Map<Endpoint, T> answers = new HashMap<>();
            for (Reply<T> reply : replies) {
                reply.value().ifPresent(answer -> answers.put(reply.endpoint(), answer));
            }
            return answers;
        }
    }

    /** Whether authentication is enabled; empty before etcd 3.5, without a quorum, or without permission to ask. */
    private static Optional<Boolean> authentication(EtcdClient client) {
        try {
            return Optional.of(client.access().status().enabled());
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }

    private static Optional<MetricsPeriod> period(@Nullable Metrics before, @Nullable Metrics after, Duration length) {
        return before == null || after == null
                ? Optional.empty()
                : Optional.of(new MetricsPeriod(before, after, length));
    }

    private static Duration since(long start) {
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
