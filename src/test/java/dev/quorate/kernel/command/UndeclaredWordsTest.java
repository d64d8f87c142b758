package dev.quorate.kernel.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndeclaredWordsTest {

    @ParameterizedTest
    @CsvSource({
        "mysql --password s -e x, mysql --password *** -e x",
        "mysql --password=s, mysql --password=***",
        "curl -u ann:s https://h, curl -u ann:*** https://h",
        "curl --user ann https://h, curl --user ann https://h",
        "curl https://ann:s@h/x, curl https://ann:***@h/x",
        "curl http://a:s@s@h/x, curl http://a:***@h/x",
        "env API_TOKEN=s x, env API_TOKEN=*** x",
        "env ETCDCTL_ENDPOINTS=http://root:s@h x, env ETCDCTL_ENDPOINTS=http://root:***@h x",
        "x --no-password y, x --no-password y",
        "systemctl enable etcd.service, systemctl enable etcd.service",
        "x --password, x --password"
    })
    void hidesSecretsAndNothingElse(String line, String shown) {
        assertThat(UndeclaredWords.shown(List.of(line.split(" ")))).containsExactly(shown.split(" "));
    }

    @Test
    void readsLongWordsOfShellCommands() {
        String text = "echo " + "x".repeat(100_000) + " \"" + "y".repeat(100_000) + "\"";

        assertThat(UndeclaredWords.ofShell(text)).isEqualTo(text);
    }
}
