package dev.quorate.feature.rescue.disasters;

import dev.quorate.testing.Waits;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The test hosts, with systemd and SSH. */
class HostSite implements Site {

    private static final String DATA = "/" + MemberFiles.DATA;
    private static final String PARTITION = """
        table inet disaster {
            chain input { type filter hook input priority -10; tcp dport 2380 drop; tcp sport 2380 drop; }
            chain output { type filter hook output priority -10; tcp dport 2380 drop; tcp sport 2380 drop; }
        }
        """;
    private static final String ONE_WAY_BLOCK = """
        table inet inbound {
            chain input { type filter hook input priority -10; iifname != "lo" tcp dport 2380 drop; }
        }
        """;

    private final TestHosts hosts;
    private final Path knownHosts;
    private final Map<String, String> addresses = new ConcurrentHashMap<>();

    HostSite(TestHosts hosts, Path home) throws IOException {
        this.hosts = hosts;
        this.knownHosts = Files.copy(hosts.knownHosts(), home.resolve("known_hosts"));
        hosts.names().forEach(name -> addresses.put(name, hosts.address(name)));
    }

    @Override
    public String settings() {
        return "ssh: {user: root, identity: %s, known-hosts: %s}\n".formatted(hosts.key(), knownHosts);
    }

    @Override
    public String address(String member) {
        return addresses.get(machine(member));
    }

    /** The test host on which {@code member} runs. */
    String machine(String member) {
        return member;
    }

    @Override
    public List<String> installed() {
        return List.of("etc/etcd", "etc/default/etcd", "etc/systemd/system/etcd.service", "usr/local/bin/etcd");
    }

    @Override
    public String process(String member) {
        return shell(member, "systemctl show -p MainPID --value etcd | grep -vx 0 || true");
    }

    /** As the host sees it, with what it has mounted. */
    @Override
    public Path root(String member) {
        try {
            long container =
                    Long.parseLong(Files.readString(hosts.disk(machine(member)).resolveSibling("pid"))
                            .strip());
            ProcessHandle init = ProcessHandle.of(container)
                    .flatMap(process -> process.children().findFirst())
                    .orElseThrow();
            return Path.of("/proc", Long.toString(init.pid()), "root");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    final String shell(String member, String script) {
        return hosts.run(machine(member), "sh", "-c", script).strip();
    }

    @Override
    public boolean runs(String member) {
        return shell(member, "systemctl is-active etcd || true").startsWith("activ");
    }

    @Override
    public void kill(String member) {
        shell(member, "systemctl kill -s KILL etcd; systemctl stop etcd; true");
    }

    @Override
    public void start(String member) {
        shell(member, "systemctl daemon-reload; systemctl start --no-block etcd");
    }

    @Override
    public void setPaused(String member, boolean paused) {
        shell(member, "systemctl kill -s %s etcd || true".formatted(paused ? "STOP" : "CONT"));
    }

    @Override
    public void setReachable(String member, boolean reachable) {
        if (reachable) {
            hosts.repair(machine(member));
            awaitAddress(member);
        } else {
            hosts.cut(machine(member));
        }
    }

    @Override
    public void readdress(String member) throws IOException {
        String old = address(member);
        int dot = old.lastIndexOf('.') + 1;
        String next = old.substring(0, dot) + (Integer.parseInt(old.substring(dot)) + 10);
        List<String> keys = Files.readAllLines(knownHosts).stream()
                .filter(line -> line.startsWith(old + " "))
                .map(line -> next + line.substring(old.length()))
                .toList();
        Files.write(knownHosts, keys, StandardOpenOption.APPEND);
        shell(member, "sed -i 's|Address=.*|Address=%s/24|' /etc/systemd/network/10-host0.network".formatted(next));
        shell(member, "ip -4 address flush dev host0 && systemctl restart systemd-networkd");
        addresses.put(member, next);
        awaitAddress(member);
    }

    private void awaitAddress(String member) {
        Waits.await(member + " has its address")
                .until(() -> shell(member, "ip -4 address show host0").contains(address(member) + "/"));
    }

    @Override
    public void provideHost(String member) throws IOException {
        hosts.reset(member);
        readdress(member);
    }

    @Override
    public void setFault(Fault.Kind kind, String member, boolean present) {
        switch (kind) {
            case PARTITION -> setFirewall(member, "disaster", PARTITION, present);
            case ONE_WAY_BLOCK -> setFirewall(member, "inbound", ONE_WAY_BLOCK, present);
            case FULL_DISK -> setFull(member, present);
            case CLOCK_SKEW -> hosts.skew(member, present ? "+1h" : "0");
            case UNRESOLVED_NAMES ->
                shell(member, "sed -i '/quorate.test/s/%s/' /etc/hosts".formatted(present ? "^/#" : "^#/"));
            case WRONG_OWNER ->
                shell(member, "chown -R %1$s:%1$s %2$s/member".formatted(present ? "root" : "etcd", DATA));
            default -> throw new IllegalArgumentException(kind + " needs no hosts");
        }
    }

    private void setFirewall(String member, String table, String rules, boolean present) {
        shell(member, present ? "echo '%s' | nft -f -".formatted(rules) : "nft delete table inet " + table);
    }

    @Override
    public void mountDisk(String member) {
        shell(member, "mkdir -p %1$s && mount -t tmpfs -o size=800m,mode=700 data %1$s".formatted(DATA));
    }

    /** It shrinks to what is used, so that no file has to be written. */
    private void setFull(String member, boolean full) {
        String size = full ? "$(df -k --output=used %s | tail -n 1 | tr -d ' ')k".formatted(DATA) : "800m";
        shell(member, "mount -o remount,size=%s %s".formatted(size, DATA));
    }

    @Override
    public String logEnd(String member) {
        return shell(member, "journalctl -u etcd -n 60 -o cat");
    }

    @Override
    public void close() {
        hosts.powerOff(hosts.names().toArray(String[]::new));
    }
}
