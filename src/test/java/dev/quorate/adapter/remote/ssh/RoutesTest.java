package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoutesTest {

    private static final HostKey KEY = new HostKey("ssh-ed25519", new byte[] {1, 2, 3});

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "etcd1, operator@etcd1",
        "root@10.0.0.1, root@10.0.0.1",
        "root@10.0.0.1:2222, root@[10.0.0.1]:2222",
        "[fd00::1]:2222, operator@[fd00::1]:2222",
        "root@fd00::1, root@fd00::1"
    })
    void readsAHostAsSshDoes(String word, String login) throws Exception {
        config("Host *", "User operator");

        assertThat(way(word)).containsExactly(login);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-oProxyCommand=x", "a b", "host:port", "host:70000", "user@", "@host"})
    void refusesWhatIsNoHost(String word) {
        assertThatThrownBy(() -> SshSettings.of(word)).hasMessage("invalid host '" + word + "'");
    }

    @Test
    void saysThatHostKeysAreCheckedWhateverTheConfigSays() throws Exception {
        config("Host etcd1", "StrictHostKeyChecking no", "UserKnownHostsFile /dev/null", "Host *", "User me");

        SshHop unchecked = hop("etcd1");
        SshHop standard = hop("etcd2");

        assertThat(unchecked.knownHosts().getFirst()).isEqualTo(home.resolve(".ssh/known_hosts"));
        assertThat(HostKeyMessages.question(unchecked, KEY))
                .isEqualTo("The host key of etcd1 (me@etcd1) is not known: " + KEY
                        + ". (quorate always checks host keys, although ~/.ssh/config sets StrictHostKeyChecking no"
                        + " and UserKnownHostsFile /dev/null.) Do you trust this key?");
        assertThat(HostKeyMessages.unknown(unchecked, KEY).hint()).contains("StrictHostKeyChecking no");
        assertThat(HostKeyMessages.question(standard, KEY))
                .isEqualTo("The host key of etcd2 (me@etcd2) is not known: " + KEY + ". Do you trust this key?");
        assertThat(HostKeyMessages.unknown(standard, KEY).hint()).doesNotContain("StrictHostKeyChecking");
    }

    @Test
    void jumpsAsTheConfigSaysFirstOfAllOverTheJumpsOwnJump() throws Exception {
        config(
                "Host *",
                "User me",
                "Host inner",
                "ProxyJump middle,last:2222",
                "Host middle",
                "HostName 10.0.0.2",
                "ProxyJump = outer",
                "Host last",
                "ProxyJump outer");

        assertThat(way("inner")).containsExactly("me@outer", "me@10.0.0.2", "me@[last]:2222", "me@inner");
        assertThat(logins(SshSettings.of("inner").withJump(Optional.of("none"))))
                .containsExactly("me@inner");
    }

    @Test
    void aCircleIsNamed() throws Exception {
        config("Host a", "ProxyJump b", "Host b", "ProxyJump a");

        assertThatThrownBy(() -> way("a")).hasMessageEndingWith("form a loop");
    }

    @Test
    void theFirstValueFoundCountsAndIdentitiesAddUp() throws Exception {
        Tools.require("ssh");
        config(
                "Host !secret *",
                "User first",
                "IdentityFile ~/.ssh/%h-%r",
                "Match exec \"true\"",
                "User matched",
                "Host *",
                "User second",
                "IdentityFile \"/keys/with blank\"");

        SshHop hop = routes().to(SshSettings.of("etcd1")).getFirst();

        assertThat(hop.user()).isEqualTo("first");
        assertThat(hop.identities()).containsExactly(home.resolve(".ssh/etcd1-first"), Path.of("/keys/with blank"));
        assertThat(way("secret")).containsExactly("matched@secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Include config",
                "Include ~/.ssh/config",
                "Include conf*",
                "Include *",
                "Host *\n  Include more",
                "Include more\nInclude more"
            })
    void anSshConfigThatIncludesItselfIsOneError(String line) throws Exception {
        config(line.split("\n"));
        Files.writeString(home.resolve(".ssh/more"), "Include one\n");
        Files.writeString(home.resolve(".ssh/one"), "Include mor[e]\n");

        assertThatThrownBy(() -> way("a"))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("includes itself");
    }

    @Test
    void aFileThatTwoIncludeIsNoCircle() throws Exception {
        config("Include one two", "Include none/*", "Include /dev/null");
        Files.writeString(home.resolve(".ssh/one"), "Include three\n");
        Files.writeString(home.resolve(".ssh/two"), "Include three\n");
        Files.writeString(home.resolve(".ssh/three"), "User me\n");

        assertThat(way("a")).containsExactly("me@a");
    }

    @Test
    void refusesFilesThatEachIncludeTheNextSeveralTimes() throws Exception {
        config("Include 0");
        for (int level = 0; level < 14; level++) {
            Files.writeString(
                    home.resolve(".ssh/" + level),
                    "Include %d\n".formatted(level + 1).repeat(2));
        }

        assertThatThrownBy(() -> way("a"))
                .hasMessageContaining("includes more than 5,000 files or 16 MiB, at 'Include");
    }

    private void config(String... lines) throws Exception {
        Files.createDirectories(home.resolve(".ssh"));
        Files.write(home.resolve(".ssh/config"), List.of(lines));
    }

    private SshHop hop(String word) throws InterruptedException {
        return routes().to(SshSettings.of(word)).getLast();
    }

    private Routes routes() {
        return new Routes(Map.of("HOME", home.toString(), "PATH", System.getenv("PATH")));
    }

    private List<String> way(String word) throws InterruptedException {
        return logins(SshSettings.of(word));
    }

    private List<String> logins(SshSettings settings) throws InterruptedException {
        return routes().to(settings).stream().map(SshHop::login).toList();
    }
}
