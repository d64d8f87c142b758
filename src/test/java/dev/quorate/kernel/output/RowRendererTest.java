package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.output.filter.FilteredView;
import dev.quorate.kernel.output.filter.TableFilter;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowRendererTest {

    private static final TableView VIEW = new TableView() {
        @Override
        public Tree tree() {
            return new Tree.Null();
        }

        @Override
        public Table table() {
            return new Table(List.of("name", "db size"), List.of(List.of("a,\"b\"", "<i>|")));
        }
    };

    @Test
    void csvQuotesCellsAndHasOneHeading() {
        assertThat(twice(OutputFormat.CSV)).isEqualTo("name,db size\n" + "\"a,\"\"b\"\"\",<i>|\n".repeat(2));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '`', textBlock = """
        =1+1 -> '=1+1
        +cmd -> '+cmd
        @x -> '@x
        -2+3 -> '-2+3
        ` =1` -> ' =1
        =A("b",1) -> "'=A(""b"",1)"
        a;=1 -> "a;=1"
        -5 -> -5
        +1.5e3 -> +1.5e3
        - -> -
        a=b;c -> a=b;c
        """)
    void csvKeepsTextFromBecomingAFormula(String cell, String written) {
        var out = new ByteArrayOutputStream();
        TableView view = new TableView() {
            @Override
            public Tree tree() {
                return new Tree.Null();
            }

            @Override
            public Table table() {
                return new Table(List.of("value"), List.of(List.of(cell)));
            }
        };

        new ViewWriter(out, Surface.PIPE).write(view, OutputFormat.CSV);

        assertThat(RawText.of(out.toByteArray())).isEqualTo("value\n" + written + "\n");
    }

    @Test
    void markdownKeepsDataInItsCell() {
        assertThat(twice(OutputFormat.MD))
                .isEqualTo("| name | db size |\n|---|---|\n" + "| a,\"b\" | \\<i\\>\\| |\n".repeat(2));
    }

    @Test
    void jsonLinesHaveOneObjectPerRow() {
        assertThat(twice(OutputFormat.JSONL))
                .isEqualTo("{\"name\":\"a,\\\"b\\\"\",\"db_size\":\"\\u003ci\\u003e|\"}\n".repeat(2));
    }

    @Test
    void jsonLinesHaveTheValuesOfCellsAlsoAfterAFilter() {
        List<String> row = new Cells()
                .text("123")
                .text("true")
                .number(7)
                .flag(false)
                .bytes(20_480)
                .cell(Cell.duration(Duration.ofMillis(1_500), "1.5s"))
                .cell(Cell.NONE.shownAs("-"))
                .text("x");
        Table table =
                new Table(List.of("key", "name", "lag", "is learner", "size", "took", "cert", "name"), List.of(row));
        View view = new Written.OneTable(table);

        assertThat(jsonLines(view))
                .isEqualTo(
                        "{'key':'123','name':'true','lag':7,'is_learner':false,'size':20480,'took':1.5,'cert':null,'name_2':'x'}");
        assertThat(jsonLines(new FilteredView(
                        view,
                        List.of(new TableFilter.Sort("lag", true), new TableFilter.Select(List.of("size", "key"))))))
                .isEqualTo("{'size':20480,'key':'123'}");
        assertThat(jsonLines(new FilteredView(view, List.of(new TableFilter.Count()))))
                .isEqualTo("{'count':1}");
    }

    private static String jsonLines(View view) {
        var out = new ByteArrayOutputStream();
        new ViewWriter(out, Surface.PIPE).write(view, OutputFormat.JSONL);
        return RawText.of(out.toByteArray()).strip().replace('"', '\'');
    }

    private static String twice(OutputFormat format) {
        var out = new ByteArrayOutputStream();
        var writer = new ViewWriter(out, Surface.PIPE);
        writer.write(VIEW, format);
        writer.write(VIEW, format);
        return RawText.of(out.toByteArray());
    }
}
