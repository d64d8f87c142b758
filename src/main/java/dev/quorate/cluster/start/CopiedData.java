package dev.quorate.cluster.start;

import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.spec.MemberUrls;
import java.util.List;
import java.util.Optional;

/** Recognizes the data of another member, as on a cloned machine. etcd starts with it, and then runs under that member's ID. */
public final class CopiedData {

    private CopiedData() {}

    /** Judges by the peer URL that the data has for itself, because etcd overwrites the name at its start. */
    public static Optional<HostFact> in(NodeLayout layout, DataDirectory data) {
        List<String> own = data.database().stream()
                .flatMap(database -> database.cluster().members().stream())
                .filter(member -> member.id() == data.memberId())
                .flatMap(member -> member.peerUrls().stream())
                .toList();
        var urls = new MemberUrls(layout.spec());
        if (layout.move().isPresent() || own.contains(urls.advertisePeers(layout.member()))) {
            return Optional.empty();
        }
        return layout.spec().members().stream()
                .filter(other -> own.contains(urls.advertisePeers(other)))
                .findFirst()
                .map(other -> HostFact.of("copied-data", layout.node().dataDirectory(), other.name()));
    }
}
