package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.application.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What matters to applications in the data of a recovery, and what the operator is told about it. */
public final class ApplicationData {

    private final List<Application> applications;
    private final List<PatroniScope> patroni;
    private final KubernetesKeys kubernetes;
    private final LeasedKeys leased;
    private final StoredCluster cluster;
    private final long revision;

    /** The applications that were recognized by their keys. */
    record Found(List<Application> applications, List<PatroniScope> patroni, KubernetesKeys kubernetes) {}

    /** @param revision that a member with this data reports */
    ApplicationData(Found found, LeasedKeys leased, StoredCluster cluster, long revision) {
        this.applications = List.copyOf(found.applications());
        this.patroni = List.copyOf(found.patroni());
        this.kubernetes = found.kubernetes();
        this.leased = leased;
        this.cluster = cluster;
        this.revision = revision;
    }

    /** Reads the whole file. */
    public static ApplicationData of(SnapshotFile file) {
        return SnapshotFaults.reading(file.shown(), () -> {
            try (BoltDatabase database = file.open()) {
                return ApplicationKeys.read(database);
            }
        });
    }

    /** Of the database of a member; empty if that is large or damaged. */
    public static Optional<ApplicationData> of(Node member) throws InterruptedException {
        return HostDatabase.read(member, ApplicationKeys::read);
    }

    public List<Application> applications() {
        return applications;
    }

    public KubernetesKeys kubernetes() {
        return kubernetes;
    }

    public StoredCluster cluster() {
        return cluster;
    }

    List<PatroniScope> patroni() {
        return patroni;
    }

    LeasedKeys leased() {
        return leased;
    }

    /** One transaction that pauses all Patroni clusters; empty if there is nothing to change. */
    List<WatchEvent> pause() {
        return patroni.stream()
                .flatMap(scope -> scope.pause(revision + 1).stream())
                .toList();
    }

    /** For the plan: the applications, and the keys that come back. */
    List<String> describe(PresentState present) {
        List<String> lines = new ArrayList<>();
        if (!applications.isEmpty()) {
            lines.add("This data has keys of %s."
                    .formatted(String.join(
                            ", ", applications.stream().map(Application::title).toList())));
        }
        lines.addAll(leased.lines(present.keys()));
        return lines;
    }

    /** @param pauses whether the recovery pauses Patroni */
    public List<String> aboutPatroniBefore(boolean pauses) {
        return new PatroniAdvice(patroni, pauses).before();
    }

    /** @param pauses whether the recovery has paused Patroni */
    public List<String> aboutPatroniAfter(boolean pauses) {
        return new PatroniAdvice(patroni, pauses).after(_ -> Optional.empty());
    }

    /** For a recovery that may have saved the settings that Patroni had before it. */
    public List<String> aboutPatroniAfter(boolean pauses, SavedSettings saved) {
        return new PatroniAdvice(patroni, pauses).after(saved::find);
    }
}
