package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.PatroniLockout;
import dev.quorate.model.application.PatroniMember;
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

    /** For the plan of a restore, which can bring authentication back, or bring the data to a newer etcd. */
    public List<String> aboutPatroniVersions(PatroniLockout members, PresentState present) {
        PatroniLockout lockout = members.withAuthentication(Optional.of(cluster.authentication()));
        List<String> lines = new ArrayList<>();
        for (PatroniScope scope : patroni) {
            List<PatroniMember> nodes = scope.members().stream()
                    .map(key -> PatroniMember.of(present.counterpart(key).orElse(key)))
                    .toList();
            lockout.warning("Patroni (%s, as last seen)".formatted(scope.shown()), nodes)
                    .ifPresent(lines::add);
        }
        return lines;
    }

    /** For a recovery that knows nothing of the state before it. */
    public List<String> aboutPatroniAfter(boolean pauses, String flags) {
        var ids = new SystemIdAdvice(patroni, PresentState.UNKNOWN::systemId);
        return new PatroniAdvice(patroni, pauses).after(_ -> Optional.empty(), ids.corrections(flags));
    }

    /**
     * @param pauses whether the recovery has paused Patroni
     * @param before what the cluster had, as far as this command has seen it
     * @param flags with which a command reaches the cluster, each after a space
     */
    public List<String> aboutPatroniAfter(boolean pauses, SavedSettings saved, PresentState before, String flags) {
        var ids = new SystemIdAdvice(patroni, scope -> saved.systemId(scope).or(() -> before.systemId(scope)));
        return new PatroniAdvice(patroni, pauses).after(saved::find, ids.corrections(flags));
    }
}
