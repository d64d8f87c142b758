package dev.quorate.feature.data.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code edit}, {@code tree}, key files and the output for terminals, on a real member. Editors are commands that change the file by themselves. */
class EditIT {

    private static EtcdCluster etcd;

    @TempDir
    private Path home;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    private Program program(String editor) {
        return new Program(home).with("EDITOR", editor).withTrailingOptions(etcd.etcdctlFlags());
    }

    private static void put(EtcdClient client, String key, String value) {
        client.keys().put(PutRequest.of(Bytes.of(key), Bytes.of(value)));
    }

    private String value(String key) {
        return program("").run("get", key, "--print-value-only").output();
    }

    @Test
    void writesWhatTheEditorChangedAndCanUndoIt() throws Exception {
        Path seen = home.resolve("seen");
        program("").run("put", "/edit/app.yaml", "limit: 1");

        Result edited = program(
                        "f() { stat -c '%a %n' \"$1\" > " + seen + "; sed -i 's/1/2/' \"$1\"; echo >> \"$1\"; }; f")
                .run("edit", "/edit/app.yaml");

        assertThat(edited.error()).containsExactly("wrote /edit/app.yaml");
        assertThat(value("/edit/app.yaml")).isEqualTo("limit: 2\n");
        String[] file = Files.readString(seen).strip().split(" ");
        assertThat(file[0]).isEqualTo("600");
        assertThat(file[1]).endsWith("value.yaml");
        assertThat(Path.of(file[1]).getParent()).doesNotExist();

        program("").run("kv", "revert", "--last", "--yes");
        assertThat(value("/edit/app.yaml")).isEqualTo("limit: 1\n");
    }

    @Test
    void writesNothingIfTheValueIsUnchangedOrTheEditorFails() {
        program("").run("put", "/edit/same", "1");

        assertThat(program("true").run("edit", "/edit/same").error())
                .containsExactly("the value is unchanged, so nothing was written");
        assertThat(program("false").run("edit", "/edit/same").error().getFirst())
                .contains("the editor \"false\" failed");
        assertThat(program("sed -i s/1/2/")
                        .run("edit", "/edit/same", "--dry-run")
                        .error())
                .containsExactly("dry run: edit was not run");
        assertThat(program("").run("get", "/edit/same", "-w", "fields").output())
                .contains("\"Version\" : 1");
    }

    @Test
    void keepsTheTextIfSomebodyElseChangedTheKey() throws Exception {
        program("").run("put", "/edit/shared", "1");
        String other = "%s --endpoints=%s put /edit/shared theirs >&2; sed -i s/1/mine/"
                .formatted(
                        EtcdBinaries.etcdctl(EtcdBinaries.V3_5),
                        etcd.endpoints().getFirst().text());

        Result edited = program(other).run("edit", "/edit/shared");

        assertThat(edited.status()).isNotZero();
        assertThat(edited.error().getFirst()).contains("while you were editing it; nothing was written");
        assertThat(value("/edit/shared")).isEqualTo("theirs\n");
        Path kept = Path.of(edited.error().getLast().replaceAll(".*your text is saved in (.*); edit.*", "$1"));
        assertThat(kept).hasContent("mine");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kept.getParent())))
                .isEqualTo("rwx------");
        Files.delete(kept);
        Files.delete(kept.getParent());
    }

    @Test
    void keepsTheTextIfTheEditorFailsAfterItWasSaved() throws Exception {
        program("").run("put", "/edit/crash", "1");

        Result edited = program("f() { printf mine > \"$1\"; false; }; f").run("edit", "/edit/crash");

        assertThat(value("/edit/crash")).isEqualTo("1\n");
        Path kept = Path.of(edited.error().getLast().replaceAll(".*your text is saved in (.*); edit.*", "$1"));
        assertThat(kept).hasContent("mine");
        Files.delete(kept);
        Files.delete(kept.getParent());
    }

    @Test
    void opensJsonIndentedAndStoresItInItsOwnStyle() throws Exception {
        Path seen = home.resolve("seen");
        String editor = "f() { cp \"$1\" " + seen + "; sed -i s/30/60/ \"$1\"; }; f";
        program("").run("put", "/edit/compact", "{\"ttl\":30,\"a\":[1.50,{}],\"s\":\"\\u00e9, {\\\"\"}");
        program("").run("put", "/edit/spaced", "{\"ttl\": 30, \"a\": [1, 2]}\n");

        program(editor).succeeds("edit", "/edit/compact");
        program(editor).succeeds("edit", "/edit/spaced");

        assertThat(Files.readString(seen)).isEqualTo("{\n  \"ttl\": 30,\n  \"a\": [\n    1,\n    2\n  ]\n}\n");
        assertThat(value("/edit/compact")).isEqualTo("{\"ttl\":60,\"a\":[1.50,{}],\"s\":\"\\u00e9, {\\\"\"}\n");
        assertThat(value("/edit/spaced")).isEqualTo("{\"ttl\": 60, \"a\": [1, 2]}\n\n");
        assertThat(program("sed -i 's/^ */ /'").succeeds("edit", "/edit/spaced").error())
                .containsExactly("the value is unchanged, so nothing was written");
    }

    @Test
    void doesNotStoreBrokenJsonOverValidJson() throws Exception {
        program("").run("put", "/edit/config", "{\"ttl\":30,\"wait\":10}");

        Result edited = program("sed -i s/30/60,/").fails("edit", "/edit/config");

        assertThat(edited.error().getFirst()).contains("not valid JSON", "line 2", "nothing was written");
        assertThat(value("/edit/config")).isEqualTo("{\"ttl\":30,\"wait\":10}\n");
        Path kept = Path.of(edited.error().getLast().replaceAll(".*your text is saved in (.*); edit.*", "$1"));
        assertThat(kept).hasFileName("value.json").content().contains("60,,");
        Files.delete(kept);
        Files.delete(kept.getParent());
    }

    @Test
    void createsAKeyAndRefusesBinaryValues() {
        assertThat(program("f() { printf new > \"$1\"; }; f")
                        .run("edit", "/edit/new")
                        .status())
                .isZero();
        assertThat(value("/edit/new")).isEqualTo("new\n");

        program("").run("put", "/edit/binary", "a\u0001b");
        assertThat(program("true").run("edit", "/edit/binary").error().getFirst())
                .contains("is not text");
    }

    @Test
    void showsKeysAsATreeAndOpensTheLargestPrefixFirst() {
        try (EtcdClient client = new GrpcClients().connect(etcd.longTimeoutSettings())) {
            for (int each = 10; each < 30; each++) {
                put(client, "/tree/pods/a/" + each, "x".repeat(1000));
                put(client, "/tree/events/" + each, "y");
            }
            put(client, "/tree/one", "z");
            put(client, "/tree/events/", "");
        }

        String all = program("").run("tree", "/tree/").output();
        assertThat(all.lines().map(line -> line.replaceAll(", [^,]* k?B$", "")))
                .containsExactly("/tree/, 42", "  events/, 21", "  one, 1", "  pods/, 20", "    a/, 20");
        assertThat(program("").run("tree", "/tree/", "--depth", "1").output())
                .contains("pods/")
                .doesNotContain("a/");
        assertThat(program("").run("tree", "/none").output()).startsWith("/none, 0");
    }

    @Test
    void anExportIsImportedWithItsDifferencesAndCanBeUndone() {
        String file = home.resolve("keys.yaml").toString();
        program("").succeeds("put", "/file/\udcff", "\0\udcfe");
        program("").succeeds("put", "/file/leased", "1", "--ttl", "10m");
        program("").succeeds("put", "/file/same", "1", "--ttl", "10m");
        String exported =
                program("").succeeds("get", "/file/", "--prefix", "--hex").output();
        assertThat(program("").succeeds("kv", "export", "/file/", file).errorText())
                .contains("exported 3 keys", "2 keys with a lease");
        assertThat(program("").fails("kv", "export", "/file/", file).errorText())
                .contains("already exists");
        program("").succeeds("del", "/file/\udcff");
        program("").succeeds("put", "/file/leased", "2", "--ignore-lease");
        program("").succeeds("put", "/file/new", "3");
        String changed =
                program("").succeeds("get", "/file/", "--prefix", "--hex").output();

        assertThat(program("").succeeds("kv", "import", file, "--dry-run").output())
                .contains("- /file/leased = 2 (lease", "+ /file/leased = 1 (lease")
                .doesNotContain("same", "new");
        assertThat(program("").fails("kv", "import", file).errorText()).contains("confirmation is required");
        assertThat(program("")
                        .succeeds("kv", "import", file, "--prefix", "/file/", "--delete", "--yes")
                        .output())
                .isEqualTo("3 keys changed\n");

        assertThat(program("").succeeds("get", "/file/", "--prefix", "--hex").output())
                .isEqualTo(exported);
        assertThat(program("").succeeds("get", "/file/leased", "-w", "json").output())
                .contains("\"lease\"");
        program("").succeeds("kv", "revert", "--last", "--yes");
        assertThat(program("").succeeds("get", "/file/", "--prefix", "--hex").output())
                .isEqualTo(changed);
    }

    @Test
    void anImportWritesNothingIfItsLastEntryIsInvalid() {
        String valid =
                IntStream.range(0, 300).mapToObj(key -> "/bad/" + key + ": 1\n").collect(Collectors.joining());
        Map<String, String> errors = Map.of(
                "/bad/7: 2",
                "line 301: the key /bad/7 is already on line 8",
                "/other: 2",
                "does not have the prefix /bad/",
                "/bad/z: '2",
                "not valid YAML",
                "/bad/z: " + "large ".repeat(300_000),
                "nothing was changed, because /bad/z");

        errors.forEach((last, error) -> {
            Result result = program("").runWith(valid + last, "kv", "import", "-", "--prefix", "/bad/", "--yes");

            assertThat(result.status()).isNotZero();
            assertThat(result.errorText()).contains(error);
            assertThat(program("").succeeds("get", "/bad/", "--prefix").output())
                    .isEmpty();
        });
    }

    @Test
    void searchesKeysAndValues() {
        program("").scriptSucceeds("put /find/a 1; put /find/b Timeout=5; put /find/timeout 7");

        assertThat(program("").succeeds("get", "/find/", "--search", "TIMEOUT").output())
                .isEqualTo("/find/b\nTimeout=5\n/find/timeout\n7\n");
        assertThat(program("")
                        .commandSucceeds("get /find/ --search timeout --keys-only --limit 1")
                        .output())
                .isEqualTo("/find/b\n\n");
        assertThat(program("")
                        .commandSucceeds("get /find/ --search timeout --count-only")
                        .output())
                .isEqualTo("2\n");
        assertThat(program("")
                        .commandFails("get /find/ --search none --fail-missing")
                        .status())
                .isEqualTo(7);
        assertThat(program("").fails("grep", "timeout").errorText()).contains("get PREFIX --search TEXT");
    }

    @Test
    void aTerminalGetsMoreDetailsThanAPipeOrEtcdctl() {
        String lease = program("").succeeds("lease", "grant", "1h30m").output().split(" ", -1)[1];
        program("").succeeds("put", "/shown/binary", "\0ab", "--lease", lease);
        program("").scriptSucceeds("user add ann --no-password; role add app; user grant-role ann app");
        Program terminal = program("").atTerminal();

        assertThat(terminal.succeeds("lease", "list").output()).containsPattern(lease + ".*1h30m.*/shown/binary");
        assertThat(terminal.succeeds("user", "list").output()).containsPattern("ann.*app");
        assertThat(terminal.succeeds("get", "/shown/binary").output())
                .contains("binary value, 3 bytes", "00 61 62", "|.ab|");
        assertThat(terminal.succeeds("get", "/shown/none").error()).containsExactly("key /shown/none does not exist");
        for (Program plain : List.of(program(""), program("").atTerminal().with(EtcdctlMode.VARIABLE, "1"))) {
            assertThat(plain.succeeds("lease", "list").output()).contains(lease).doesNotContain("/shown/");
            assertThat(plain.succeeds("user", "list").output()).contains("ann").doesNotContain("app");
            assertThat(plain.succeeds("get", "/shown/binary").output()).doesNotContain("bytes");
            assertThat(plain.succeeds("get", "/shown/none").error()).isEmpty();
        }
    }

    @Test
    void neverReplacesValidYamlByInvalidYaml() {
        program("").run("put", "/yaml/conf.yaml", "port: 5432");
        program("").run("put", "/yaml/conf", "host: db\nport: 5432\n");
        program("").run("put", "/yaml/text", "note: port 5432");

        for (String key : List.of("/yaml/conf.yaml", "/yaml/conf")) {
            assertThat(program("sed -i 's/5432/[5432/'").fails("edit", key).errorText())
                    .contains("not valid YAML (line");
            assertThat(value(key)).doesNotContain("[");
        }
        program("sed -i 's/port/[port/'").succeeds("edit", "/yaml/text");
    }

    @Test
    void putRefusesJsonThatWouldLoseItsQuotes() {
        assertThat(program("").runScript("put /first 1; put /j {\"ttl\":30}").errorText())
                .contains("without its double quotes");
        assertThat(program("").run("get", "/first").output()).isEmpty();
        assertThat(program("").runScript("let n = 30; put /j {\"ttl\":\"$n\"}").errorText())
                .contains("without its double quotes");
        assertThat(program("")
                        .runScript("put /j '{\"ttl\":30}'; put /j '{ttl:30}'; put /j [1]")
                        .error())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "jsonl"})
    void importsTheOutputOfGet(String format) throws IOException {
        program("")
                .scriptSucceeds("put /own/a 'x \"y\"\n'; put /own/b $'\\xff\\x00'; put /own/c ''; put /own/d '\\x41'");
        String before = program("").run("kv", "export", "/own/").output();
        Path file = Files.writeString(
                home.resolve("keys"),
                program("").run("get", "/own/", "--prefix", "-w", format).output());
        program("").succeeds("del", "/own/", "--prefix", "--yes");

        program("").succeeds("kv", "import", file.toString(), "--prefix", "/own/", "--yes");

        assertThat(program("").run("kv", "export", "/own/").output()).isEqualTo(before);
    }

    @Test
    void exportsNoYamlUnderTheNameOfAnotherFormat() {
        Path file = home.resolve("app.csv");

        assertThat(program("").fails("kv", "export", "", file.toString()).errorText())
                .contains("--prefix -w csv > " + file);
        assertThat(file).doesNotExist();
    }

    @Test
    void treeShowsTheLevelsOfASingleKey() {
        program("").run("put", "/one/db/host", "x");

        assertThat(program("").run("tree", "/one/").output()).contains("  db/, 1", "    host, 1");
    }
}
