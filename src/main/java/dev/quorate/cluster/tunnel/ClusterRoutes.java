package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackTunnel;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.remote.ssh.HostPorts;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.session.CommandScope;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** The present route to each member of one cluster, and the tunnels that its clients share. */
final class ClusterRoutes implements AutoCloseable {

    /** A connection that took longer to open may have made a check of the cluster miss its member. */
    private static final Duration SLOW_OPENING = Duration.ofMillis(300);

    private final String name;
    private final HostedMembers members;
    private final TunnelRecord record;
    private final Function<SshSettings, HostPorts> ssh;
    private final Map<SshSettings, TunnelHost> hosts = new ConcurrentHashMap<>();
    private final Map<HostedPort, MemberTunnel> tunnels = new ConcurrentHashMap<>();
    private final Set<String> unusableNames = ConcurrentHashMap.newKeySet();
    private final Map<AddressPort, LoopbackTunnel> byAddress = new ConcurrentHashMap<>();
    private final AtomicLong fastestNanos = new AtomicLong();
    private final Consumer<Duration> onOpen = this::opened;
    private volatile Map<Path, String> files = Map.of();
    private volatile long changed = System.nanoTime();

    ClusterRoutes(String name, StateDirectory stateDirectory, Function<SshSettings, HostPorts> ssh) {
        this.name = name;
        this.members = new HostedMembers(new ClusterDirectory(stateDirectory.cluster(name)));
        this.record = new TunnelRecord(stateDirectory.tunnels(name), () -> Files.exists(stateDirectory.cluster(name)));
        this.ssh = ssh;
    }

    HostedMembers members() {
        return members;
    }

    /** See {@link Tunnels#files}. */
    Map<Path, String> files() {
        return files;
    }

    void supply(Map<Path, String> texts) {
        files = Map.copyOf(texts);
    }

    TunnelRecord record() {
        return record;
    }

    /** The member at {@code endpoint}, if it is known to need a tunnel. Reads no file unless some member does. */
    Optional<HostedMember> blocked(Endpoint endpoint) {
        return record.isEmpty()
                ? Optional.empty()
                : members.at(endpoint).filter(member -> record.has(member, endpoint));
    }

    void useHost(HostedMember member, Endpoint unreachable) {
        record.add(member, unreachable);
        changed = System.nanoTime();
    }

    /** Returns whether that is new for the name of {@code endpoint}. */
    boolean useAddress(Endpoint endpoint) {
        return unusableNames.add(endpoint.host());
    }

    Optional<Tunnels.Tunnel> atAddress(Endpoint endpoint) {
        if (unusableNames.isEmpty() || !HostedMember.isTcp(endpoint) || !unusableNames.contains(endpoint.host())) {
            return Optional.empty();
        }
        return members.at(endpoint)
                .map(member -> byAddress.computeIfAbsent(
                        new AddressPort(member.address(), endpoint.port()),
                        port -> new LoopbackTunnel(endpoint.authority(), port)));
    }

    Tunnels.Tunnel throughHost(HostedMember member, Endpoint endpoint) {
        return tunnels.computeIfAbsent(port(member, endpoint), MemberTunnel::new);
    }

    HostedPort port(HostedMember member, Endpoint endpoint) {
        return new HostedPort(
                host(member), member.target(endpoint), endpoint.port(), member.serverName(endpoint), onOpen);
    }

    TunnelHost host(HostedMember member) {
        return hosts.computeIfAbsent(
                member.ssh(),
                settings -> new TunnelHost(ssh.apply(settings), () -> {
                    if (!tunnels.isEmpty()) {
                        changed = System.nanoTime();
                    }
                }));
    }

    private void opened(Duration took) {
        fastestNanos.accumulateAndGet(took.toNanos(), (known, now) -> known == 0 ? now : Math.min(known, now));
        if (took.compareTo(SLOW_OPENING) > 0) {
            changed = System.nanoTime();
        }
    }

    Duration roundTrip() {
        return Duration.ofNanos(fastestNanos.get());
    }

    boolean changedAfter(long time) {
        return changed - time > 0;
    }

    void awaitLogins() throws InterruptedException {
        for (TunnelHost host : hosts.values()) {
            TunnelTask.awaitAny(host.awaited().stream().toList());
        }
    }

    /** If one host has asked a question, the others will too, and the command must not write between them. */
    void awaitQuestions() throws InterruptedException {
        if (hosts.values().stream().anyMatch(TunnelHost::hasAsked)) {
            awaitLogins();
        }
    }

    /** What the prompt or Tab has found out is reported by the next command. */
    void announce() {
        CommandScope.current()
                .ifPresent(command -> record.announce(() -> command.note(
                        "connecting to %s through SSH, because this machine cannot reach all its members directly"
                                .formatted(name))));
    }

    @Override
    public void close() {
        tunnels.values().forEach(MemberTunnel::close);
        byAddress.values().forEach(LoopbackTunnel::close);
        hosts.values().forEach(TunnelHost::close);
    }
}
