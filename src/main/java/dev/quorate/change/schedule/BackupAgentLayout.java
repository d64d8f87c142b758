package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.util.Optional;

/** Where the continuous backup of a cluster is on the host that runs it. */
public record BackupAgentLayout(NodeLayout member) {

    /** The destination that the backup agent on the host of {@code member} writes to, as an operator types it; empty if it has none. */
    public static Optional<String> destinationOf(NodeLayout member) throws InterruptedException {
        return member.host()
                .files()
                .presentText(new BackupAgentLayout(member).destination())
                .flatMap(text -> text.lines().findFirst())
                .filter(destination -> destination.matches("\\P{Cc}+"));
    }

    Host host() {
        return member.host();
    }

    String service() {
        return name() + ".service";
    }

    Path serviceFile() {
        return Path.of("/etc/systemd/system", service());
    }

    /** The directory with the script and its secrets. */
    Path configuration() {
        return Path.of("/etc", name());
    }

    Path script() {
        return configuration().resolve("follow.sh");
    }

    Path destination() {
        return configuration().resolve("place");
    }

    Path password() {
        return configuration().resolve("password");
    }

    Path rcloneConfiguration() {
        return configuration().resolve("rclone.conf");
    }

    /** The unpacked package. */
    Path program() {
        return Path.of("/opt", name());
    }

    /** The backup agent's {@code QUORATE_HOME}. */
    Path state() {
        return Path.of("/var/lib", name());
    }

    /** The file that a backup agent writes once it saves changes. */
    Path started() {
        return new ClusterDirectory(
                        new StateDirectory(state()).cluster(member.spec().name()))
                .state(StateFile.BACKUPS)
                .path();
    }

    private String name() {
        return "quorate-follow-" + member.spec().service().name();
    }
}
