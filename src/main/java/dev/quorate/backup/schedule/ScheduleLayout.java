package dev.quorate.backup.schedule;

import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Path;

/** Where the snapshot schedule of a member is on its host. */
public record ScheduleLayout(NodeLayout member) {

    private static final Path UNITS = Path.of("/etc/systemd/system");

    /** Whether the host of {@code member} can run a snapshot timer or a backup agent. */
    public static boolean isPossibleOn(NodeLayout member) {
        return member.runtime().owner().allows(OwnerTask.SCHEDULE);
    }

    /** The directory for the snapshots of {@code cluster}, unless the operator chooses another. */
    public static Path defaultDirectory(String cluster) {
        return Path.of("/var/backups/etcd", cluster);
    }

    public Host host() {
        return member.host();
    }

    public String service() {
        return name() + ".service";
    }

    public String timer() {
        return name() + ".timer";
    }

    public Path serviceFile() {
        return UNITS.resolve(service());
    }

    public Path timerFile() {
        return UNITS.resolve(timer());
    }

    /** The directory with the script, its settings and its secrets. */
    public Path configuration() {
        return Path.of("/etc", name());
    }

    public Path script() {
        return configuration().resolve("snapshot.sh");
    }

    public Path settings() {
        return settings(member.spec());
    }

    public static Path settings(ClusterSpec cluster) {
        return Path.of("/etc", name(cluster), "settings");
    }

    public Path login() {
        return configuration().resolve("login");
    }

    public Path rcloneConfiguration() {
        return configuration().resolve("rclone.conf");
    }

    public Path state() {
        return Path.of("/var/lib", name());
    }

    /** The file with the result of the last run. */
    public Path result() {
        return state().resolve("result");
    }

    private String name() {
        return name(member.spec());
    }

    private static String name(ClusterSpec cluster) {
        return "quorate-snapshot-" + cluster.service().name();
    }
}
