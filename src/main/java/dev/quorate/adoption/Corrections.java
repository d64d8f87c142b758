package dev.quorate.adoption;

import dev.quorate.adapter.etcd.PortState;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.start.Listeners;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Gives each row of a {@link Roster} the URLs with which it can work, so that a cluster file never records a mistake as the goal. */
record Corrections(List<Roster.Row> rows, Function<NodeSpec, Host> hosts) {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** The member of {@code row} as it should be. */
    FoundMember of(Roster.Row row) throws InterruptedException {
        FoundMember member = row.etcd().member();
        if (member.isPod() || member.unmanageable().isPresent()) {
            return member;
        }
        Map<Setting, String> corrected = new TreeMap<>();
        for (FoundPort.Kind kind : FoundPort.Kind.values()) {
            corrected.putAll(of(new FoundPort(kind, row)));
        }
        return corrected.isEmpty()
                ? member
                : member.corrected(corrected, row.etcd().reached());
    }

    /** What all members have in common is taken to be intended, as with NAT or a proxy, if etcd can start with it. */
    private Map<Setting, String> of(FoundPort port) throws InterruptedException {
        List<FoundPort> others = others(port);
        Optional<FoundPort> model =
                others.stream().filter(other -> other.works(others(other))).findFirst();
        Optional<FoundPort> witness = port.isOfOnlyMember(others)
                ? Optional.of(port)
                : model.filter(other -> other.translated().isEmpty());
        Optional<FoundUrl> dead = witness.isPresent() ? dead(port, witness.get()) : Optional.empty();
        boolean common = model.isEmpty() && !others.isEmpty() && !port.listensOnOtherHost();
        if ((port.works(others) && dead.isEmpty()) || common || isForwarded(port, others)) {
            return Map.of();
        }
        return port.corrections(others, model, dead);
    }

    /**
     * An address that its host lacks may be translated, unless {@code witness} has no route to it.
     *
     * @param witness that of a member that needs no translation, or of the only member
     */
    private Optional<FoundUrl> dead(FoundPort port, FoundPort witness) throws InterruptedException {
        Optional<FoundUrl> url = port.translated();
        if (url.isEmpty()) {
            return url;
        }
        String socket = "/dev/tcp/%s/%d"
                .formatted(
                        url.get().host().replaceAll("[\\[\\]]", ""),
                        url.get().port().orElseThrow());
        String error = hosts.apply(witness.row().etcd().reached())
                .run(ShellCommand.reads(
                        "env", "LC_ALL=C", "timeout", "5", "bash", "-c", "exec 2>&1; : <\"$0\"", socket))
                .text();
        return url.filter(_ -> error.contains("No route to host"));
    }

    private List<FoundPort> others(FoundPort port) {
        return rows.stream()
                .filter(other -> !other.equals(port.row()))
                .map(other -> new FoundPort(port.kind(), other))
                .toList();
    }

    /** Whether something other than its etcd accepts connections at the advertised URL. */
    private boolean isForwarded(FoundPort port, List<FoundPort> others) throws InterruptedException {
        FoundUrl url = port.advertised();
        HostAdopter.Installed etcd = port.row().etcd();
        if (!port.mayBeForwarded(others) || url.loopback() || url.everywhere()) {
            return false;
        }
        URI socket = URI.create(url.at(url.isAddress() ? url.host() : "0.0.0.0").text());
        Listeners listeners = Listeners.of(hosts.apply(etcd.reached()));
        return listeners.taken(socket)
                ? listeners
                        .holdersBesides(Optional.of(etcd.member().unit().name() + ".service"), List.of(socket))
                        .isPresent()
                : PortState.of(url.host(), url.port().orElseThrow(), CONNECT_TIMEOUT) == PortState.OPEN;
    }
}
