package dev.quorate.console.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code export-as} prints is run by a real bash with a real etcdctl, on a cluster with TLS and a password. */
class ExportAsIT {
    private static final String PASSWORD = "hunter2 $x'";
    private static EtcdCluster etcd;

    @TempDir
    private static Path home;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_6)
                .mutualTls()
                .with("--bcrypt-cost=4")
                .start();
        bash("etcdctl " + String.join(" ", etcd.etcdctlFlags()) + " user add \"root:$ETCDCTL_PASSWORD\"");
        bash("etcdctl " + String.join(" ", etcd.etcdctlFlags()) + " auth enable");
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$(touch x) `touch x` $HOME; '\"\\",
                "*",
                "{a,b}",
                "~",
                "--prefix",
                "!! #",
                "a\nb\033[2J\u202e\udcff",
                "größe %s\\c"
            })
    void hostileKeysAndValuesArriveAsTheyAre(String text) {
        for (String form : List.of("etcdctl", "bash")) {
            String value = form.equals("bash") ? text + "\0" + "7" : text;

            assertThat(bash(exported(form + " put -- " + Quoting.of(text) + " " + Quoting.of(value))))
                    .isEqualTo("OK\n");

            assertThat(program()
                            .runScript("get --hex --print-value-only -- " + Quoting.of(text))
                            .output())
                    .isEqualTo(GoText.hex(RawText.bytes(value)) + "\n");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ls /same",
                "get /same --prefix --order descend --consistency S",
                "@cluster member list",
                "user get root",
                "txn --compare 'value(\"/same\") = \"a b\"' --then 'get /same' --else 'get none'",
                "txn <<END\n\nget /same\nEND\n",
                "lease timetolive 0x1f"
            })
    void etcdctlPrintsWhatTheLinePrints(String line) {
        program().runScript("put /same 'a b'");

        assertThat(bash(exported("etcdctl " + line)))
                .isNotEmpty()
                .isEqualTo(program().runScript(line).output());
    }

    @Test
    void namesAMemberByItsId() {
        String line = exported("etcdctl member update " + etcd.server(0).name() + " --peer-urls "
                + etcd.server(0).peerUrl());

        assertThat(bash(line)).contains("updated in cluster");
    }

    @Test
    void takesSecretsFromVariablesAndFilesFromStandardInput() throws IOException {
        Files.writeString(home.resolve("value"), "from a file");

        bash("SECRET_1=given ETCDCTL_ENDPOINTS=other:1; export ETCDCTL_ENDPOINTS\n"
                + exported("bash put /in/token hunter2"));
        bash(exported("etcdctl put /in/value @./value"));
        Files.writeString(home.resolve("lines"), "one\ntwo");
        bash("INPUT_FILE=lines\n" + exported("bash put /in/secret <<END\nhunter2\nmore\nEND\n"));

        assertThat(program().runScript("get /in/ --prefix --print-value-only").output())
                .isEqualTo("one\ntwo\ngiven\nfrom a file\n");
        assertThat(exported("bash put /in/token hunter2")).doesNotContain("export SECRET_1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "user add ann:hunter2",
                "user add ann --new-user-password hunter2",
                "make-mirror b:1 --dest-user a:hunter2",
                "txn --then 'put /token hunter2'",
                "put /token <<END\nhunter2\nEND\n",
                "lock a -- curl --password hunter2",
                "put url https://a:hunter2@b",
                "every 1s get a --user a:hunter2"
            })
    void printsNoSecret(String line) {
        assertThat(exported("bash " + line)).doesNotContain("hunter2");
        assertThat(exported("-w yaml bash " + line))
                .contains("quorate --context")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "del a --dry-run",
                "put a b --ttl 5",
                "get a -w table",
                "get $'a\\x00'",
                "txn --then $'get a\\ndel b'"
            })
    void refusesWhatEtcdctlWouldDoDifferently(String line) {
        assertThat(program().runScript("export-as etcdctl " + line))
                .returns(4, Program.Result::status)
                .returns("", Program.Result::output);
    }

    @Test
    void callsQuorateForWhatEtcdctlCannotDo() {
        String arguments =
                bash("quorate() { printf '%s\\0' \"$@\"; }\n" + exported("bash put --ttl 600 -- '/own *' -v"));

        new Program(home).with("ETCDCTL_PASSWORD", PASSWORD).run(arguments.split("\0"));

        assertThat(program().runScript("get '/own *'").output()).isEqualTo("/own *\n-v\n");
    }

    @Test
    void aPlaybookEvaluatesNothingInItsData() throws IOException {
        Tools.require("ansible-playbook");
        String value = "{{ 6 * 7 }} $HOME: #' {%\n- b creates=/";
        Files.writeString(home.resolve("play.yaml"), exported("ansible put /play " + Quoting.of(value)));

        bash("HOME=$PWD LC_ALL=C.UTF-8 ansible-playbook play.yaml </dev/null");

        assertThat(program().runScript("get /play --print-value-only").output()).isEqualTo(value + "\n");
    }

    private static String exported(String line) {
        Program.Result result = program().scriptSucceeds("export-as " + line);
        assertThat(result.toString()).doesNotContain("hunter2");
        return result.output();
    }

    private static Program program() {
        return new Program(home)
                .withLeadingOptions(etcd.etcdctlFlags())
                .withLeadingOptions(List.of("--user=root:" + PASSWORD));
    }

    private static String bash(String text) {
        String path = EtcdBinaries.etcdctl(EtcdBinaries.V3_6).getParent() + ":" + System.getenv("PATH");
        try {
            Path script = Files.writeString(home.resolve("script"), text);
            return Shell.run(
                    home,
                    List.of(
                            "env",
                            "LC_ALL=C",
                            "PATH=" + path,
                            "ETCDCTL_PASSWORD=" + PASSWORD,
                            "bash",
                            script.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
