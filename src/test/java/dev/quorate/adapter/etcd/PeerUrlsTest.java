package dev.quorate.adapter.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerUrlsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:24481",
                "http://127.0.0.1",
                "http://127.0.0.1:",
                "http://:2380",
                "http://127.0.0.1:0",
                "http://127.0.0.1:99999",
                "http://127.0.0.1:23x",
                "http://127.0.0.1:2380/",
                "http://127.0.0.1:2380/path",
                "http://127.0.0.1:2380?x",
                "http://127.0.0.1:2380#x",
                "http://user:pw@127.0.0.1:2380",
                "tcp://127.0.0.1:2380",
                "HTTPX://127.0.0.1:2380",
                "http:/127.0.0.1:2380",
                "http//127.0.0.1:2380",
                "://127.0.0.1:2380",
                "http://::1:2380",
                "http://[::1:2380",
                "http://[::1]",
                "http://[fe80::1.]:2380",
                "http://[1:2:3]:2380",
                "http://a b:2380",
                "http://a:2380;http://b:2380",
                "http://a:2380 http://b:2380",
                "http://a:2380,",
                ",http://a:2380",
                "http://a:2380,,http://b:2380",
                "http://a:2380,b:2380",
                "http://a:2380,http://a:2380",
                "http://a:2380,https://A:2380",
                "unix:///tmp/sock",
                "unix:sock",
                "\"http://a:2380\"",
                "http://a\u0000b:2380",
                " ",
                ""
            })
    void refusesWhatEndsTheOtherMembersOrCannotBeReached(String text) {
        assertThatThrownBy(() -> PeerUrls.parse(text))
                .isInstanceOf(OperatorException.class)
                .hasMessageMatching("(?s).*(nothing was changed|member peer urls not provided)")
                .hasMessageNotContaining("pw");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://127.0.0.1:2380",
                "https://etcd-1.example.com:2380",
                "https://[2001:db8::1]:2380",
                "http://my_etcd:2380",
                "unix://localhost:2380",
                "unixs://localhost:2380",
                "http://a:2380,http://b:2380"
            })
    void takesWhatEtcdTakes(String text) {
        assertThat(String.join(",", PeerUrls.parse(text).list())).isEqualTo(text);
    }

    @Test
    void spacesAndLetterCaseOfTheSchemeAreNotSent() {
        assertThat(PeerUrls.parse(" HTTP://a:2380 , https://b:2380").list())
                .containsExactly("http://a:2380", "https://b:2380");
    }

    /** {@code %et} is a broken escape to the other members, which it ends. */
    @Test
    void theZoneOfAnAddressIsSentEscaped() {
        assertThat(PeerUrls.parse("http://[fe80::1%eth0]:2380,http://[fe80::2%25eth0]:2380")
                        .list())
                .containsExactly("http://[fe80::1%25eth0]:2380", "http://[fe80::2%25eth0]:2380");
    }
}
