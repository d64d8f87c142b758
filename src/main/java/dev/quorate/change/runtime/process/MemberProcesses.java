package dev.quorate.change.runtime.process;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.LocalService;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.environment.OperatingSystem;
import dev.quorate.base.time.Sleeper;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The hosts of members that are processes of this machine. Each is a directory laid out like the root of a real host, with
 * {@code etc/etcd} and {@code var/lib/etcd}. It also contains the log of the process and a file that identifies it.
 *
 * @param directory the parent of these directories, one for each member
 */
public record MemberProcesses(Path directory, Sleeper pause) {

    static Path log(Path root) {
        return root.resolve("log");
    }

    public Host of(ClusterSpec spec, NodeSpec member) {
        OperatingSystem.requireLinux("a member on this machine");
        Path root = directory.resolve(member.name());
        ServiceSpec service = spec.below(root).service();
        LocalService process =
                new LocalService(List.of("sh", service.file().toString()), log(root), root.resolve("process"));
        return new LocalHost(member.name(), root, new Supervisor(Map.of(service.unit(), process), pause));
    }
}
