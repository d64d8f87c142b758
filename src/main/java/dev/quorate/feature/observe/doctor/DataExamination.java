package dev.quorate.feature.observe.doctor;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.feature.observe.doctor.reading.DataReadings;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.LeaseCount;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.health.V2Keys;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Collects what the checks need to know about the data of the session's cluster. Changes nothing.
 *
 * @param snapshots finds the newest snapshot of a cluster on this machine
 */
record DataExamination(
        Sessions sessions,
        SizeLog sizes,
        BiFunction<String, Long, Optional<LastSnapshot>> snapshots,
        ContinuousBackups backups,
        Clock clock) {

    private static final int LEASES_CHECKED = 50;

    DataReadings read(EtcdClient client, ClusterState state, MemberHashes hashes) throws InterruptedException {
        Duration deadline = sessions.current().etcd().timeouts().command();

        List<Endpoint> leader = state.leader().filter(MemberState::healthy).flatMap(MemberState::endpoint).stream()
                .toList();
        Optional<LeaseCount> leases =
                EndpointQuery.ask(leader, deadline, endpoint -> LeaseCount.of(client.at(endpoint), LEASES_CHECKED))
                        .stream()
                        .findFirst()
                        .flatMap(Reply::value);
        return new DataReadings(
                hashes,
                leases,
                sizes.of(state.clusterId()),
                sessions.current()
                        .cluster()
                        .flatMap(name -> snapshots.apply(name, state.clusterId()))
                        .map(LastSnapshot::saved),
                backups.progress(state.clusterId(), clock),
                V2Keys.of(client, state, deadline));
    }
}
