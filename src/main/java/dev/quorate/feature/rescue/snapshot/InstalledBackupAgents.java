package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.KnownDestinations;
import dev.quorate.change.schedule.BackupAgentLayout;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.kernel.command.Invocation;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Keeps the known destinations of a cluster in line with the backup agents on its hosts. */
record InstalledBackupAgents(ClusterHosts hosts, KnownCluster cluster, ContinuousBackups backups, Clock clock) {

    /** A change that may install or remove backup agents. */
    @FunctionalInterface
    interface Installation {
        void run() throws Exception;
    }

    /** Remembers the destinations of the backup agents that {@code change} installs, and forgets those of the ones that it removes. */
    void around(Invocation invocation, Installation change) throws Exception {
        if (invocation.dryRun()) {
            change.run();
            return;
        }
        Set<String> before = destinations();
        change.run();
        Set<String> after = destinations();
        if (!after.containsAll(before)) {
            known().remove(destination -> before.contains(destination) && !after.contains(destination));
        }
        for (BackupProgress backup : progress(after)) {
            invocation.note(
                    backup.position().isPresent()
                            ? backup.text()
                            : "warning: " + backup.text()
                                    + "; status and recover restore must be able to read the backup from this machine");
        }
    }

    /** How far each backup agent on the hosts is. Another console may have installed it. */
    List<BackupProgress> progress() throws InterruptedException {
        return progress(destinations());
    }

    private List<BackupProgress> progress(Set<String> destinations) throws InterruptedException {
        destinations.forEach(known()::add);
        return backups.progress(List.copyOf(destinations), clock);
    }

    private Set<String> destinations() throws InterruptedException {
        return HostReply.fromAll(hosts, cluster, BackupAgentLayout::destinationOf).stream()
                .flatMap(reply -> reply.value().stream())
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private KnownDestinations known() {
        return KnownDestinations.of(cluster.clusterDirectory());
    }
}
