package dev.quorate.console.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplainIT {
    private static EtcdCluster etcd;

    @TempDir
    private Path home;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_7).start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @ParameterizedTest
    @Timeout(60)
    @CsvSource(
            delimiter = '|',
            value = {
                "put /k hunter2|KV.Put key=/k value=(7 bytes)",
                "put /k|standard input",
                "get /k --rev 2|key=/k revision=2",
                "get / --prefix|key=/ range_end=0",
                "del / --prefix|1 key would be deleted",
                "del /k|KV.DeleteRange",
                "txn --then \"del /k\"|request_delete_range={key=/k}",
                "user add ann:hunter2|Auth.UserAdd name=ann password=***",
                "watch /k|Watch.Watch key=/k",
                "lock a -- echo hi|echo hi",
                "lease keep-alive 1f|Lease.LeaseKeepAlive ID=1f",
                "top|Maintenance.Status",
                "edit /k|KV.Txn",
                "status --live|Maintenance.Status",
                "recover|Maintenance.Status",
                "host logs -f --hosts ann@192.0.2.1|would read the journal of etcd",
                "set command-timeout 30s|command-timeout: 5s -> 30s",
                "put /k v --dry-run=false|KV.Put"
            })
    void showsTheRequestsOfALineWithoutWriting(String line, String expected) {
        program().runScript("put /k before");
        String before = program()
                .runScript("get '' --prefix -w json; user list; lease list")
                .output();

        Program.Result explained = program().runScript("explain " + line);

        assertThat(explained.error()).isEmpty();
        assertThat(explained.output()).contains(expected).doesNotContain("hunter2");
        assertThat(program()
                        .runScript("get '' --prefix -w json; user list; lease list")
                        .output())
                .isEqualTo(before);
    }

    @Test
    void theNextLineWritesAgain() {
        assertThat(program().runScript("explain put /k a; put /k b; get /k").output())
                .endsWith("OK\n/k\nb\n");
    }

    @Test
    void failsIfTheLineWould() {
        assertThat(program().runScript("explain member remove nobody").error().getFirst())
                .contains("the dry run failed", "nobody");
        assertThat(program().runScript("get /k; explain gte /k"))
                .returns("", Program.Result::output)
                .returns(128, Program.Result::status);
    }

    @Test
    void saysWhatProtectionWouldDoAndLeavesIt() {
        program()
                .runScript(
                        "context save prod; protect prod; explain unprotect prod; context delete prod --dry-run --yes");

        assertThat(program().runScript("explain del '' --prefix --context prod").output())
                .contains("refused until the cluster is unlocked");
    }

    @Test
    void aDryRunSavesNoContext() {
        program().scriptSucceeds("context save rehearsed --dry-run");

        assertThat(program().runScript("context list").output()).doesNotContain("rehearsed");
    }

    @Test
    void aDryRunRenewsNoLease() {
        assertThat(program()
                        .runScript("lease keep-alive 1f --once --dry-run")
                        .error()
                        .getFirst())
                .contains("first change would be to renew the lease 1f");
    }

    @Test
    void aDryRunDescribesTheChangeOfEachLineAndSucceeds() {
        Program.Result result =
                program().runScript("set dry-run true; put /dry hunter2; user add dry:hunter2; get /dry; user list");

        assertThat(result.error())
                .satisfiesExactly(
                        put -> assertThat(put).endsWith("write the key /dry (7 bytes)"),
                        user -> assertThat(user).endsWith("add the user dry"));
        assertThat(result).returns("", Program.Result::output).returns(0, Program.Result::status);
    }

    @Test
    void aMemberIsFoundByTheBeginningOfItsId() {
        String id = program().runScript("member list").output().split(",", 2)[0];

        assertThat(program()
                        .runScript("explain member remove " + id.substring(0, 4))
                        .output())
                .contains("ID=" + id);
        assertThat(program()
                        .runScript("explain member remove " + id.substring(0, 3))
                        .output())
                .doesNotContain(id);
    }

    @Test
    void leavesTheSessionAsItIs() {
        program().runScript("context save other --endpoints 192.0.2.1:2379; use --none");

        Program.Result result = program()
                .runScript("explain use other; explain connect 192.0.2.2; explain set hex true; put /k v; get /k");

        assertThat(result.output()).contains("-> 192.0.2.1:2379").endsWith("OK\n/k\nv\n");
    }

    @Test
    void listsTheCommandsOfAScriptWithoutRunningThem() throws IOException {
        Files.writeString(home.resolve("inner"), "member remove x\n");
        Path script = Files.writeString(home.resolve("outer"), "put /script hunter2\nif quorum\ninclude inner\nend\n");

        String output =
                program().runScript("explain run " + script + "; get /script").output();

        assertThat(output)
                .contains("outer:1: put (writes)", "inner:1: member remove (destroys)")
                .doesNotContain("hunter2");
    }

    private Program program() {
        return new Program(home).withEndpoints(etcd.endpoints().getFirst().text());
    }

    @Test
    void checksTheValuesOfSettingsBeforeAScriptRuns() throws Exception {
        Program.Result result = program().runScript("put /first 1; set dry-run maybe");

        assertThat(result.error().toString()).contains("maybe", "nothing was run");
    }

    @Test
    void takesOnForASettingThatIsTrueOrFalse() throws Exception {
        program().scriptSucceeds("set dry-run on; put /on 1; set dry-run off; assert not exists /on");
    }

    @Test
    void saysThatAValueIsNoReferenceToASecretUnlessItIsQuoted() throws Exception {
        assertThat(program().runScript("put /sec @env:HOME; del /sec").error().toString())
                .contains("stored literally");
        assertThat(program().runScript("put /sec '@env:HOME'; del /sec").error().toString())
                .doesNotContain("stored literally");
    }
}
