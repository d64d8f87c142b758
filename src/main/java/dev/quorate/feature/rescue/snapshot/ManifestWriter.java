package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.cluster.records.RecordWarnings;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.format.store.StoredRevisions;
import dev.quorate.session.Connections;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Sessions;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes the manifest of a snapshot that was just saved. */
public record ManifestWriter(Sessions sessions, Connections connections, Clock clock, RecordWarnings records) {

    /** What the snapshot itself contains about its cluster, and its newest revision. */
    private record Facts(StoredCluster cluster, long revision) {

        static Facts of(SnapshotFile file) {
            return SnapshotFaults.reading(file.path(), () -> {
                try (BoltDatabase database = file.open()) {
                    StoredClusterReader cluster = new StoredClusterReader();
                    StoredRevisions revisions = new StoredRevisions();
                    database.skim("key", BoltDatabase.Visitor.all(cluster, revisions));
                    return new Facts(cluster.cluster(), revisions.current());
                }
            });
        }
    }

    /** @param note receives a message if the manifest cannot be written; the snapshot is complete all the same.
     *     Also if its member has less than the cluster had */
    void write(Path file, Saved saved, Consumer<String> note) throws InterruptedException {
        Instant asked = clock.instant();
        Optional<EndpointStatus> status = status(saved);
        Facts facts = Facts.of(new SnapshotFile(file));
        SnapshotManifest manifest = manifest(facts, saved, status);
        status.map(EndpointStatus::header)
                .flatMap(header -> records.retired(saved.endpoint(), header)
                        .map(why -> "warning: " + why)
                        .or(() -> records.noteRevision(
                                saved.endpoint(), header, facts.cluster().members(), asked)))
                .ifPresent(note);
        manifest.writeBeside(file, note);
    }

    private SnapshotManifest manifest(Facts facts, Saved saved, Optional<EndpointStatus> status) {
        String member = status.map(answer ->
                        name(facts.cluster().members(), answer.header().memberId()))
                .orElse("");
        return new SnapshotManifest(
                clock.instant().truncatedTo(ChronoUnit.SECONDS),
                sessions.current().shownName(),
                status.map(answer -> Long.toHexString(answer.header().clusterId()))
                        .orElse(""),
                saved.endpoint().text(),
                member,
                status.map(EndpointStatus::version).orElse(""),
                facts.cluster().clusterVersion().map(EtcdVersion::toString).orElse(""),
                saved.storageVersion(),
                facts.revision(),
                saved.size(),
                saved.sha256(),
                facts.cluster().authentication(),
                facts.cluster().alarmTexts());
    }

    /** The status of the member that the snapshot is from; empty if it no longer responds. */
    private Optional<EndpointStatus> status(Saved saved) throws InterruptedException {
        EtcdClient client = connections.client();
        return EndpointQuery.ask(
                        List.of(saved.endpoint()),
                        sessions.current().etcd().timeouts().dial(),
                        client.maintenance()::status)
                .getFirst()
                .value();
    }

    private static String name(List<Member> members, long id) {
        return members.stream()
                .filter(member -> member.id() == id)
                .map(Member::name)
                .findFirst()
                .orElse("");
    }
}
