package dev.quorate.feature.observe.status;

import dev.quorate.backup.schedule.SeenSchedule;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.View;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The state of a cluster at a glance.
 *
 * @param lastSaved when the newest snapshot of a cluster on this machine was saved
 */
public record StatusFeature(SharedServices shared, BiFunction<String, Long, Optional<Instant>> lastSaved)
        implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new StatusCommands(status(), new SavedClusters(shared, this::backups)));
    }

    /** Prints the status of the cluster that later lines will use. A repair ends with its own verdict instead. */
    public void print(Invocation invocation) throws Exception {
        if (!invocation.inner() || !invocation.brief()) {
            status().probeFromNowOn().print(invocation, List.of());
        }
    }

    private ClusterStatus status() {
        return new ClusterStatus(shared, () -> shared.connections().client(), this::backups);
    }

    private KnownBackups backups(String cluster, long id) {
        return new KnownBackups(
                lastSaved.apply(cluster, id),
                SeenSchedule.of(new ClusterDirectory(shared.stateDirectory().cluster(cluster))),
                shared.clock().instant(),
                List.of());
    }

    /** The version of etcd that each member of the session's cluster runs. */
    public View versions() throws InterruptedException {
        return new ClusterVersions(shared.sessions(), shared.connections()).probe();
    }
}
