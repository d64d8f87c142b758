package dev.quorate.adapter.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointListTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "127.0.0.1:2379            | 127.0.0.1:2379",
                "10.0.0.1                  | 10.0.0.1:2379",
                ":2379                     | 127.0.0.1:2379",
                "http://:2379              | 127.0.0.1:2379",
                "http://h                  | h:2379",
                "https://h:2379/           | h:2379",
                "h:2379/                   | h:2379",
                "http://h:2379/v3?x#y      | h:2379",
                "HTTPS://h:2379            | h:2379",
                "my_etcd_1:2379            | my_etcd_1:2379",
                "http://my_etcd:2379       | my_etcd:2379",
                "[::1]:2379                | [::1]:2379",
                "http://[fe80::1%25lo]:1   | [fe80::1%lo]:1",
                "[fe80::1%lo]:1            | [fe80::1%lo]:1",
                "http://user:pw@h:2379     | h:2379",
                "http://user:p@w@h:2379    | h:2379",
                "http://h:2379/v3@i        | h:2379",
                "http://u:pw@h:2379/v3@i   | h:2379",
                "unix:///run/e@1.sock      | /run/e@1.sock",
                "unix:///tmp/e.sock        | /tmp/e.sock",
                "unix:/tmp/e.sock          | /tmp/e.sock",
                "unix://localhost:2379     | localhost:2379",
                "unixs:e.sock              | e.sock",
                "\"http://h:2379\"         | h:2379",
                "'http://h:2379'           | h:2379",
                "'http://h:2379,'          | h:2379",
            })
    void takesWhatEtcdctlTakes(String text, String authority) throws BadUrlException {
        assertThat(EndpointList.parse(text)).singleElement().satisfies(endpoint -> {
            assertThat(endpoint.authority()).isEqualTo(authority);
            assertThat(endpoint.fault()).isEmpty();
            assertThat(endpoint.text()).doesNotContain("pw", "p@w", "\"", "'");
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "h:99999                 | port 99999 is out of range",
                "h:0                     | port 0 is out of range",
                "h:                      | port is missing after the colon",
                "h:port                  | must be a number",
                "http://h:-1             | must be a number",
                "a:1;b:1                 | separated by commas",
                "a:1 b:1                 | separated by commas",
                "::1                     | needs brackets",
                "http://::1:2379         | needs brackets",
                "[::1                    | closing bracket of the IPv6 address is missing",
                "[::1]2379               | bracket must be followed by a colon",
                "[h]:2379                | not an IPv6 address",
                "https:/h:2379           | two slashes",
                "http:h:2379             | two slashes",
                "tcp://h:2379            | or unixs, not tcp",
                "etcd://h:2379           | or unixs, not etcd",
                "http://                 | the host is missing",
                "2379                    | write HOST:2379",
                "user:pw@h:2379          | use --user instead",
                "a:b:c                   | too many colons",
                "h:2379/path             | must be a number",
                "h/path                  | invalid characters",
                "http://h^:1             | invalid characters",
                "unix://                 | the socket path is missing",
                "unix:                   | the socket path is missing",
                "a:1,\"b:1               | contains a quote",
            })
    void saysWhatIsWrong(String text, String reason) {
        assertThatThrownBy(() -> EndpointList.parse(text))
                .isInstanceOf(BadUrlException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("pw");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ",", " , ,", "\"\"", "''"})
    void namesAnEmptyList(String text) {
        assertThatThrownBy(() -> EndpointList.parse(text)).hasMessageStartingWith("no endpoint was specified");
    }

    @Test
    void passesOverSpacesAndEmptyOnes() throws BadUrlException {
        assertThat(EndpointList.parse("\"a:1, ,b:2,,'c:3' \"").stream().map(Endpoint::text))
                .containsExactly("a:1", "b:2", "c:3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://user:secret@h:1",
                "user:secret@h:1",
                "http://user:secret@h:99999",
                "http://user:sec,secret@h:1",
                "http://user:secret/@h:1",
                "a:1,http://user:secret@h:1,user:secret@b",
                "https:/user:secret@h",
                "//user:secret@h",
                "http://h:1;http://user:secret@h",
                "http://user:secret@h:1;http://user:secret@h",
                "http://h:1/x?http://user:secret@h",
                "unix://user:secret@socket",
                "http://user:secret@h@i"
            })
    void neverShowsAPassword(String text) {
        assertThat(EndpointList.shown(text)).doesNotContain("secret");
        assertThat(new Endpoint(text).text()).doesNotContain("secret");
        assertThat(new Endpoint(text).toString()).doesNotContain("secret");
    }

    @Test
    void knowsTlsByItsScheme() {
        assertThat(new Endpoint("HTTPS://h").secure()).isTrue();
        assertThat(new Endpoint("unixs:/s").secure()).isTrue();
        assertThat(new Endpoint("unix:/s").secure()).isFalse();
        assertThat(new Endpoint("https:/h").secure()).isFalse();
        assertThat(new Endpoint("unix:///run/e.sock").socket()).contains(Path.of("/run/e.sock"));
    }

    @Test
    void whatIsTooLongToBeAnUrlIsNoneAndShowsNoPassword() {
        assertThatThrownBy(() -> EndpointList.parse("http://h" + "a".repeat(3000) + ":2379"))
                .hasMessageContaining("longer than 2048 characters");

        Endpoint said = new Endpoint("http://user:pw" + "a".repeat(3000) + "@h:2379");
        assertThat(said.text()).isEqualTo("***@h:2379");
        assertThat(said.fault()).isPresent();
    }
}
