package dev.quorate.model.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationEditTest {

    private static final Path UNIT = Path.of("/etc/systemd/system/etcd.service");
    private static final Path FILE = Path.of("/etc/etcd/settings");
    private static final Path SCRIPT = Path.of("/usr/local/bin/start-database");
    private static final String WITH_VARIABLES = "[Service]\nEnvironmentFile=" + FILE + "\nExecStart=/usr/bin/etcd\n";
    private static final String WITH_YAML = "[Service]\nExecStart=/usr/bin/etcd --config-file " + FILE + "\n";
    private static final String WITH_SCRIPT = "[Service]\nExecStart=" + SCRIPT + "\n";
    private static final EtcdVersion V3_5 = EtcdVersion.parse("3.5.30").orElseThrow();

    static Stream<Arguments> filesAsPeopleSaveThem() {
        return Stream.of(
                Arguments.of(WITH_VARIABLES, "# ours\nETCD_NAME=a\n\nETCD_INITIAL_CLUSTER_STATE=%s\nETCDCTL_KEY=/k\n"),
                Arguments.of(WITH_VARIABLES, "ETCD_NAME=a\r\nETCD_INITIAL_CLUSTER_STATE=\"%s\"\r\n# end\r\n"),
                Arguments.of(WITH_VARIABLES, "\uFEFF# ours\nETCD_NAME=a\n  ETCD_INITIAL_CLUSTER_STATE = '%s'"),
                Arguments.of(
                        WITH_VARIABLES,
                        "#ETCD_INITIAL_CLUSTER_STATE=new\nETCD_NAME=a\nETCD_INITIAL_CLUSTER_STATE=%s  \n"),
                Arguments.of(
                        WITH_VARIABLES, "ETCD_INITIAL_CLUSTER_STATE=new\nETCD_NAME=a\nETCD_INITIAL_CLUSTER_STATE=%s\n"),
                Arguments.of(WITH_YAML, "---\nname: a\ninitial-cluster-state: %s # once\n"),
                Arguments.of(WITH_YAML, "\uFEFFinitial-cluster-state: '%s'\r\nname: a"),
                Arguments.of(WITH_YAML, "name: a\n# initial-cluster-state: new\ninitial-cluster-state:   \"%s\""),
                Arguments.of(WITH_YAML, "{\n  \"initial-cluster-state\": \"%s\",\n  \"name\": \"a\"\n}\n"),
                Arguments.of(WITH_SCRIPT, "export ETCD_NAME=a\nexport ETCD_INITIAL_CLUSTER_STATE=\"%s\" # once\n"),
                Arguments.of(WITH_SCRIPT, "STATE=%s\nexport ETCD_NAME=a ETCD_INITIAL_CLUSTER_STATE=${STATE}"));
    }

    @ParameterizedTest
    @MethodSource("filesAsPeopleSaveThem")
    void changesOnlyTheValue(String unit, String file) {
        MemberTexts before = texts(unit)
                .with(SCRIPT, "#!/bin/sh\n. " + FILE + "\nexec /opt/etcd/etcd\n")
                .with(FILE, file.formatted("new"));

        MemberTexts after = edit(before, "name=a", "initial-cluster-state=existing");

        assertThat(after).isEqualTo(before.with(FILE, file.formatted("existing")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[Service]\r\nExecStart=/usr/bin/etcd --name a \\\r\n  --initial-cluster-state %s\r\nNice=-5",
                "\uFEFF[Service]\nExecStart=/usr/bin/etcd --name=a --initial-cluster-state=%s\n",
                "[Service]\nEnvironment=\"ETCD_NAME=a\" \"ETCD_INITIAL_CLUSTER_STATE=%s\" TZ=UTC\nExecStart=/usr/bin/etcd\n",
                "[Service]\nExecStart=/bin/bash -c \"GOMAXPROCS=4 /usr/bin/etcd --name a --initial-cluster-state %s\"\n",
                "[Service]\nExecStart=/usr/bin/etcd --name a --initial-cluster-state %s\nExecStartPost=/bin/note --initial-cluster-state new\n"
            })
    void changesOnlyTheValueInAUnit(String unit) {
        assertThat(edit(texts(unit.formatted("new")), "name=a", "initial-cluster-state=existing"))
                .isEqualTo(texts(unit.formatted("existing")));
    }

    @Test
    void keepsAnEmptyFlagUnlessTheVersionRefusesIt() {
        String unit = "[Service]\nExecStart=/usr/bin/etcd --name a --wal-dir=%s\n";

        assertThat(edit(texts(unit.formatted(" --log-package-levels=")), "name=a"))
                .isEqualTo(texts(unit.formatted("")));
        assertThat(edit(texts(unit.formatted("")), "name=a", "wal-dir=/log")).isEqualTo(texts(unit.formatted("/log")));
    }

    @Test
    void editsTheFlagsOfAWrapperScript() {
        String script = "#!/bin/bash\nulimit -n 9000\nexec /opt/etcd/etcd \\\n  --name a \\\n%s  --log-level \"%s\"\n";
        MemberTexts before = texts(WITH_SCRIPT).with(SCRIPT, script.formatted("  --max-wals 3 \\\n", "info"));

        assertThat(edit(before, "name=a", "log-level=warn").text(SCRIPT)).isEqualTo(script.formatted("", "warn"));
        assertThat(edit(before, "name=a", "log-level=info", "max-wals=3", "cors=*")
                        .text(SCRIPT))
                .isEqualTo(script.formatted("  --max-wals 3 \\\n  --cors=\"*\" \\\n", "info"));
        assertThat(before.withProgram(Path.of("/opt/new/etcd")).text(SCRIPT))
                .isEqualTo(before.text(SCRIPT).replace("/opt/etcd/etcd", "/opt/new/etcd"));
    }

    @Test
    void addsAndRemovesLinesInTheStyleOfTheFile() {
        MemberTexts variables = texts(WITH_VARIABLES).with(FILE, "# ours\r\nETCD_MAX_WALS=3\r\nETCD_NAME=\"a\"");
        MemberTexts yaml = texts(WITH_YAML)
                .with(FILE, "name: a\nmax-wals: 3\npeer-transport-security:\n    key-file: /k\n# end\n");

        assertThat(edit(variables, "name=a", "log-level=warn").text(FILE))
                .isEqualTo("# ours\r\nETCD_NAME=\"a\"\r\nETCD_LOG_LEVEL=\"warn\"");
        assertThat(edit(yaml, "name=a", "peer-key-file=/k", "peer-cert-file=/c").text(FILE))
                .isEqualTo("name: a\npeer-transport-security:\n    cert-file: /c\n    key-file: /k\n# end\n");
    }

    @Test
    void editsTheRightOneOfTwoKeysWithTheSameName() {
        String yaml = "name: a\nclient-transport-security:\n  key-file: %s\npeer-transport-security:\n  key-file: /k\n";

        assertThat(edit(
                                texts(WITH_YAML).with(FILE, yaml.formatted("/k")),
                                "name=a",
                                "peer-key-file=/k",
                                "key-file=/own")
                        .text(FILE))
                .isEqualTo(yaml.formatted("/own"));
    }

    @Test
    void anotherSpellingIsNoDifference() {
        MemberTexts before = texts(WITH_VARIABLES)
                .with(FILE, "ETCD_CLIENT_CERT_AUTH=True\nETCD_INITIAL_CLUSTER=b=http://b:2380,a=http://a:2380\n");

        assertThat(edit(
                        before,
                        "name=default",
                        "client-cert-auth=true",
                        "initial-cluster=a=http://a:2380,b=http://b:2380"))
                .isEqualTo(before);
    }

    @Test
    void overridesTheUnitOfAPackageInsteadOfEditingIt() {
        Path packaged = Path.of("/usr/lib/systemd/system/etcd.service");
        MemberTexts before = new MemberTexts(new UnitName("etcd", Optional.of("h")), List.of(packaged), Map.of())
                .with(packaged, WITH_VARIABLES + "Environment=ETCD_NAME=%H\n")
                .with(FILE, "# ETCD_NAME=\"hostname\"\n");

        assertThat(edit(before, "name=a")).isEqualTo(before.with(FILE, "# ETCD_NAME=\"hostname\"\nETCD_NAME=a\n"));
    }

    @Test
    void anUpgradeKeepsTheOptionsOfTheHostUnderTheirNewNames() {
        MemberTexts before = texts("[Service]\nExecStart=/usr/bin/etcd --name a --proxy=off --max-wals=9"
                + " --experimental-watch-progress-notify-interval=5s\n");
        var wanted = new ConfigurationEdit.Wanted(
                settings("name=a", "max-wals=3"), EtcdVersion.parse("3.7.0").orElseThrow(), Set.of(), _ -> true);

        ConfigurationEdit edit = ConfigurationEdit.of(before, wanted);

        assertThat(edit.failed()).isEmpty();
        assertThat(edit.texts().text(UNIT))
                .isEqualTo(
                        "[Service]\nExecStart=/usr/bin/etcd --name a --watch-progress-notify-interval=5s --max-wals=9\n");
    }

    @Test
    void reportsASettingThatItCannotEdit() {
        MemberTexts before = texts(WITH_YAML).with(FILE, "{name: a, max-wals: 3}\n");

        ConfigurationEdit edit = ConfigurationEdit.of(before, wanted("name=a", "max-wals=4"));

        assertThat(edit.failed()).containsExactly("set max-wals to 4");
        assertThat(edit.texts()).isEqualTo(before);
    }

    @Test
    void changesASettingOfAUnitInTheDropInThatSetsIt() {
        Path dropIn = Path.of("/etc/systemd/system/etcd.service.d/limits.conf");
        MemberTexts before = new MemberTexts(new UnitName("etcd", Optional.empty()), List.of(UNIT, dropIn), Map.of())
                .with(UNIT, WITH_VARIABLES + "LimitNOFILE=1\n")
                .with(dropIn, "[Service]\r\nLimitNOFILE = 2\r\n");

        assertThat(before.withUnitSetting("LimitNOFILE", new UnitLines("LimitNOFILE=3\n")))
                .isEqualTo(before.with(dropIn, "[Service]\r\nLimitNOFILE = 3\r\n"));
    }

    private static MemberTexts texts(String unit) {
        return new MemberTexts(new UnitName("etcd", Optional.empty()), List.of(UNIT), Map.of(UNIT, unit));
    }

    private static MemberTexts edit(MemberTexts texts, String... options) {
        ConfigurationEdit edit = ConfigurationEdit.of(texts, wanted(options));
        assertThat(edit.failed()).isEmpty();
        assertThat(ConfigurationEdit.of(edit.texts(), wanted(options)))
                .as("a second edit")
                .isEqualTo(edit);
        return edit.texts();
    }

    private static ConfigurationEdit.Wanted wanted(String... options) {
        return new ConfigurationEdit.Wanted(settings(options), V3_5, Set.of(), _ -> false);
    }

    private static NodeSettings settings(String... options) {
        NodeSettings settings = NodeSettings.NONE;
        for (String option : options) {
            String[] parts = option.split("=", 2);
            settings = settings.with(Setting.ofFlag(parts[0]).orElseThrow(), parts[1]);
        }
        return settings;
    }
}
