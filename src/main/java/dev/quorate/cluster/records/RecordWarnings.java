package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.SizeLog;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the records of this machine say against the cluster in use, although it may look healthy. */
public record RecordWarnings(StateDirectory stateDirectory, Sessions sessions, SizeLog sizes, Clock clock) {

    /** The operations that were begun on this machine and are not complete. */
    public List<UnfinishedOperation> unfinished() {
        return cluster().map(UnfinishedOperations::of).orElse(List.of());
    }

    /**
     * The highest revision on record for the cluster of {@code state}.
     *
     * @param asked see {@link SeenRevision#contradicting}
     */
    public Optional<RevisionRecord> highestRevision(ClusterState state, Instant asked) {
        return state.leader()
                .flatMap(MemberState::status)
                .flatMap(leader -> cluster(state).flatMap(known -> highest(known, leader.header(), asked)));
    }

    private Optional<RevisionRecord> highest(ClusterDirectory known, ResponseHeader header, Instant asked) {
        return new SeenRevision(known).highest(Optional.of(header), sizes.of(header.clusterId()), asked);
    }

    /**
     * Says so if the cluster had a higher revision than {@code header} has, as before its members lost their data. Otherwise, it records
     * that revision.
     *
     * @param listed the member list of {@code endpoint}, which has sent {@code header}
     */
    public Optional<String> noteRevision(Endpoint endpoint, ResponseHeader header, List<Member> listed, Instant asked) {
        Optional<ClusterDirectory> known = endpoints()
                .filter(own -> own.include(endpoint, header.clusterId(), listed))
                .map(OwnEndpoints::directory);
        Optional<String> warning = known.flatMap(directory -> highest(directory, header, asked))
                .filter(earlier -> earlier.isLostAt(header.revision()))
                .map(earlier ->
                        "warning: the revision is %d, but it was %d earlier, so data may have been lost. To investigate, run recover"
                                .formatted(header.revision(), earlier.revision()));
        if (warning.isEmpty()) {
            known.ifPresent(directory -> new SeenRevision(directory).raiseTo(header));
        }
        return warning;
    }

    /** See {@link LastWrite#update}. */
    public void noteLastWrite(EtcdClient client, ClusterState state) throws InterruptedException {
        Optional<ClusterDirectory> known = cluster(state);
        if (known.isPresent()) {
            new LastWrite(known.get()).update(client, state);
        }
    }

    /** Says so if members of {@code state} were left behind by a recovery. */
    public Optional<String> retired(ClusterState state) {
        return state.members().stream()
                .flatMap(member -> member
                        .endpoint()
                        .flatMap(endpoint -> member.status().flatMap(status -> retired(endpoint, status.header())))
                        .stream())
                .findFirst();
    }

    /** Says so if the member that has sent {@code header} from {@code endpoint} was left behind by a recovery. */
    public Optional<String> retired(Endpoint endpoint, ResponseHeader header) {
        return new RecordedRetirements(stateDirectory).refusal(endpoint, header).map(Failure::what);
    }

    /** Says so if {@code state} is not that of the cluster in use. */
    public Optional<String> otherCluster(ClusterState state) {
        return endpoints().flatMap(own -> own.refusal(state)).map(failure -> "warning: " + failure.what());
    }

    /** The directory of the cluster in use, before any answer is known. Without a cluster file, only its saved endpoints count. */
    public Optional<ClusterDirectory> cluster() {
        return endpoints()
                .filter(own -> sessions.current().etcd().endpoints().stream().allMatch(own.saved())
                        || own.file().get().isPresent())
                .map(OwnEndpoints::directory);
    }

    /** The directory of the cluster in use, if {@code state} came from its members. */
    public Optional<ClusterDirectory> cluster(ClusterState state) {
        return endpoints().filter(own -> own.include(state)).map(OwnEndpoints::directory);
    }

    private Optional<OwnEndpoints> endpoints() {
        return OwnEndpoints.inUse(stateDirectory, sessions);
    }
}
