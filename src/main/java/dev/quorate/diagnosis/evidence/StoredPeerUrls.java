package dev.quorate.diagnosis.evidence;

import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.nodeconfig.Setting;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The others connect to the peer URL in the member list, which a change of the member's settings does not update. */
public final class StoredPeerUrls {

    private StoredPeerUrls() {}

    /** Those of the member whose data it is. An only member needs none. */
    public static List<String> in(DataDirectory data) {
        return data.database().stream()
                .map(database -> database.cluster().members())
                .filter(members -> members.size() > 1)
                .flatMap(List::stream)
                .filter(member -> member.id() == data.memberId())
                .flatMap(member -> member.peerUrls().stream())
                .toList();
    }

    public static Optional<String> leftAtDefault(DataDirectory data) {
        return in(data).stream()
                .filter("http://localhost:2380"::equals)
                .findFirst()
                .map(
                        "the member list in its data has the peer URL %s, as after a start or a restore with etcd's defaults, so other hosts cannot connect to it"
                                ::formatted);
    }

    /** @param edited whether its host has other settings than {@code node}, which has those of the cluster file */
    static Optional<HostFact> of(Node node, DataDirectory data, boolean edited) {
        List<String> stored = in(data);
        List<String> listening = node.settings().list(Setting.LISTEN_PEER_URLS);
        return mismatch(stored, listening)
                .or(() -> moved(
                        node.name(), stored, node.settings().list(Setting.INITIAL_ADVERTISE_PEER_URLS), listening))
                .map(found -> edited ? HostFact.of("stored-url-unlike-file", String.join(",", stored)) : found);
    }

    /** Only the schemes are compared, because addresses and ports may be forwarded. */
    static Optional<HostFact> mismatch(List<String> stored, List<String> listening) {
        if (stored.isEmpty() || listening.isEmpty() || !Collections.disjoint(schemes(stored), schemes(listening))) {
            return Optional.empty();
        }
        return Optional.of(HostFact.of(
                "stored-url-scheme",
                String.join(",", stored),
                String.join(",", listening),
                schemes(stored).getFirst()));
    }

    /** Names are not compared: two of them, or a name and an address, may mean the same host. */
    static Optional<HostFact> moved(
            String member, List<String> stored, List<String> advertised, List<String> listening) {
        boolean comparable = !stored.isEmpty()
                && !advertised.isEmpty()
                && Stream.concat(stored.stream(), advertised.stream())
                        .allMatch(url -> url.matches("https?://([0-9.]+|\\[.*]):\\d+"));
        if (!comparable || !Collections.disjoint(stored, advertised) || !Collections.disjoint(stored, listening)) {
            return Optional.empty();
        }
        return Optional.of(
                HostFact.of("stored-url-moved", String.join(",", stored), String.join(",", advertised), member));
    }

    private static List<String> schemes(List<String> urls) {
        return urls.stream().map(url -> url.replaceFirst(":.*", "")).toList();
    }
}
