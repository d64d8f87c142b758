package dev.quorate.session.clients;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.ApplicationFinder;
import dev.quorate.model.application.FoundApplication;
import dev.quorate.session.health.V2Keys;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Searches the v2 store for Patroni, which keeps its keys there if its configuration has the section {@code etcd}. */
final class V2Search {

    private static final int MAX_DIRECTORIES = 20;

    private final Map<String, PlainValue> keys = new HashMap<>();

    private V2Search() {}

    /** @throws OperatorException if the member serves the v2 API, but its keys cannot be read */
    static List<SeenApplication> at(EtcdClient client, Endpoint endpoint) {
        V2Keys root = V2Keys.at(client, endpoint);
        if (root.failure().isPresent()) {
            throw new OperatorException(root.failure().get());
        }
        if (root.topLevel().size() > MAX_DIRECTORIES) {
            throw OperatorException.of(
                    ExitCode.ERROR, "there are more than %d at the top level".formatted(MAX_DIRECTORIES));
        }
        var search = new V2Search();
        for (String directory : root.topLevel()) {
            String name = URLEncoder.encode(directory.replaceFirst("^/", ""), StandardCharsets.UTF_8)
                    .replace("+", "%20");
            client.page(endpoint, "/v2/keys/" + name + "?recursive=true")
                    .ifPresent(listing -> V2Keys.nodes(listing).forEach(search::add));
        }
        return search.patroni();
    }

    private void add(PlainValue node) {
        keys.put(node.text("key"), node);
        node.get("nodes").items().forEach(this::add);
    }

    private List<SeenApplication> patroni() {
        var finder = new ApplicationFinder();
        keys.keySet().forEach(finder::add);
        return finder.found().stream()
                .filter(found -> found.application() == Application.PATRONI)
                .map(found -> SeenApplication.of(
                        found,
                        node(found, "members").get("nodes").items().size(),
                        node(found, "config").text("value"),
                        List.of()))
                .toList();
    }

    private PlainValue node(FoundApplication found, String name) {
        return keys.getOrDefault(found.prefix() + name, new PlainValue(""));
    }
}
