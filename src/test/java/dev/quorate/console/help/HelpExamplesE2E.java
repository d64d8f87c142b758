package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.feature.practice.sandbox.SandboxProcesses;
import dev.quorate.format.kubernetes.KubeSamples;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.SandboxTurn;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The examples in help, on one sandbox. All are explained, which is a dry run of those that change something. Those
 * that need no other hosts and no terminal, and end soon, are also run; {@link TypedExamplesE2E} runs the others.
 */
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(SandboxTurn.class)
class HelpExamplesE2E {

    /** A field that looks like a number, a size, a duration, a flag or a dash. Values of keys and settings, IDs and versions are text. */
    private static final Pattern VALUE_AS_TEXT = Pattern.compile(
            "\"(?!(setting|value|before|after|id|lease|serial|hash|etcdctl|api|\\w+_version)\")\\w+\":\"(-|true|false|yes|no|-?[\\d,]+(\\.\\d+)? ?(%|[kMG]?B|[mµ]?s|d|days)?)\"");

    /** Commands that change only local files or the session, and would fail a second time. */
    private static final Pattern ONCE = Pattern.compile(
            "context (save|delete)|pki (issue|request|renew|revoke)|cluster (init|export)|snapshot (save|restore|prune|drill)|kv export|recover collect|export-as|use|unlock|(un)?protect");

    @TempDir
    private static Path home;

    private static BuiltProgram quorate;
    private static CommandCatalog catalog;

    @BeforeAll
    static void start() throws Exception {
        quorate = new BuiltProgram(home);
        catalog = Catalogs.real(home.resolve("catalog"));
        BuiltProgram.Result started = run(preparation());
        assertThat(started.status()).as(started.error()).isZero();
    }

    /** Creates the sandbox and the keys that the examples need. */
    static String preparation() throws Exception {
        String objects = KubeSamples.all().stream()
                .filter(sample -> !sample.key().text().contains("masterleases"))
                .map(sample ->
                        "put " + sample.key() + " " + Quoting.of(sample.value().word()) + "\n")
                .collect(Collectors.joining());
        return "sandbox up\n" + objects + "put /app/limit 1\n".repeat(60) + "snapshot save backup.db\n";
    }

    @AfterAll
    static void stop() {
        SandboxProcesses.endAllBelow(home);
    }

    @Test
    @Order(1)
    void aScriptWithEveryStatementIsCheckedFirstAndRuns() throws Exception {
        EveryStatement.check(quorate, "sandbox");
    }

    @Tag("long")
    @Test
    @Order(2)
    void explainingEveryExampleChangesNothing() throws Exception {
        List<String> lines = catalog.commands().stream()
                .filter(command -> !command.hidden())
                .flatMap(command -> HelpExamples.of(command).stream())
                .filter(example -> !example.contains("rclone:"))
                .map(example -> "explain " + local(example).replaceFirst(" (\\||>+) [^']*$", "") + "\n")
                .toList();
        List<String> before = state();
        assertThat(lines).isNotEmpty();
        assertThat(before).anyMatch(line -> line.contains(", started, "));

        BuiltProgram.Result explained = run(String.join("", lines));

        assertThat(explained.error()).doesNotContain("internal error");
        assertThat(explained.output().lines().filter("effect:"::equals).count())
                .as(explained.error())
                .isEqualTo(lines.size());
        assertThat(state()).containsExactlyElementsOf(before);
    }

    /** Each example that only reads is also run with {@code -w jsonl}, so that a new table cannot give programs its numbers as text. */
    @Test
    @Order(3)
    void examplesRun() throws Exception {
        String script = ExampleScript.RUN.text(
                catalog, example -> withRows(example.startsWith("cluster init") ? example : local(example)));

        BuiltProgram.Result result = run(script.replace("694d77aa9e38260f", "$lease"));

        assertThat(result.error().lines().filter(line -> line.startsWith("Error")))
                .as(result.error())
                .isEmpty();
        assertThat(result.status()).isZero();
        List<String> rows = Files.readAllLines(home.resolve("rows.jsonl"));
        assertThat(rows).anyMatch(row -> row.contains("\"is_learner\":false")).hasSizeGreaterThan(100);
        assertThat(rows.stream().filter(VALUE_AS_TEXT.asPredicate())).isEmpty();
    }

    private static String withRows(String example) {
        Optional<ParsedCommand> plain = Optional.of(example)
                .filter(text -> !text.matches(".*( -w|[|<>$]|--live).*"))
                .map(text ->
                        new Binder(catalog).bindOrFail(Lexer.lex(text).lines().getFirst()));
        boolean repeatable = plain.filter(parsed -> parsed.command().effect() == Effect.READS
                        && parsed.command().repeatable()
                        && !ONCE.matcher(example).lookingAt())
                .isPresent();
        return repeatable ? "-w jsonl " + example + " >> rows.jsonl\n" + example : example;
    }

    /** The example with the names, addresses, paths and revisions of this test. */
    static String local(String example) {
        return example.replaceAll("^(snapshot (?:get|ls|put-back)) /backups/prod", "$1 backup.db")
                .replaceAll("--at (10:42|'20m ago')", "--at now")
                .replaceAll("\\bprod\\b", "sandbox")
                .replaceAll("\\b(10|203)\\.(?=\\d)", "127.")
                .replace("--period 30s", "--period 1s")
                .replace("3.5.37", EtcdBinaries.V3_5)
                .replace("3.6.18", EtcdBinaries.V3_6)
                .replace("staging --", "sandbox --")
                .replace("@vault", "@127.0.0.1")
                .replace(" /var/lib/", " ")
                .replaceAll("\\b(1200|5000)\\b", "50");
    }

    /** The cluster's content, its processes, and the files, except for those that running members and every line write. */
    private static List<String> state() throws Exception {
        List<String> state =
                new ArrayList<>(run("get '' --prefix --hex; member list; user list; role list; lease list; auth status")
                        .output()
                        .lines()
                        .toList());
        SandboxProcesses.below(home).forEach(process -> state.add("process " + process.pid()));
        try (Stream<Path> files = Files.walk(home)) {
            files.filter(Files::isRegularFile)
                    .filter(file -> !home.relativize(file)
                            .toString()
                            .matches("(output|error)\\d+|lines|.*(/member/|audit|sizes).*|.*log"))
                    .sorted()
                    .forEach(file -> state.add(file + " " + file.toFile().lastModified()));
        }
        return state;
    }

    private static BuiltProgram.Result run(String script) throws Exception {
        return run(quorate, script);
    }

    static BuiltProgram.Result run(BuiltProgram quorate, String script) throws Exception {
        Files.writeString(quorate.home().resolve("lines"), script);
        Path etcd = EtcdBinaries.etcd(EtcdBinaries.V3_6).getParent();
        return quorate.script(
                "cd && \"$QUORATE\" run lines --yes --keep-going",
                Map.of(
                        "PATH",
                        etcd + ":" + System.getenv("PATH"),
                        "QUORATE_CACHE",
                        etcd.getParent().getParent().toString(),
                        "VISUAL",
                        "true"),
                List.of());
    }
}
