package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoundUnitTest {
    @ParameterizedTest
    @ValueSource(strings = {"", " \\\\", " \\\n"})
    void refusesAFlagThatSystemdIgnores(String end) {
        assertThatThrownBy(() -> unit(end).requireNotIgnored(Setting.NAME, "h"))
                .hasMessageContaining("does not pass --name to etcd");
    }

    @Test
    void aCommentDoesNotEndTheCommand() {
        assertThatCode(() -> unit(" \\\n# why").requireNotIgnored(Setting.NAME, "h"))
                .doesNotThrowAnyException();
    }

    @Test
    void anotherIgnoredFlagDoesNotBlockARestore() {
        assertThatCode(() -> unit("").requireNotIgnored(Setting.DATA_DIR, "h")).doesNotThrowAnyException();
    }

    @Test
    void refusesAVariableThatSystemdIgnores() {
        FoundUnit unit = FoundUnit.of("etcd", "[Service]\nEnvironmentFile=/e\nExecStart=/bin/etcd\n", "")
                .withFiles(Map.of(Path.of("/e"), "export ETCD_DATA_DIR=/d\n"));

        assertThatThrownBy(() -> unit.requireNotIgnored(Setting.DATA_DIR, "h"))
                .hasMessageContaining("/e on h does not pass ETCD_DATA_DIR");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETCD_CONFIG_FILE=/c.yml", "ARGS=--config-file=/c.yml"})
    void findsAConfigurationFileThatAFileOfVariablesNames(String line) {
        FoundUnit unit = FoundUnit.of("etcd", "[Service]\nEnvironmentFile=/e\nExecStart=/bin/etcd $ARGS\n", "")
                .withFiles(Map.of(Path.of("/e"), line));

        assertThat(unit.yamlFile()).contains(Path.of("/c.yml"));
        assertThatThrownBy(() -> unit.requireNotIgnored(Setting.NAME, "h"))
                .hasMessageContaining("/c.yml, which does not exist");
    }

    @Test
    void refusesYamlInAFileOfVariables() {
        FoundUnit unit = FoundUnit.of("etcd", "[Service]\nEnvironmentFile=/e\nExecStart=/bin/etcd\n", "")
                .withFiles(Map.of(Path.of("/e"), "data-dir: /d\n"));

        assertThatThrownBy(() -> unit.requireNotIgnored(Setting.DATA_DIR, "h"))
                .hasMessageContaining("/e on h is written in YAML");
    }

    @Test
    void searchesForABareProgramWhereItsScriptWould() {
        assertThat(script("PATH=/opt/etcd:$PATH\nexec etcd").searchedPrograms())
                .startsWith(Path.of("/opt/etcd/etcd"))
                .contains(Path.of("/usr/local/bin/etcd"));
        assertThat(script("/bin/etcd").searchedPrograms()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"$(paste -sd, /n)", "`paste -sd, /n`", "$(echo $(cat /n) | paste -sd,)"})
    void takesNoFlagOfAnotherProgramForOneOfEtcd(String computed) {
        FoundUnit unit = script("P=" + computed + "\netcd --initial-cluster $P --max-wals $P --name a");

        FoundSettings found = new ConfigurationReader(_ -> Optional.empty()).unit("etcd", unit.parsed());

        assertThat(found.faults()).isEmpty();
        assertThat(found.member()).contains("a");
    }

    @Test
    void theDropInForTheBootOrderIsNoPartOfItsSettings() {
        FoundUnit unit = FoundUnit.of(
                "etcd",
                "# /etcd.service\n[Service]\nRestart=no\n# /d/quorate-boot.conf\n[Service]\nRestart=always\n# /d/z.conf\n[Service]\nUser=e\n",
                "");

        assertThat(unit.service("Restart")).contains("no");
        assertThat(unit.user()).isEqualTo("e");
    }

    private static FoundUnit script(String text) {
        return FoundUnit.of("etcd", "[Service]\nExecStart=/start\n", "").withFiles(Map.of(Path.of("/start"), text));
    }

    private static FoundUnit unit(String end) {
        return FoundUnit.of("etcd", "[Service]\nExecStart=/bin/etcd" + end + "\n  --name=a\n", "");
    }
}
