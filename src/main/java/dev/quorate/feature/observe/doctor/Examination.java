package dev.quorate.feature.observe.doctor;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.diagnosis.collect.SettingsProbe;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.feature.observe.doctor.reading.ClientReadings;
import dev.quorate.feature.observe.doctor.reading.DataReadings;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.feature.observe.doctor.reading.HostReadings;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.health.ClusterState;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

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
        EtcdClient client = connections.client();
        ClusterState state =
                FirstDiagnosis.answered(diagnosed).orElseGet(() -> new ClusterState(0, List.of(), Optional.empty()));
        try (var ofHosts = Pending.of(true, () -> withHosts ? hosts.read(diagnosed.evidence()) : HostReadings.NONE);
                var refusals = Pending.of(
                        true, () -> withHosts ? hosts.refusals() : List.<HostReply<List<RefusedClient>>>of());
                var members =
                        new MemberExamination(client, sessions.current().etcd().timeouts(), state);
                var authentication = Pending.of(
                        client.isDistant(),
                        () -> state.quorum() ? authentication(client) : Optional.<Boolean>empty())) {
            DataReadings ofData = data.read(
                    client, state, diagnosed.evidence().client().serving().hashes());

            SettingComparison settings = withHosts
                    ? diagnosed.evidence().settings()
                    : SettingsProbe.withoutHosts(
                            state, client, sessions.current().etcd().timeouts().dial());
            ApplicationSurvey applications = state.members().isEmpty()
                    ? ApplicationSurvey.unknown("no member reported its status")
                    : ApplicationSurvey.of(client);
            return new ExaminedCluster(
                    state,
                    members.end(period, sleeper),
                    authentication.get(),
                    clock.instant(),
                    ofData,
                    ofHosts.get(),
                    settings,
                    new ClientReadings(applications, refusals.get(), hosts.clientCertificates()));
        }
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

    /** Whether authentication is enabled; empty before etcd 3.5, without a quorum, or without permission to ask. */
    private static Optional<Boolean> authentication(EtcdClient client) {
        try {
            return Optional.of(client.access().status().enabled());
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }
}
