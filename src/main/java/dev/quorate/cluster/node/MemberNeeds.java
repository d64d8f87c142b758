package dev.quorate.cluster.node;

import dev.quorate.cluster.node.HostNeeds.Neighbour;
import dev.quorate.cluster.node.HostNeeds.Room;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.By;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a member of the cluster file needs of its host. */
record MemberNeeds(ClusterSpec spec, NodeSpec member) {

    private static final int MEGABYTES_OF_PROGRAMS = 100;

    /** For a few small files. */
    private static final int MEGABYTES_OF_SETTINGS = 1;

    HostNeeds of(Node node) {
        List<Room> room = new ArrayList<>();
        node.stateDirectories()
                .forEach(directory -> room.add(new Room(directory, NodeLayout.MEGABYTES_OF_DATA, false)));
        MemberOwner owner = node.runtime().owner();
        if (owner.allows(OwnerTask.CHANGE_VERSION)) {
            room.add(new Room(spec.etcd().directory(), MEGABYTES_OF_PROGRAMS, true));
        }
        room.addAll(List.of(
                new Room(spec.certificates().directory(), MEGABYTES_OF_SETTINGS, false),
                new Room(spec.service().file().resolveSibling(""), MEGABYTES_OF_SETTINGS, false)));
        if (!MemberRuntime.of(spec).hasSshHosts()) {
            return new HostNeeds(false, room, List.of(), Optional.empty(), Optional.empty(), spec.token());
        }
        return new HostNeeds(
                true,
                room,
                spec.members().stream().map(this::neighbour).toList(),
                Optional.empty(),
                owner.allows(OwnerTask.CREATE) ? Optional.of(spec.service().account()) : Optional.empty(),
                spec.token());
    }

    private Neighbour neighbour(NodeSpec other) {
        ConfigurationSpec.Advertising advertising = spec.configuration().advertising();
        boolean named = Stream.of(advertising.clients(), advertising.peers(), advertising.initialCluster())
                .anyMatch(By.NAME::equals);
        List<Integer> ports = List.of(
                spec.configuration().ports().client(),
                spec.configuration().ports().peer());
        boolean reached = !other.equals(member) && spec.firewall().kind() == FirewallSpec.Kind.NONE;
        return new Neighbour(
                other.name(),
                named ? List.of(other.dnsName()) : List.of(),
                other.address(),
                reached ? ports : List.of());
    }
}
