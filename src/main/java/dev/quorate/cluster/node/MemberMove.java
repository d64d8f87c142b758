package dev.quorate.cluster.node;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of a member's name, addresses, ports or data directory.
 *
 * @param former the member as its host matched the cluster file last
 * @param node the member as it is to be
 */
public record MemberMove(Node former, Node node) {

    private static final String EVERYWHERE = "0.0.0.0";

    private static final List<Setting> URLS = List.of(
            Setting.LISTEN_CLIENT_URLS,
            Setting.ADVERTISE_CLIENT_URLS,
            Setting.LISTEN_PEER_URLS,
            Setting.INITIAL_ADVERTISE_PEER_URLS);

    private static final List<Setting> DIRECTORIES = List.of(Setting.DATA_DIR, Setting.WAL_DIR);

    public boolean isNeeded() {
        return !former.name().equals(node.name())
                || Stream.concat(URLS.stream(), DIRECTORIES.stream())
                        .anyMatch(place -> !former.settings()
                                .get(place)
                                .equals(node.settings().get(place)));
    }

    /** Whether its certificates need other names or addresses. */
    public boolean changesNames() {
        return !former.name().equals(node.name()) || !formerHosts().isEmpty();
    }

    /** Where the data of the member may be. */
    public List<Path> data() {
        return Stream.of(node, former).map(Node::data).distinct().toList();
    }

    /** The URLs at which it serves clients until it has moved. */
    public List<String> formerClientUrls() {
        return former.settings().list(Setting.ADVERTISE_CLIENT_URLS);
    }

    /** The addresses and names that only its former URLs have. */
    public Set<String> formerHosts() {
        Set<String> hosts = hosts(former);
        hosts.removeAll(hosts(node));
        hosts.remove(EVERYWHERE);
        return hosts;
    }

    private static Set<String> hosts(Node node) {
        return URLS.stream()
                .flatMap(setting -> node.settings().list(setting).stream())
                .map(url -> new Endpoint(url).host())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
