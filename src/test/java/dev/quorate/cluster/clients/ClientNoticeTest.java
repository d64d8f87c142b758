package dev.quorate.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.application.Application;
import dev.quorate.model.application.FoundApplication;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.clients.SeenApplication;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientNoticeTest {

    private static final List<String> URLS = List.of("https://c:2379", "https://d:2379");
    private static final ClientChange MOVE = new AddressChange(List.of("https://a:2379"), URLS, Set.of(), URLS);
    private static final ClientChange SERVER_ONLY = new SchemeChange(URLS, Optional.of(Path.of("ca.crt")), false);

    private static String notice(ClientChange change, Application application) {
        var seen = new SeenApplication(new FoundApplication(application, "/a/"), 0, Duration.ZERO, false, List.of());
        return String.join(
                "\n", new ClientNotice(change, new ApplicationSurvey(List.of(seen), Optional.empty(), true)).lines());
    }

    @Test
    void onlyAClientThatDiscoversMembersIsKeptFromThePlainUrls() {
        assertThat(notice(SERVER_ONLY, Application.PATRONI)).contains("set use_proxies to true", "remove use_proxies");
        assertThat(notice(SERVER_ONLY, Application.VAULT)).doesNotContain("plain URLs");
    }

    @Test
    void calicoIsRestartedForANewCertificate() {
        assertThat(notice(new TrustChange(TrustChange.Kind.DROP_AUTHORITY, Path.of("ca.crt")), Application.CALICO))
                .contains("restart calico-node")
                .doesNotContain("needs no restart");
    }

    @Test
    void theCellsOfVitessGetTheNewAddresses() {
        for (ClientChange change : List.of(MOVE, SERVER_ONLY)) {
            assertThat(notice(change, Application.VITESS))
                    .contains(
                            "--topo-global-server-address",
                            "UpdateCellInfo --server-address https://c:2379,https://d:2379 CELL");
        }
    }

    @Test
    void anApplicationThatIgnoresALoneCaFileGetsACertificate() {
        assertThat(notice(SERVER_ONLY, Application.FLANNEL)).contains("--etcd-certfile", "pki issue");
        assertThat(notice(SERVER_ONLY, Application.VITESS)).contains("--topo-etcd-tls-cert", "pki issue");
        assertThat(notice(SERVER_ONLY, Application.MILVUS)).contains("etcd.ssl.tlsCert", "etcd.ssl.enabled");
        assertThat(notice(SERVER_ONLY, Application.VAULT)).doesNotContain("tls_cert_file", "pki issue");
    }

    @Test
    void adviceThatWasNotTriedSaysSo() {
        assertThat(notice(MOVE, Application.CALICO))
                .contains("Calico 3.32.1", "has not been tried", "https://docs.tigera.io");
        assertThat(notice(MOVE, Application.PATRONI)).doesNotContain("has not been tried");
    }
}
