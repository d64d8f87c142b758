package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.patroni.EtcdAccess;
import dev.quorate.testing.patroni.PatroniCluster;
import dev.quorate.testing.patroni.PatroniNode;
import dev.quorate.testing.patroni.RowWriter;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Patroni keeps its primary while its cluster gets TLS, a new CA and new hosts. The operator runs each command at a terminal, and
 * takes every value, file and command for Patroni from what Quorate prints when it asks.
 */
@Tag("hosts")
@Tag("long")
@Timeout(1200)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PatroniChangesE2E {

    private static final String ROOT = "root:root-secret";
    private static final Pattern QUESTION =
            Pattern.compile("Continue\\? \\(yes/no\\)|Type the name '(\\S+)' to continue:");
    private static final Duration PATIENCE = Duration.ofMinutes(8);

    @TempDir
    private static Path home;

    private static HostedCluster cluster;
    private static PatroniCluster patroni;
    private static RowWriter writer;
    private static EtcdAccess access;

    /** What the operator does before answering a question. Returns whether there was anything to do. */
    @FunctionalInterface
    private interface Operator {
        boolean follows(String printed) throws IOException;
    }

    @BeforeAll
    static void start() throws IOException {
        cluster = HostedCluster.onFreshHosts(home, 6);
        cluster.up(HostedCluster.etcd(EtcdBinaries.V3_6) + "configuration: {tls: {clients: none, peers: none}}\n");
        List.of(
                        "role add patroni",
                        "role grant-permission patroni readwrite /service/ --prefix",
                        "user add patroni:patroni-secret",
                        "user grant-role patroni patroni",
                        "user add " + ROOT,
                        "auth enable --yes")
                .forEach(cluster::run);
        access = EtcdAccess.plain(IntStream.rangeClosed(1, 3)
                        .mapToObj(host -> cluster.address(host) + ":2379")
                        .toList())
                .withLogin("patroni", "patroni-secret");
        patroni = PatroniCluster.in(home.resolve("patroni")).start(access);
        writer = RowWriter.start(patroni);
    }

    @AfterAll
    static void stop() {
        try (var _ = cluster;
                var _ = patroni;
                var _ = writer) {
            System.out.println(patroni == null ? "" : patroni.logs());
        }
    }

    /** Each node learns of a pause through etcd, and confirms it there. */
    @AfterEach
    void assertPatroniStillUsesTheCluster() {
        assertThat(patroni.patronictl("pause", "--wait")).contains("Success");
        assertThat(patroni.patronictl("resume", "--wait")).contains("Success");
        writer.awaitMore(5);

        assertThat(patroni.demotions()).as(patroni.logs()).isEmpty();
        assertThat(patroni.primaries()).containsExactly(patroni.node("pg1"));
        assertThat(writer.refused()).isZero();
        assertThat(writer.lost()).isEmpty();
    }

    @Test
    @Order(1)
    void theClusterGetsTls() throws Exception {
        cluster.edit("clients: none, peers: none", "clients: mutual, peers: mutual");
        StringBuilder advice = new StringBuilder();

        int followed = atTerminal("cluster up", printed -> {
            if (!printed.contains("old settings will lose the cluster")
                    || printed.contains("You will be asked again")) {
                return false;
            }
            assertThat(printed).contains("name the files in cacert, cert, key");
            quorate(find(printed, "'(pki issue NAME --gateway)'").replace("NAME", "patroni"));
            Path exported = export(printed);
            for (String setting : List.of("cacert", "cert", "key")) {
                access = access.with(setting, install(setting, exported).toString());
            }
            access = access.with(find(printed, "Also set (\\w+) to true"), "true");
            reconfigure(printed);
            advice.append(printed);
            return true;
        });

        assertThat(followed).isOne();
        assertThat(quorate("member list")).doesNotContain("http://");
        access = access.without(find(advice.toString(), "After the switch, remove (\\w+)"));
        reconfigure(advice.toString());
    }

    @Test
    @Order(2)
    void theAuthorityIsReplaced() throws Exception {
        String before = Files.readString(cluster.directory().resolve("pki/ca.crt"));

        int followed = atTerminal("pki rotate-ca --soak 0s", printed -> {
            Matcher replace =
                    Pattern.compile("Replace its [^(]*\\(([a-z, ]+)\\)").matcher(printed);
            if (!replace.find()) {
                return false;
            }
            assertThat(printed).contains("needs no restart");
            if (replace.group(1).equals("cacert")) {
                copy(Path.of(find(printed, "the CA file (\\S+), which has both")), fileOf("cacert"));
                return true;
            }
            Path exported = export(printed);
            for (String setting : replace.group(1).split(", | and ", -1)) {
                install(setting, exported);
            }
            return true;
        });

        assertThat(followed).isEqualTo(2);
        assertThat(cluster.directory().resolve("pki/ca.crt")).content().doesNotContain(before);
    }

    @Test
    @Order(3)
    void allMembersMoveToNewHosts() throws Exception {
        String command = "cluster migrate etcd1=%s etcd2=%s etcd3=%s"
                .formatted(cluster.address(4), cluster.address(5), cluster.address(6));

        int followed = atTerminal(command, printed -> {
            if (!printed.contains("when the last of them goes away")) {
                return false;
            }
            reconfigure(printed);
            return true;
        });

        assertThat(followed).isOne();
        assertThat(quorate("member list"))
                .contains(cluster.address(4) + ":", cluster.address(5) + ":", cluster.address(6) + ":");
    }

    private static void reconfigure(String printed) {
        access = access.with("hosts", find(printed, "et hosts to (\\S+) and"))
                .with("protocol", find(printed, "and protocol to (\\w+)"));
        patroni.patronictl(find(printed, "run 'patronictl ([^']+)', restart Patroni on each node")
                .split(" "));
        for (PatroniNode node : patroni.nodes()) {
            node.configure(access);
            node.restart();
        }
        patroni.patronictl(
                find(printed, "on each node, and run 'patronictl ([^']+)'").split(" "));
    }

    private static Path export(String printed) throws IOException {
        Path directory = Files.createTempDirectory(home, "export").resolve("files");
        quorate(find(printed, "'(pki export NAME[^']*)'")
                .replace("NAME", "patroni")
                .replace("DIRECTORY", directory.toString()));
        return directory;
    }

    /** Patroni has copies, as on a host of its own. Quorate would update the exported files by itself. */
    private static Path install(String setting, Path exported) throws IOException {
        Path file = fileOf(setting);
        copy(exported.resolve(file.getFileName()), file);
        return file;
    }

    private static Path fileOf(String setting) {
        return home.resolve("patroni")
                .resolve(Map.of("cacert", "ca.crt", "cert", "patroni.crt", "key", "patroni.key")
                        .get(setting));
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.move(Files.copy(from, to.resolveSibling("copy")), to, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String find(String printed, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(printed);
        assertThat(found.find()).as("%s in: %s", pattern, printed).isTrue();
        return found.group(1);
    }

    /** Runs a command in a second console. */
    private static String quorate(String command) {
        return cluster.run(command + " --user " + ROOT).output();
    }

    /** Runs {@code command} and agrees to each question. Returns how often the operator had something to do before. */
    private static int atTerminal(String command, Operator operator) throws Exception {
        List<String> words = new ArrayList<>(List.of(BuiltProgram.PROGRAM));
        words.addAll(List.of(command.split(" ")));
        words.addAll(List.of("--user", ROOT));
        int followed = 0;
        try (TerminalDriver terminal = TerminalDriver.program(words)
                .size(500, 200)
                .timeout(Duration.ofMinutes(1))
                .environment("QUORATE_HOME", home.resolve("quorate").toString())
                .environment("HOME", home.toString())
                .start()) {
            for (int read = 0; awaitQuestion(terminal); ) {
                System.out.println(terminal.screen().text().strip());
                String printed = terminal.transcript().substring(read);
                followed += operator.follows(plain(printed)) ? 1 : 0;
                read += printed.length();
                answer(terminal);
            }
            assertThat(terminal.awaitExit()).as(terminal.screen().everything()).isZero();
        }
        return followed;
    }

    /** Returns false when the command has ended. */
    private static boolean awaitQuestion(TerminalDriver terminal) {
        Waits.await("the next question")
                .atMost(PATIENCE)
                .until(() -> !terminal.running()
                        || QUESTION.matcher(terminal.screen().cursorLine()).matches());
        return terminal.running();
    }

    private static void answer(TerminalDriver terminal) throws InterruptedException {
        Matcher question = QUESTION.matcher(terminal.screen().cursorLine());
        assertThat(question.matches()).isTrue();
        String answer = question.group(1) == null ? "yes" : question.group(1);
        terminal.type(answer).awaitCursorLine(question.group() + " " + answer);
        terminal.enter("");
    }

    /** Without control sequences and line breaks. */
    private static String plain(String printed) {
        return printed.replaceAll("\033\\[[0-9;?]*[a-zA-Z]", "").replaceAll("\\s+", " ");
    }
}
