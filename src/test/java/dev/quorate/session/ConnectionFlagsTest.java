package dev.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionFlagsTest {

    @TempDir
    Path home;

    /** A login is sent only to the cluster in use, so a command that merely names another cluster would run without it. */
    @Test
    void aLoginComesWithTheContextOfItsCommand() throws Exception {
        assertThat(flagsOf(Map.of(SettingName.CONTEXT, "prod", SettingName.USER, "root:secret")))
                .containsExactly(" --user root", " --context prod");
        assertThat(flagsOf(Map.of(SettingName.CONTEXT, "prod"))).isEmpty();
    }

    @Test
    void timeoutsAreCarried() throws Exception {
        assertThat(flagsOf(Map.of(SettingName.DIAL_TIMEOUT, "30s", SettingName.COMMAND_TIMEOUT, "1m")))
                .containsExactly(" --dial-timeout 30s", " --command-timeout 1m");
    }

    private List<String> flagsOf(Map<SettingName, String> line) throws Exception {
        var contexts = new ContextStore(new StateDirectory(home));
        contexts.save(new Context("prod", SettingValues.NONE.with(SettingName.ENDPOINTS, "10.0.0.1:2379")));
        var resolver = new SessionResolver(Map.of(), contexts);
        var sessions = new Sessions(resolver.forOneLine());
        return sessions.under(
                resolver.overlay(sessions.standing(), new SettingValues(line)), () -> ConnectionFlags.ofLine(sessions));
    }
}
