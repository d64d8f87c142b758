package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoldingTest {

    private static final List<String> WORDS = List.of(
            "etcd1",
            "8e9e05c52164694d",
            "https://10.20.30.41:2379",
            "https://etcd-1.example.internal:2380",
            "unreachable",
            "127.0.0.1:2379",
            "1.5 GB",
            "2026-12-01T05:02:00Z",
            "no response from 10.0.0.1:2379 within 2.0 s",
            "");

    @ParameterizedTest
    @ValueSource(
            strings = {"etcd1:/var/backups/etcd/prod/", "root@backup:22:/var/backups/", "rclone:s3:backups/etcd/prod/"})
    void keepsTheLocationOfARemoteFileWhole(String directory) {
        String name = directory + "prod-etcd1-20270107T231827Z.db";
        Table table = Table.leftAligned(
                List.of("name", "saved", "size"), List.of(List.of(name, "2027-01-07 23:18:27 UTC", "20 kB")));

        assertThat(Written.table(table, Surface.terminal(80))).contains(name);
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 80, 100, 200})
    void noTableCutsAWord(int width) {
        Random random = new Random(width);
        for (int round = 0; round < 200; round++) {
            List<String> row = Stream.generate(() -> WORDS.get(random.nextInt(WORDS.size())))
                    .limit(1 + random.nextInt(9))
                    .toList();
            List<String> columns = new ArrayList<>();
            row.forEach(cell -> columns.add("column " + columns.size()));

            String written = Written.table(Table.leftAligned(columns, List.of(row)), Surface.terminal(width));

            assertThat(written.lines()).allMatch(line -> line.length() <= width);
            row.stream()
                    .flatMap(cell -> Stream.of(cell.split("(?<=[ ,:])|(?<=/)(?!/)")))
                    .map(String::strip)
                    .forEach(word -> assertThat(written).contains(word));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://10.20.30.41:2379",
                "https://etcd-1.a-rather-long-zone.of-a-region.example.internal:2380",
                "etcd-1.a-rather-long-zone.of-a-region.example.internal:2380",
                "/srv/operator/.quorate/clusters/prod/snapshots/prod-20261201T050200Z.db",
                "before-removing-etcd1-of-production-20261201T050200Z.db",
                "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
            })
    void noTableSplitsAnAddressAnIdOrAFileName(String name) {
        for (int width = 20; width <= 160; width += 7) {
            Table table = Table.leftAligned(
                    List.of("one", "two", "three"), List.of(List.of(name, "in " + name + " now", "etcd1")));

            assertThat(Written.table(table, Surface.terminal(width)).split(Pattern.quote(name), -1))
                    .as("at %d columns", width)
                    .hasSize(3);
        }
    }

    @Test
    void foldsAfterCommasAndSpacesBeforeSlashesAndColons() {
        String list = "https://10.0.0.1:2379,https://10.0.0.2:2379";

        assertThat(list.substring(0, Folding.end(list, 30))).isEqualTo("https://10.0.0.1:2379,");
        assertThat(list.substring(0, Folding.end(list, 20))).isEqualTo("https://");
        assertThat("10.0.0.1:2379".substring(0, Folding.end("10.0.0.1:2379", 11)))
                .isEqualTo("10.0.0.1:");
    }

    @Test
    void foldsTalkAtSpacesAndLeavesLongWordsWhole() {
        assertThat(Folding.fold("next: start the member now", 12)).containsExactly("next: start", "the member", "now");
        assertThat(Folding.fold("x".repeat(30), 12)).containsExactly("x".repeat(30));
        assertThat(Folding.fold("", 12)).containsExactly("");
        assertThat(Folding.fold("  indented words here", 12)).containsExactly("  indented", "words here");
    }

    @Test
    void foldsTalkAfterALongWordToo() {
        assertThat(Folding.fold("cannot read /a/path/of/many/names: it is not a file", 12))
                .containsExactly("cannot read", "/a/path/of/many/names:", "it is not a", "file");
        assertThat(Folding.fold("exactlytwelv e", 12)).containsExactly("exactlytwelv", "e");
    }

    @Test
    void whatIsExpendableGivesWayFirst() {
        Table table = Table.leftAligned(
                        List.of("name", "latency", "role"), List.of(List.of("etcd1", "12.5 ms", "follower")))
                .withExpendable(List.of("latency"));

        assertThat(Written.table(table, Surface.terminal(24))).contains("ROLE").doesNotContain("LATENCY");
        assertThat(Written.table(table, Surface.terminal(40))).contains("ROLE", "LATENCY");
        assertThat(Written.table(table, Surface.PIPE)).contains("LATENCY");
    }
}
