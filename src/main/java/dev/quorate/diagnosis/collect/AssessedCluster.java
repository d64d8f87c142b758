package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.OwnEndpoints;
import dev.quorate.cluster.records.SeenRevision;
import dev.quorate.diagnosis.evidence.EvidenceSubject;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.session.health.ClusterState;
import java.util.Optional;

/**
 * The cluster to assess.
 *
 * @param name of the cluster, or its first endpoint
 * @param scope see {@link EvidenceSubject#scope}
 * @param known its cluster file, or what was found on its hosts; empty if only endpoints are known
 * @param client empty if this machine has nothing to connect with
 * @param obstacle why there is no client, or why the one that the operator asked for does not work
 * @param settings of the client, else those of the session
 * @param unknown empty if it has a cluster file
 * @param context the state directory of its saved context, if it has no cluster file
 */
public record AssessedCluster(
        String name,
        String scope,
        Optional<KnownCluster> known,
        Optional<EtcdClient> client,
        Optional<Failure> obstacle,
        EtcdSettings settings,
        Optional<UnknownCluster> unknown,
        Optional<ClusterDirectory> context) {

    /** Its state directory; empty if it has no cluster file. */
    Optional<ClusterDirectory> clusterDirectory() {
        return unknown.isPresent() ? Optional.empty() : known.map(KnownCluster::clusterDirectory);
    }

    /** Where its revision is recorded. */
    Optional<ClusterDirectory> revisionDirectory() {
        return clusterDirectory().or(() -> context);
    }

    /** The same, unless {@code state} is that of another cluster. */
    Optional<ClusterDirectory> revisionDirectory(ClusterState state) {
        return revisionDirectory()
                .filter(directory ->
                        new OwnEndpoints(directory, () -> known.map(KnownCluster::spec), _ -> true).include(state));
    }

    EvidenceSubject subject() {
        EvidenceSubject.Known extent = known.map(this::extent).orElse(EvidenceSubject.Known.ENDPOINTS);
        return new EvidenceSubject(name, scope, extent, unknown);
    }

    private EvidenceSubject.Known extent(KnownCluster cluster) {
        if (unknown.isEmpty() && cluster.isNew()) {
            return EvidenceSubject.Known.CLUSTER_FILE;
        }
        boolean neverSeen = unknown.isEmpty()
                && cluster.clusterDirectory().isAdopted()
                && !new SeenRevision(cluster.clusterDirectory()).exists();
        return neverSeen ? EvidenceSubject.Known.NEVER_SEEN : EvidenceSubject.Known.HOSTS;
    }

    public AssessedCluster through(EtcdClient connected, EtcdSettings itsSettings) {
        return new AssessedCluster(
                name, scope, known, Optional.of(connected), Optional.empty(), itsSettings, unknown, context);
    }

    /** Lets its advice use the endpoints of its client. */
    public AssessedCluster advisedAtEndpoints() {
        return new AssessedCluster(
                name,
                scope,
                known,
                client,
                obstacle,
                settings,
                unknown.map(found -> found.reachedWith(settings)),
                context);
    }

    /** With the reason why it has no client. */
    public AssessedCluster failing(Failure why) {
        return new AssessedCluster(name, scope, known, Optional.empty(), Optional.of(why), settings, unknown, context);
    }

    /** With the reason why the operator's own settings do not work. Its client, if it has one, uses others. */
    public AssessedCluster despite(Failure why) {
        return new AssessedCluster(name, scope, known, client, Optional.of(why), settings, unknown, context);
    }

    /** With the same connection, but as {@code other} describes it. */
    AssessedCluster as(KnownCluster other, Optional<UnknownCluster> unsaved) {
        return new AssessedCluster(name, scope, Optional.of(other), client, obstacle, settings, unsaved, context);
    }
}
