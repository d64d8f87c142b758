package dev.quorate.model.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.hosts.TestHosts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What our reading of a unit, its drop-ins and its files says a program gets, against what the real systemd gives one. */
@Tag("hosts")
@Timeout(600)
class SystemdUnitsIT {

    private static final String UNIT = "etcd-look@a-b.service";
    private static final String FILE = "/run/etcd-look.env";
    private static final String PROGRAM = """
        #!/bin/sh
        for word in "$@"; do printf 'A%s\\n' "$(printf %s "$word" | base64 -w0)"; done
        env | grep '^ETCD_' | LC_ALL=C sort | sed 's/^/E/'
        """;

    private static TestHosts hosts;

    @BeforeAll
    static void boot() {
        hosts = TestHosts.fresh(1);
        put("/usr/local/bin/etcd", PROGRAM);
        hosts.run("etcd1", "chmod", "755", "/usr/local/bin/etcd");
    }

    /** A unit, two drop-ins and a file of variables. */
    record Variant(String unit, String first, String second, String file) {

        static Variant of(String unit) {
            return new Variant(unit, "", "", "ETCD_FILE=1\n");
        }
    }

    static List<Variant> variants() {
        String start = "ExecStart=/usr/local/bin/etcd";
        return List.of(
                Variant.of(
                        "Environment=ETCD_A=%i ETCD_B=%H ETCD_C=%p ETCD_D=%n ETCD_E=%N ETCD_F=%I ETCD_G=%j ETCD_H=%%\n"
                                + start),
                Variant.of("Environment=\"ETCD_A=two words\" 'ETCD_B=x' ETCD_C=a\"b c\"d BAD ETCD_D=$ETCD_A\n" + start),
                Variant.of("Environment=\"ETCD_A=a\\x41\\tb\" ETCD_B=c\\\\d\nEnvironment=\"ETCD_C=bad\\q\" ETCD_D=x\n"
                        + start),
                Variant.of("Environment=ETCD_A=1\nEnvironment=\nEnvironment=ETCD_B=2\n" + start),
                Variant.of("Environment=ETCD_A=1 ETCD_A=2\nUnsetEnvironment=ETCD_B\nEnvironment=ETCD_B=3\n" + start),
                Variant.of("Environment=ETCD_A=one \"ETCD_B=two words\"\n" + start
                        + " --a=$ETCD_A --b=${ETCD_A} $ETCD_B ${ETCD_B} $$ETCD_A $ETCD_NO ${ETCD_NO} \"q"
                        + " ${ETCD_B}\" 's $ETCD_B' a\\x20b %i"),
                Variant.of(start + " --a \\\n# a remark\n; another\n  --b \\\n\n--c"),
                new Variant(start + " --old", "ExecStart=\n" + start + " --new", "", ""),
                new Variant(
                        "Environment=ETCD_A=1\n" + start, "Environment=ETCD_A=2 ETCD_B=1", "Environment=ETCD_B=2", ""),
                new Variant(
                        "EnvironmentFile=" + FILE + "\nEnvironment=ETCD_FILE=unit\n" + start,
                        "",
                        "",
                        "ETCD_FILE=file\n"),
                new Variant(
                        "EnvironmentFile=" + FILE + "\n" + start,
                        "EnvironmentFile=\nEnvironmentFile=-/none",
                        "",
                        "ETCD_X=1\n"),
                new Variant("EnvironmentFile=" + FILE + "\n" + start + " $ETCD_X", "", "", FILES));
    }

    private static final String FILES = """
        export ETCD_EXPORT=n1
        ETCD_C=/var/lib/etcd   # data
        ETCD_V=http://${HOST}:2380
        ETCD_S='single'
        ETCD_M=a"b"c
        ETCD_Q="a" # c
        ETCD_QQ="a""b" d
        ETCD_L="one,\\
        two"
        ETCD_E=a\\nb\\$c
        ETCD_DE="a\\nb\\$c\\""
        ETCD_SP=a b \s
         ETCD_LEAD = x
        ETCD_CONT=a\\
          b
        ; remark
        # remark
        nonsense
        ETCD-BAD=1
        ETCD_SE='a\\b'
        ETCD_X="--one two"
        ETCD_TWICE=1
        ETCD_TWICE=2
        ETCD_EMPTY=
        """;

    @ParameterizedTest
    @MethodSource("variants")
    void aProgramGetsWhatWeSay(Variant variant) {
        String unit = "[Service]\nType=oneshot\nStandardOutput=file:/run/etcd-look.out\n" + variant.unit() + "\n";
        String directory = "/run/systemd/system/";
        put(directory + "etcd-look@.service", unit);
        put(directory + "etcd-look@.service.d/10.conf", "[Service]\n" + variant.first() + "\n");
        put(directory + UNIT + ".d/20.conf", "[Service]\n" + variant.second() + "\n");
        put(FILE, variant.file());
        hosts.run("etcd1", "rm", "-f", "/run/etcd-look.out");
        hosts.run("etcd1", "systemctl", "daemon-reload");
        hosts.run("etcd1", "systemctl", "start", UNIT);

        assertThat(read(unit, variant)).isEqualTo(output());
    }

    private static List<String> output() {
        return hosts.run("etcd1", "cat", "/run/etcd-look.out")
                .lines()
                .map(line -> line.startsWith("A")
                        ? "A" + new String(Base64.getDecoder().decode(line.substring(1)), StandardCharsets.UTF_8)
                        : line)
                .toList();
    }

    private static List<String> read(String unit, Variant variant) {
        Map<Path, String> dropIns = new LinkedHashMap<>();
        dropIns.put(Path.of("etcd-look@.service.d/10.conf"), "[Service]\n" + variant.first() + "\n");
        dropIns.put(Path.of(UNIT + ".d/20.conf"), "[Service]\n" + variant.second() + "\n");
        String text = DropIns.among(dropIns).appendedTo(Path.of(UNIT), unit);
        UnitFile parsed = UnitFile.parse(new UnitName("etcd-look@a-b", Optional.of("etcd1")).fill(text));
        ConfigurationVariables variables = parsed.variables();
        for (Path file : parsed.environmentFiles()) {
            if (file.toString().equals(FILE)) {
                variables = SystemdVariables.of(variant.file()).over(variables);
            }
        }
        variables = parsed.remaining(variables);
        List<String> lines = new ArrayList<>();
        List<String> words = parsed.words(variables.values());
        words.subList(1, words.size()).forEach(word -> lines.add("A" + word));
        variables.values().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("ETCD_"))
                .map(entry -> "E" + entry.getKey() + "=" + entry.getValue())
                .sorted()
                .forEach(lines::add);
        return lines;
    }

    private static void put(String path, String text) {
        String encoded = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        hosts.run(
                "etcd1",
                "sh",
                "-c",
                "mkdir -p \"$(dirname '" + path + "')\" && echo " + encoded + " | base64 -d > '" + path + "'");
    }
}
