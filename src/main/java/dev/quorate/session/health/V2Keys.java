package dev.quorate.session.health;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The keys that clients such as Patroni keep in etcd's v2 store. They are not in the database, so no snapshot contains them.
 *
 * @param topLevel the keys and directories directly below the root
 * @param failure why the v2 API could not be read
 */
public record V2Keys(List<String> topLevel, Optional<Failure> failure) {

    public static final V2Keys NONE = new V2Keys(List.of(), Optional.empty());

    public static final String REMEDY =
            "move these clients to the v3 API (in Patroni: the section etcd3); until then, back up the keys separately";

    private static final EtcdVersion FIRST_WITHOUT_V2 = new EtcdVersion(3, 6, 0);
    private static final int KEYS_SHOWN = 3;

    public V2Keys {
        topLevel = List.copyOf(topLevel);
    }

    /** Reads the keys that the member at {@code endpoint} serves. A member without the v2 API serves none. */
    public static V2Keys at(EtcdClient client, Endpoint endpoint) {
        try {
            Optional<EtcdVersion> version =
                    EtcdVersion.parse(client.maintenance().status(endpoint).version());
            if (version.isPresent() && version.get().atLeast(FIRST_WITHOUT_V2)) {
                return NONE;
            }
            return client.page(endpoint, "/v2/keys/?sorted=true")
                    .map(V2Keys::parse)
                    .orElse(NONE);
        } catch (OperatorException e) {
            return new V2Keys(List.of(), Optional.of(e.failure()));
        }
    }

    /** Asks every member that answers, because the v2 API can be enabled on only some of them. */
    public static V2Keys of(EtcdClient client, ClusterState state, Duration timeout) throws InterruptedException {
        V2Keys result = NONE;
        for (Reply<V2Keys> reply : EndpointQuery.ask(state.answering(), timeout, endpoint -> at(client, endpoint))) {
            V2Keys found = reply.value().orElseGet(() -> new V2Keys(List.of(), reply.failure()));
            if (!found.topLevel().isEmpty()) {
                return found;
            }
            result = found.failure().isPresent() ? found : result;
        }
        return result;
    }

    /** The warning for a snapshot that was saved from {@code endpoint}; empty unless v2 keys were found there. */
    public static Optional<String> warning(EtcdClient client, Endpoint endpoint) {
        return at(client, endpoint).finding().map(finding -> finding + "; " + REMEDY);
    }

    static V2Keys parse(String listing) {
        return new V2Keys(nodes(listing).stream().map(node -> node.text("key")).toList(), Optional.empty());
    }

    /** The entries of the directory that the v2 API has answered with. */
    public static List<PlainValue> nodes(String listing) {
        List<PlainValue> answers = JsonReader.values(
                listing,
                fault -> OperatorException.of(ExitCode.ERROR, "the response is not JSON: " + fault.description()));
        return answers.stream()
                .flatMap(answer -> answer.get("node").get("nodes").items().stream())
                .toList();
    }

    /** Describes the keys; empty if none were found. */
    public Optional<String> finding() {
        if (topLevel.isEmpty()) {
            return Optional.empty();
        }
        String shown = String.join(", ", topLevel.subList(0, Math.min(KEYS_SHOWN, topLevel.size())));
        String more = topLevel.size() > KEYS_SHOWN ? " and " + (topLevel.size() - KEYS_SHOWN) + " more" : "";
        return Optional.of("the cluster has keys of the v2 API (" + shown + more
                + "), which no snapshot contains and which prevent an upgrade to etcd 3.6");
    }
}
