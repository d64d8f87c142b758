package dev.quorate.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StoredPeerUrlsTest {

    private static final List<String> STORED = List.of("http://a:2380");

    @Test
    void findsAMemberThatWasSwitchedToTlsOnlyInItsSettings() {
        assertThat(StoredPeerUrls.mismatch(STORED, List.of("https://a:2380"))
                        .orElseThrow()
                        .remedy())
                .contains("back to http://");
    }

    @Test
    void acceptsOtherAddressesASecondSchemeAndAnUnknownList() {
        assertThat(StoredPeerUrls.mismatch(STORED, List.of("https://a:2380", "http://0.0.0.0:12380")))
                .isEmpty();
        assertThat(StoredPeerUrls.mismatch(List.of(), List.of("https://a:2380")))
                .isEmpty();
    }

    @Test
    void namesAnAddressThatWasChangedOnlyInTheSettings() {
        List<String> old = List.of("http://10.0.0.21:2380");
        List<String> changed = List.of("http://10.0.0.11:2380");

        assertThat(StoredPeerUrls.moved("etcd1", old, changed, changed)
                        .orElseThrow()
                        .remedy())
                .contains("member update etcd1 --peer-urls http://10.0.0.11:2380");
        assertThat(StoredPeerUrls.moved("etcd1", old, old, changed)).isEmpty();
        assertThat(StoredPeerUrls.moved("etcd1", List.of("http://etcd1:2380"), changed, changed))
                .isEmpty();
    }
}
