package dev.quorate.change.recovery.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PatroniSettingsWarningsTest {

    private static final Bytes KEY = Bytes.of("/a/b/config");
    private static final String STANDBY = "{'standby_cluster':{'host':'east'}}";

    private static KeyValue config(String json, long revision) {
        return new KeyValue(KEY, Bytes.of(json.replace('\'', '"')), 2, revision, 1, 0);
    }

    private static PresentState present(String json, long revision, boolean ofMajority) {
        return new PresentState(
                Optional.empty(), Optional.of(Map.of(KEY, config(json, revision))), ofMajority, Optional.empty());
    }

    private static String warnings(String restored, PresentState present) {
        var scope = new PatroniScope(
                "/a/b/",
                Optional.of(config(restored, 5)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
        return String.join("\n", PatroniSettingsWarnings.of(List.of(scope), present));
    }

    private static String warnings(String restored, String now) {
        return warnings(restored, present(now, 9, true));
    }

    @Test
    void ignoresThePauseAndTheOrder() {
        assertThat(warnings("{'ttl':30,'loop_wait':10}", "{'loop_wait':10,'pause':true,'ttl':30}"))
                .isEmpty();
    }

    @Test
    void namesAChangeOfTheRoleInBothDirections() {
        assertThat(warnings(STANDBY, "{}")).contains("standby_cluster (comes back)", "has been promoted since");
        assertThat(warnings("{}", STANDBY)).contains("standby_cluster (is removed)", "has become a standby cluster");
    }

    @Test
    void namesTheSlotsThatPatroniWouldDrop() {
        assertThat(warnings(
                        "{'slots':{'same':null,'other':{'plugin':'a'}}}",
                        "{'permanent_slots':{'same':null,'added':null,'other':{'plugin':'b'}}}"))
                .startsWith("Stop Patroni")
                .contains("while it is paused: other.", "drops these permanent slots: added.");
    }

    @Test
    void showsNoSecretAndNoControlCharacter() {
        assertThat(warnings(
                        "{'p':{'archive_command':'KEY=secret1','password':1234,'work_mem':'4MB'},'\\u001b':1}",
                        "{'p':{'archive_command':'KEY=secret2','password':4321,'work_mem':'8MB'}}"))
                .contains("p.archive_command (changes)", "p.work_mem (now 8MB, restored 4MB)")
                .doesNotContain("secret", "1234", "\u001b");
    }

    @Test
    void doesNotTrustSettingsThatAreMissingDamagedOrPossiblyOutdated() {
        assertThat(List.of(
                        PresentState.UNKNOWN,
                        new PresentState(Optional.empty(), Optional.of(Map.of()), true, Optional.empty()),
                        present("{", 9, true),
                        present("{}", 4, true),
                        present(STANDBY, 5, false)))
                .allSatisfy(present -> assertThat(warnings(STANDBY, present))
                        .contains("could not compare them", "patroni.dynamic.json"));
    }
}
