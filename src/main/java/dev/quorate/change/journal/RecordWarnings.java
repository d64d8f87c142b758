package dev.quorate.change.journal;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.Failure;
import dev.quorate.change.home.ClusterHome;
import dev.quorate.session.QuorateHome;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.SizeLog;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/** What the records of this machine say against the cluster in use, although it may look healthy. */
public record RecordWarnings(QuorateHome home, Sessions sessions, SizeLog sizes, Clock clock) {

    /** Says so if a recovery was begun on this machine and is not complete. */
    public Optional<String> unfinishedRecovery() {
        return cluster()
                .filter(ClusterHome::hasInterruptedRecovery)
                .map(_ -> "warning: a recovery of this cluster is not complete: run recover");
    }

    /** Says so if the cluster had far more than {@code revision}, as before its members lost their data and started empty. */
    public Optional<String> fallenRevision(long clusterId, long revision) {
        return cluster()
                .flatMap(RevisionRecord::of)
                .map(record -> record.highest(sizes.of(clusterId), clock.instant()))
                .filter(earlier -> RevisionRecord.isFarLess(revision, earlier.revision()))
                .map(earlier -> "warning: the revision is %d, but was %d before, so data may be lost: run recover"
                        .formatted(revision, earlier.revision()));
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
        return new RecordedRetirements(home).refusal(endpoint, header).map(Failure::what);
    }

    /**
     * Like {@link #fallenRevision}, but also if the revision went back only a little. Otherwise that revision is recorded.
     *
     * @param asked before the member was asked; another console may have recorded a higher revision since
     */
    public Optional<String> lostWrites(ResponseHeader header, Instant asked) {
        return fallenRevision(header.clusterId(), header.revision())
                .or(() -> cluster().flatMap(cluster -> new SeenRevision(home, cluster).compare(header, asked)));
    }

    /** Empty if the line names endpoints, which may be those of another cluster. */
    private Optional<ClusterHome> cluster() {
        Session session = sessions.current();
        return session.cluster()
                .filter(_ -> session.layers().line().find(SettingName.ENDPOINTS).isEmpty())
                .map(name -> new ClusterHome(home.cluster(name)));
    }
}
