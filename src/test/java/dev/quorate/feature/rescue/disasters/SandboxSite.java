package dev.quorate.feature.rescue.disasters;

import dev.quorate.adapter.remote.local.LocalService;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Processes of this machine, run as those of {@code sandbox up} are, on a loopback network of their own. */
final class SandboxSite implements Site {

    private final ClusterDirectory clusterDirectory;
    private final List<String> members;
    private final String network = TestPorts.network();
    private final Map<String, Integer> hosts = new ConcurrentHashMap<>();
    private final Set<String> unreachable = new TreeSet<>();

    SandboxSite(ClusterDirectory clusterDirectory, List<String> members) {
        this.clusterDirectory = clusterDirectory;
        this.members = members;
        members.forEach(member -> hosts.put(member, members.indexOf(member) + 1));
    }

    @Override
    public String settings() {
        return "service: {manager: process}\n";
    }

    @Override
    public String address(String member) {
        return network + hosts.get(member);
    }

    @Override
    public Path root(String member) {
        return clusterDirectory.members().resolve(member);
    }

    private Supervisor services(String member) {
        Path root = root(member);
        var process = new LocalService(
                List.of("sh", root.resolve("start").toString()), root.resolve("log"), root.resolve("process"));
        return new Supervisor(Map.of(member, process), Sleeper.real());
    }

    @Override
    public boolean runs(String member) throws InterruptedException {
        return services(member).status(member).alive();
    }

    @Override
    public void kill(String member) throws InterruptedException {
        services(member).kill(member);
    }

    @Override
    public void start(String member) throws InterruptedException {
        services(member).start(member);
    }

    @Override
    public void setPaused(String member, boolean paused) throws InterruptedException {
        if (paused) {
            services(member).pause(member);
        } else {
            services(member).resume(member);
        }
    }

    @Override
    public void setReachable(String member, boolean reachable) throws IOException {
        if (reachable) {
            unreachable.remove(address(member));
        } else {
            unreachable.add(address(member));
        }
        Files.createDirectories(clusterDirectory.lostHosts().getParent());
        Files.write(clusterDirectory.lostHosts(), unreachable);
    }

    @Override
    public void readdress(String member) throws IOException {
        setReachable(member, false); // no host answers at the old address
        hosts.merge(member, 10, Integer::sum);
    }

    @Override
    public void provideHost(String member) throws IOException {
        Files.move(root(member), clusterDirectory.directory().resolve("gone-" + member));
        readdress(member);
    }

    @Override
    public void setFault(Fault.Kind kind, String member, boolean present) {
        throw new UnsupportedOperationException(kind + " needs hosts");
    }

    @Override
    public void mountDisk(String member) {
        throw new UnsupportedOperationException("a disk needs hosts");
    }

    @Override
    public String logEnd(String member) {
        return String.join("\n", services(member).logTail(member, 60));
    }

    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        for (String member : members) {
            try {
                kill(member);
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
