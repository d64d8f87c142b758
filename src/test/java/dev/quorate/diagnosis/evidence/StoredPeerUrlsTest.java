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
}
