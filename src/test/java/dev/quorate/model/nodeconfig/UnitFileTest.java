package dev.quorate.model.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitFileTest {

    @Test
    void anEmptyAssignmentResetsAList() {
        UnitFile unit = UnitFile.parse("""
            [Service]
            Environment=A=1 B=2
            EnvironmentFile=/etc/one
            ExecStart=/usr/bin/etcd --name old
            # from here on a drop-in
            [Service]
            Environment=
            Environment=C=3
            EnvironmentFile=
            EnvironmentFile=-/etc/two
            ExecStart=
            ExecStart=/opt/etcd --name new
            """);

        assertThat(unit.environment()).isEqualTo(Map.of("C", "3"));
        assertThat(unit.environmentFiles()).containsExactly(Path.of("/etc/two"));
        assertThat(unit.command()).containsExactly("/opt/etcd", "--name", "new");
        assertThat(unit.faults()).isEmpty();
    }

    @Test
    void unsetVariablesAreRemovedFromFilesToo() {
        FoundSettings found = read("""
            [Service]
            UnsetEnvironment=ETCD_NAME
            UnsetEnvironment=
            UnsetEnvironment=ETCD_DATA_DIR ETCD_LOG_LEVEL=info ETCD_LOG_OUTPUTS=stderr
            Environment=ETCD_DATA_DIR=/x ETCD_LOG_LEVEL=warn
            EnvironmentFile=/e
            ExecStart=/usr/bin/etcd
            """, Map.of("/e", "ETCD_NAME=a\nETCD_DATA_DIR=/y\nETCD_LOG_OUTPUTS=stderr\n"));

        assertThat(found.settings())
                .isEqualTo(NodeSettings.NONE.with(Setting.NAME, "a").with(Setting.LOG_LEVEL, "warn"));
    }

    @Test
    void aSecondCommandWithoutAResetIsRefusedBySystemd() {
        assertThat(UnitFile.parse("[Service]\nExecStart=/usr/bin/etcd\n[Service]\nExecStart=/opt/etcd\n")
                        .faults())
                .containsExactly("systemd rejects the unit because it has 2 ExecStart= lines; add an empty ExecStart="
                        + " before the last one to reset the others");
    }

    @Test
    void aCommentBetweenContinuedLinesCountsForNothing() {
        assertThat(UnitFile.parse("""
            [Service]
            ExecStart=/usr/bin/etcd \\
              --name a \\
            # --data-dir /x \\
              --pre-vote
            """).command()).containsExactly("/usr/bin/etcd", "--name", "a", "--pre-vote");
    }

    @Test
    void withinAWordOnlyBracesAreFilledIn() {
        UnitFile unit =
                UnitFile.parse("[Service]\nExecStart=/usr/bin/etcd --a=$X --b=${X} $X $$X ${NONE} $NONE 'q ${X}'\n");

        assertThat(unit.words(Map.of("X", "one two")))
                .containsExactly("/usr/bin/etcd", "--a=$X", "--b=one two", "one", "two", "$X", "", "q one two");
        FoundSettings found = new ConfigurationReader(path -> Optional.empty()).read("etcd.service", """
            [Service]
            Environment=P=2380
            ExecStart=/usr/bin/etcd --listen-peer-urls=http://10.0.0.1:$P
            """);
        assertThat(found.faults())
                .containsExactly("systemd does not expand a variable without braces inside a word, so etcd receives"
                        + " --listen-peer-urls=http://10.0.0.1:$P");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, %p %N %n %i %j, etcd etcd etcd.service '' etcd",
        "etcd@n1, %p %i %N %n, etcd n1 etcd@n1 etcd@n1.service",
        "etcd-a@b-c, %p %P %i %I %j, etcd-a etcd/a b-c b/c a",
        "etcd, %H %l %%, h.example h %",
        "etcd, %t %S %E %m, /run /var/lib /etc %m",
    })
    void specifiersStandForWhatSystemdSays(String unit, String text, String filled) {
        assertThat(new UnitName(unit, Optional.of("h.example")).fill(text)).isEqualTo(filled.replace("''", ""));
    }

    @Test
    void dropInsFollowTheirNamesAndTheDirectoryThatCountsMore() {
        Map<Path, String> texts = new TreeMap<>(Map.of(
                Path.of("h/etc/systemd/system/etcd.service.d/20-b.conf"), "b of etc",
                Path.of("h/usr/lib/systemd/system/etcd.service.d/20-b.conf"), "b of lib",
                Path.of("h/usr/lib/systemd/system/etcd.service.d/10-a.conf"), "a",
                Path.of("h/etc/systemd/system/service.d/30-all.conf"), "all",
                Path.of("h/etc/systemd/system/other.service.d/40.conf"), "other",
                Path.of("h/etc/systemd/system/etcd.service.d/readme"), "readme"));

        assertThat(DropIns.among(texts).appendedTo(Path.of("h/lib/systemd/system/etcd.service"), "unit"))
                .isEqualTo("unit\na\nb of etc\nall");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /usr/bin/docker run --rm --net=host -v /srv/etcd:/srv/etcd -e ETCD_NAME=a reg/etcd:v3 /usr/local/bin/etcd | DOCKER
        /usr/bin/docker run -d --name etcd -e ETCD_NAME=a quay.io/coreos/etcd:v3.5.16 --data-dir /d              | DOCKER
        /usr/bin/docker run -dt -eETCD_NAME=a -v/data:/data -itw /d quay.io/coreos/etcd:v3.5.16                  | DOCKER
        /usr/bin/podman run --env ETCD_NAME=a --entrypoint /usr/local/bin/etcd reg/x --data-dir=/d               | PODMAN
        /bin/sh -c "exec docker run -e ETCD_NAME=a reg/etcd:v3"                                                  | DOCKER
        /bin/sh -c 'ETCD_NAME=a exec /usr/bin/etcd --data-dir /d'                                                |
        /bin/bash -ec "ulimit -n 65536; export ETCD_NAME=a; /usr/bin/etcd"                                       |
        /usr/bin/env ETCD_NAME=a /usr/bin/etcd                                                                   |
        /usr/bin/nice -n -5 /usr/bin/env ETCD_NAME=a etcd                                                        |
        """)
    void findsTheEtcdThatACommandStarts(String command, ProcessManager keeper) {
        FoundSettings found = read("[Service]\nExecStart=" + command + "\n", Map.of());

        assertThat(found.settings().get(Setting.NAME)).contains("a");
        assertThat(found.keeper()).isEqualTo(Optional.ofNullable(keeper));
    }

    @Test
    void aShellThatReadsAFileGivesItsVariables() {
        FoundSettings found = read(
                "[Service]\nExecStart=/bin/bash -c \"set -a; . /srv/etcd.env; exec /usr/bin/etcd --name=$NAME\"\n",
                Map.of("/srv/etcd.env", "export NAME=a # me\nETCD_LOG_LEVEL=\"warn\"\n"));

        assertThat(found.settings())
                .isEqualTo(NodeSettings.NONE.with(Setting.NAME, "a").with(Setting.LOG_LEVEL, "warn"));
        assertThat(found.faults()).isEmpty();
    }

    @Test
    void aContainerHasNoVariablesOfItsUnit() {
        FoundSettings found = read("""
            [Service]
            Environment=ETCD_DATA_DIR=/x ETCD_NAME=a
            ExecStart=/usr/bin/docker run -e ETCD_NAME --env-file /e reg/etcd:v3
            """, Map.of("/e", "ETCD_LOG_OUTPUTS='stderr'\n"));

        assertThat(found.settings())
                .isEqualTo(NodeSettings.NONE.with(Setting.NAME, "a").with(Setting.LOG_OUTPUTS, "'stderr'"));
        assertThat(found.faults())
                .containsExactly("line 1: docker does not remove quotes, so etcd receives ETCD_LOG_OUTPUTS='stderr'");
    }

    @ParameterizedTest
    @CsvSource({
        "/usr/bin/docker start -a etcd, starts a docker container",
        "/usr/bin/docker compose -f /srv/etcd.yml up, starts a docker container",
        "/usr/bin/systemctl stop etcd, is a unit that does not start etcd",
        "/usr/bin/docker run reg/nginx -v /srv/etcd:/srv/etcd, is a unit that does not start etcd",
        "/usr/bin/pkill etcd, is a unit that does not start etcd",
    })
    void refusesWhatDoesNotSayHowItsEtcdIsConfigured(String command, String why) {
        assertThatThrownBy(() -> read("[Service]\nExecStart=" + command + "\n", Map.of()))
                .hasMessageStartingWith("etcd.service " + why);
    }

    @Test
    void saysWhatKeepsEtcdFromStarting() {
        FoundSettings found = read("""
            [Service]
            Environment=ETCD_NAME=a ETCD_INITAL_CLUSTER=x ETCD_CLIENT_CERT_AUTH=yes
            ExecStart=/usr/bin/etcd --name a --inital-cluster x --client-cert-auth true
            """, Map.of());

        assertThat(found.faults())
                .containsExactly(
                        "etcd does not recognise ETCD_INITAL_CLUSTER and only logs a warning; did you mean"
                                + " ETCD_INITIAL_CLUSTER?",
                        "\"yes\" is not a valid value for --client-cert-auth; specify true or false",
                        "etcd has no flag --inital-cluster and will not start; did you mean --initial-cluster?",
                        "etcd will not start because \"true\" is not a flag",
                        "etcd refuses to start if both ETCD_NAME and --name are set; remove one of them",
                        "etcd refuses to start if both ETCD_CLIENT_CERT_AUTH and --client-cert-auth are set;"
                                + " remove one of them");
    }

    private static FoundSettings read(String unit, Map<String, String> files) {
        return new ConfigurationReader(path -> Optional.ofNullable(files.get(path.toString())))
                .read("etcd.service", unit);
    }

    @Test
    void theRootIsNoFile() {
        FoundSettings found =
                read("[Service]\nEnvironmentFile=/\nExecStart=/usr/bin/etcd --config-file / --name a\n", Map.of());

        assertThat(found.settings().get(Setting.NAME)).contains("a");
        assertThat(found.faults()).first().asString().contains("EnvironmentFile=/");
    }

    @Test
    void wordsKeepWhatCMarks() {
        assertThat(SystemdWords.lenient("a\\x20b \"c\\td\" 'e f'g \\q"))
                .isEqualTo(List.of("a b", "c\td", "e fg", "\\q"));
        assertThat(SystemdWords.strict("a \\q")).isEmpty();
        assertThat(SystemdWords.strict("a \"b")).isEmpty();
    }

    @Test
    void theSecondWordAfterAnAtSignIsOnlyAName() {
        UnitFile unit = UnitFile.parse("[Service]\nExecStart=-@/usr/bin/etcd etcd --name a\n");

        assertThat(unit.command()).containsExactly("/usr/bin/etcd", "--name", "a");
    }

    @Test
    void aContainerOfQuadletIsPodmans() {
        UnitFile unit = UnitFile.parse("""
                [Container]
                Image=registry.example/etcd:v3.5.16
                Environment=ETCD_NAME=a "ETCD_DATA_DIR=/x y"
                EnvironmentFile=/etc/etcd.env
                Exec=etcd --name b
                """);

        assertThat(unit.keeper()).contains(ProcessManager.PODMAN);
        assertThat(unit.command()).containsExactly("etcd", "--name", "b");
        assertThat(unit.variableFiles()).containsExactly(Path.of("/etc/etcd.env"));
    }
}
