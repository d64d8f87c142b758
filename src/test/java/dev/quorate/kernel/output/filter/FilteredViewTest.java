package dev.quorate.kernel.output.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.ViewWriter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilteredViewTest {

    private static final TableView MEMBERS = new TableView() {
        @Override
        public Tree tree() {
            throw new IllegalStateException("the rows are printed, not the tree");
        }

        @Override
        public Table table() {
            return new Table(
                            List.of("name", "DB SIZE", "LAG", "db in use"),
                            List.of(
                                    List.of("etcd1", "9.5 MB", "1m", "1 B"),
                                    List.of("etcd2", "25 MB", "30s", "2 B"),
                                    List.of("etcd3", "900 kB", "", "3 B")))
                    .withCaption("3 members");
        }
    };

    @Test
    void aPlainNumberIsComparedWithTheValueOfACell() {
        Table table = new Table(
                List.of("cert"),
                List.of(
                        new Cells().cell(Cell.of(5).shownAs("5 days")),
                        new Cells().cell(Cell.of(1824).shownAs("1824 days")),
                        new Cells().cell(Cell.NONE.shownAs("-"))));

        assertThat(new TableFilter.Where("cert", Comparison.LESS.with("30"))
                        .apply(table)
                        .rows())
                .containsExactly(List.of("5 days"));
        assertThat(new TableFilter.Where("cert", Comparison.GREATER.with("30"))
                        .apply(table)
                        .rows())
                .containsExactly(List.of("1824 days"));
    }

    private static String written(OutputFormat format, TableFilter... filters) {
        var out = new ByteArrayOutputStream();
        new ViewWriter(out, Surface.PIPE).write(new FilteredView(MEMBERS, List.of(filters)), format);
        return out.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "name, =, etcd1, etcd1",
        "name, !=, etcd1, etcd2 etcd3",
        "name, ~, [12]$, etcd1 etcd2",
        "name, !~, [12]$, etcd3",
        "db-size, >, 9500000, etcd2",
        "DB_SIZE, >=, 9.5MB, etcd1 etcd2",
        "db size, <, 1 MB, etcd3",
        "lag, <, 60, etcd2",
        "lag, <=, 60s, etcd1 etcd2",
        "na, =, etcd2, etcd2",
    })
    void keepsRowsByTheMeaningOfTheirCells(String column, String comparison, String value, String names) {
        var where = new TableFilter.Where(
                column, Comparison.of(comparison).orElseThrow().with(value));

        assertThat(written(OutputFormat.AUTO, where, new TableFilter.Select(List.of("name"))))
                .isEqualTo(String.join("\n", names.split(" ")) + "\n");
    }

    @Test
    void sortsSizesByTheirAmount() {
        assertThat(written(OutputFormat.AUTO, new TableFilter.Sort("db-size", true), new TableFilter.Head(2)))
                .isEqualTo("etcd2, 25 MB, 30s, 2 B\netcd1, 9.5 MB, 1m, 1 B\n");
        assertThat(written(OutputFormat.AUTO, new TableFilter.Sort("db-size", false), new TableFilter.Head(1)))
                .startsWith("etcd3");
        assertThat(written(OutputFormat.AUTO, new TableFilter.Count())).isEqualTo("3\n");
    }

    @Test
    void writesTheRowsInEveryFormat() {
        var columns = new TableFilter.Select(List.of("db-size", "name"));

        assertThat(written(OutputFormat.JSON, columns, new TableFilter.Head(1)))
                .isEqualTo("[{\"db-size\":\"9.5 MB\",\"name\":\"etcd1\"}]\n");
        assertThat(written(OutputFormat.TABLE, columns, new TableFilter.Head(1)))
                .contains("DB SIZE", "9.5 MB")
                .doesNotContain("3 members");
    }

    @Test
    void namesTheColumnsThereAre() {
        assertThatThrownBy(() -> written(OutputFormat.AUTO, new TableFilter.Sort("size", false)))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        failure -> assertThat(failure.failure().hint())
                                .isEqualTo("the available columns are name, db-size, lag, db-in-use"));
        assertThatThrownBy(() -> written(OutputFormat.AUTO, new TableFilter.Sort("db", false)))
                .hasMessage("more than one column starts with db");
    }

    @Test
    void ordersTextAfterAmounts() {
        assertThat(Stream.of("b", "10%", "a", "9%", "", "1KiB", "1h").sorted(CellOrder.INSTANCE))
                .containsExactly("9%", "10%", "1KiB", "1h", "", "a", "b");
    }

    @Test
    void ordersNumbersInTextByTheirAmount() {
        assertThat(Stream.of("etcd10", "3.5.10", "etcd2", "3.5.9", "etcd2b", "etcd")
                        .sorted(CellOrder.INSTANCE))
                .containsExactly("3.5.9", "3.5.10", "etcd", "etcd2", "etcd2b", "etcd10");
    }

    @ParameterizedTest
    @CsvSource({"3.5.9, <, 3.6", "3.6.1, >=, 3.6", "3.5.9, <, 3.5.10", "3.7, >, 3.6.1", "3.6.0-rc.1, =, 3.6.0-rc.1"})
    void comparesVersions(String cell, String comparison, String value) {
        assertThat(Comparison.of(comparison).orElseThrow().with(value)).accepts(Cell.of(cell));
    }
}
