package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RowLayoutTest {

    private record Disk(String host, long bytes, List<String> mounts, Optional<String> label) {}

    private static final List<Disk> DISKS = List.of(
            new Disk("etcd1", 2000, List.of("/", "/var"), Optional.of("data")),
            new Disk("etcd2", 0, List.of(), Optional.empty()));

    private static final RowLayout<Disk> COLUMNS = new RowLayout<Disk>()
            .text("host", Disk::host)
            .number("bytes", Disk::bytes)
            .headed("size")
            .shownAs(disk -> disk.bytes() + " B")
            .flag("empty", disk -> disk.bytes() == 0)
            .notInTable()
            .texts("mounts", " ", Disk::mounts)
            .optionalField("label", disk -> disk.label().map(Tree::of))
            .cell("note", disk -> disk.label().isEmpty() ? "no label" : "");

    @Test
    void theTreeHasTypedValuesUnderFieldNames() {
        var json = new ByteArrayOutputStream();

        new JsonRenderer(json::writeBytes, false).write(COLUMNS.tree(DISKS));

        assertThat(json.toString(StandardCharsets.UTF_8)).isEqualTo("""
                [{"host":"etcd1","bytes":2000,"empty":false,"mounts":["/","/var"],"label":"data"},\
                {"host":"etcd2","bytes":0,"empty":true,"mounts":[]}]""");
    }

    @Test
    void theTableHasTextUnderHeadings() {
        Table table = COLUMNS.table(DISKS);

        assertThat(table.columns()).containsExactly("host", "size", "mounts", "note");
        assertThat(table.rows())
                .containsExactly(List.of("etcd1", "2000 B", "/ /var", ""), List.of("etcd2", "0 B", "", "no label"));
    }

    @Test
    void readsARowOnlyWhenItIsWritten() {
        List<Disk> read = new ArrayList<>();
        Iterable<Disk> rows = new MappedRows<>(DISKS, disk -> {
            read.add(disk);
            return disk;
        });

        COLUMNS.tree(rows);
        COLUMNS.table(rows).rows().iterator().next();

        assertThat(read).containsExactly(DISKS.getFirst());
    }
}
