package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterState;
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
     * Says so if the cluster had a higher revision than {@code header} has, as before its members lost their data.
     *
     * @param asked see {@link SeenRevision#contradicting}
     */
    private Optional<String> fallenRevision(ResponseHeader header, Instant asked) {
        return highestRevision(header, asked)
                .filter(earlier -> earlier.isLostAt(header.revision()))
                .map(earlier -> ("warning: the revision is %d, but it was %d earlier, so data may have been lost. To"
                                + " investigate, run recover")
                        .formatted(header.revision(), earlier.revision()));
    }

    /** The highest revision on record for the cluster of {@code header}. */
    public Optional<RevisionRecord> highestRevision(ResponseHeader header, Instant asked) {
        return cluster()
                .flatMap(known ->
                        new SeenRevision(known).highest(Optional.of(header), sizes.of(header.clusterId()), asked));
    }

    /** Like {@link #fallenRevision}, but also records the revision if it is the highest so far. */
    public Optional<String> noteRevision(ResponseHeader header, Instant asked) {
        Optional<String> warning = fallenRevision(header, asked);
        if (warning.isEmpty()) {
            cluster().ifPresent(known -> new SeenRevision(known).raiseTo(header));
        }
        return warning;
    }

    /** See {@link LastWrite#update}. */
    public void noteLastWrite(EtcdClient client, ClusterState state) throws InterruptedException {
        Optional<ClusterDirectory> known = cluster();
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

    /** Empty if the line names endpoints, which may be those of another cluster. */
    public Optional<ClusterDirectory> cluster() {
        Session session = sessions.current();
        return session.cluster()
                .filter(_ -> session.layers().line().find(SettingName.ENDPOINTS).isEmpty())
                .map(name -> new ClusterDirectory(stateDirectory.cluster(name)));
    }
}
