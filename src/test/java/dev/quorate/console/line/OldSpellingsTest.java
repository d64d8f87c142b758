package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What fingers remember of etcdctl 2 and of other tools is run as what it means today, or refused with today's command. */
class OldSpellingsTest {

    /** Nothing listens there: a line that is understood fails to connect, and no sooner. */
    private static final String NOWHERE = "127.0.0.1:1";

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ls              | in quorate, the command for ls is \"get --prefix --keys-only\"",
                "ls /a           | in quorate, the command for ls is \"get --prefix --keys-only\"",
                "etcdctl get k   | you do not need to type etcdctl in quorate",
                "compact 3       | ",
                "mem li          | ",
            })
    void runsWithARemark(String line, String remark) {
        Result result = program().runCommand(line);

        assertThat(result.error()).last().asString().doesNotContain("unknown command");
        assertThat(result.error()).anyMatch(told -> told.contains(NOWHERE));
        if (remark != null) {
            assertThat(result.error()).first().isEqualTo(remark);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rm a b          | to delete a key, run del KEY; with two keys, del deletes the range between them",
                "delete k        | to delete a key, run del KEY; with two keys, del deletes the range between them",
                "mk k v          | to create a key only if it does not exist, use: txn --compare 'create(\"KEY\") = \"0\"' --then 'put KEY VALUE'; put KEY VALUE also overwrites",
                "mkdir /a        | etcd has no directories; create the keys directly with put",
                "rmdir /a        | etcd has no directories; to delete all keys with a prefix, run del"
                        + " PREFIX --prefix",
                "setdir /a       | etcd has no directories; create the keys directly with put",
                "updatedir /a    | etcd has no directories; to keep expiring keys alive, run lease keep-alive LEASE",
                "update k v      | to create or update a key, run put KEY VALUE",
                "exec-watch k    | to run a command for each event, use watch KEY -- COMMAND",
                "set k v         | to write a key: put KEY VALUE",
                "migrate         | etcd 3.5 and newer do not keep v2 keys; use etcdctl 3.4 to migrate them",
                "gte k           | did you mean get?",
            })
    void isRefusedWithTodaysCommand(String line, String hint) {
        Result result = program().runCommand(line);

        assertThat(result.status()).isEqualTo(128);
        assertThat(result.output()).isEmpty();
        assertThat(result.error()).contains("Hint: " + hint);
    }

    private Program program() {
        return new Program(home).withEndpoints(NOWHERE).withTimeouts("500ms", "1s");
    }
}
