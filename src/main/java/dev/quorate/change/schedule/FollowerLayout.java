package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.Host;
import dev.quorate.change.home.ClusterHome;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.session.QuorateHome;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Where the continuous backup of a cluster is on the host that runs it. */
public record FollowerLayout(NodeLayout member) {

    /** The place that the follower on the host of {@code member} writes to, as an operator types it; empty if it has none. */
    public static Optional<String> placeOf(NodeLayout member) throws InterruptedException {
        return member.host()
                .files()
                .present(new FollowerLayout(member).place())
                .map(file -> new String(file.content(), StandardCharsets.UTF_8)
                        .lines()
                        .findFirst()
                        .orElse(""))
                .filter(place -> place.matches("\\P{Cc}+"));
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

    Path place() {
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

    /** The follower's {@code QUORATE_HOME}. */
    Path state() {
        return Path.of("/var/lib", name());
    }

    /** The file that a follower writes once it saves changes. */
    Path started() {
        return new ClusterHome(new QuorateHome(state()).cluster(member.spec().name())).backups();
    }

    private String name() {
        return "quorate-follow-" + member.spec().service().name();
    }
}
