package dev.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterContextsTest {

    @TempDir
    private Path home;

    private final List<String> notes = new ArrayList<>();
    private int questions;

    @Test
    void aTypedPasswordFollowsItsClusterAndNoOther() {
        var store = new ContextStore(new StateDirectory(home));
        var resolver = new SessionResolver(Map.of(), store);
        var sessions = new Sessions(resolver.forConsole(
                SettingValues.NONE.with(SettingName.ENDPOINTS, "a:2379").with(SettingName.USER, "root")));
        try (var connections =
                new Connections(sessions, new GrpcClients(), _ -> ("answer " + ++questions).toCharArray())) {
            var contexts = new ClusterContexts(store, resolver, sessions, connections);
            EtcdSettings settings = sessions.standing().etcd();
            var typed = connections.login().orElseThrow();

            contexts.use(
                    "prod",
                    settings.withEndpoints(List.of(new Endpoint("a:2379"), new Endpoint("b:2379"))),
                    notes::add);
            contexts.update("prod", settings.withEndpoints(List.of(new Endpoint("c:2379"))), notes::add);
            assertThat(connections.login()).contains(typed);

            contexts.use("other", settings.withEndpoints(List.of(new Endpoint("z:2379"))), notes::add);
            assertThat(connections.login()).isEmpty();
        }
        assertThat(notes)
                .containsExactly(
                        "switched from a:2379 to prod; to switch back, run: use -",
                        "changed the session's endpoints: a:2379,b:2379 -> c:2379",
                        "switched from prod to other; to switch back, run: use prod",
                        "the login as root does not apply to other; to log in, run: set user NAME");
    }

    @Test
    void theUserOfACommandAppliesToTheClusterOfItsFileButNotThePasswordOfAnother() {
        ClusterContexts contexts = oneLine(Map.of());
        SettingValues root = SettingValues.NONE.with(SettingName.USER, "root");
        assertThat(userForProd(contexts, root.with(SettingName.PASSWORD, "given")))
                .contains(new EtcdSettings.Credentials("root", "given"));

        contexts.use("dev", at("d:2379", contexts), notes::add);
        Sessions sessions = contexts.sessions();
        sessions.change(contexts.resolver().with(sessions.standing(), SettingName.USER, "dev"));
        sessions.change(contexts.resolver().with(sessions.standing(), SettingName.PASSWORD, "of dev"));

        assertThat(userForProd(contexts, SettingValues.NONE)).isEmpty();
        assertThat(userForProd(contexts, root)).contains(new EtcdSettings.Credentials("root", "typed"));
    }

    @Test
    void aLoginFromTheEnvironmentAppliesOnlyToItsEndpoints() {
        for (String endpoints : List.of("", "d:2379", "p:2379")) {
            ClusterContexts job = oneLine(Map.of("ETCDCTL_USER", "root:given", "ETCDCTL_ENDPOINTS", endpoints));

            assertThat(userForProd(job, SettingValues.NONE).isPresent())
                    .as(endpoints)
                    .isEqualTo(endpoints.equals("p:2379"));
        }
    }

    @Test
    void aJoinedClusterIsSelectedOnlyIfNoOtherIs() {
        ClusterContexts job = oneLine(Map.of());

        job.add("prod", at("p:2379", job), notes::add);
        job.add("dev", at("d:2379", job), notes::add);

        assertThat(job.contexts().names()).containsExactly("dev", "prod");
        assertThat(job.contexts().current().map(Context::name)).contains("prod");
        assertThat(job.sessions().standing().cluster()).contains("prod");
    }

    private ClusterContexts oneLine(Map<String, String> environment) {
        var store = new ContextStore(new StateDirectory(home));
        var resolver = new SessionResolver(environment, store);
        var sessions = new Sessions(resolver.forOneLine());
        return new ClusterContexts(
                store, resolver, sessions, new Connections(sessions, new GrpcClients(), _ -> "typed".toCharArray()));
    }

    private static EtcdSettings at(String endpoint, ClusterContexts contexts) {
        return contexts.sessions().standing().etcd().withEndpoints(List.of(new Endpoint(endpoint)));
    }

    private static Optional<EtcdSettings.Credentials> userForProd(ClusterContexts contexts, SettingValues flags) {
        Session command = contexts.resolver().overlay(contexts.sessions().standing(), flags);
        return contexts.sessions()
                .under(command, () -> contexts.logins().user("prod", List.of(new Endpoint("p:2379"))));
    }
}
