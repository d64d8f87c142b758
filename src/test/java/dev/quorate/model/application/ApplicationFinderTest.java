package dev.quorate.model.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationFinderTest {

    private static List<FoundApplication> found(String... keys) {
        ApplicationFinder finder = new ApplicationFinder();
        List.of(keys).forEach(finder::add);
        return finder.found();
    }

    @Test
    void findsEachClusterOfPatroniInAnyNamespace() {
        assertThat(found(
                        "/pg/main/leader",
                        "/service/citus/0/config",
                        "/pg/main/initialize",
                        "/service/citus/0/initialize"))
                .containsExactly(
                        new FoundApplication(Application.PATRONI, "/pg/main/"),
                        new FoundApplication(Application.PATRONI, "/service/citus/0/"));
    }

    @Test
    void doesNotTakeCommonNamesForPatroni() {
        assertThat(found("/service/web/config", "/service/web/leader", "/service/web/members/a", "/service/web/status"))
                .isEmpty();
        assertThat(found("/job/initialize", "/other/config", "/a/reinitialize", "/a/config"))
                .isEmpty();
    }

    @Test
    void findsApplicationsByTheirPrefixOrTheirMarkers() {
        assertThat(found("/registry/pods/default/a", "/secrets/core/keyring", "/secrets/core/lock/694d"))
                .containsExactly(
                        new FoundApplication(Application.KUBERNETES, "/registry/"),
                        new FoundApplication(Application.VAULT, "/secrets/"));
    }

    @Test
    void findsKubernetesBelowAnotherPrefix() {
        assertThat(found(
                        "/kubernetes.io/ranges/servicenodeports",
                        "/kubernetes.io/namespaces/kube-system",
                        "/backup/namespaces/kube-system"))
                .containsExactly(new FoundApplication(Application.KUBERNETES, "/kubernetes.io/"));
    }
}
