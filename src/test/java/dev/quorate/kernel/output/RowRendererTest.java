package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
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

    private static String twice(OutputFormat format) {
        var out = new ByteArrayOutputStream();
        var writer = new ViewWriter(out, Surface.PIPE);
        writer.write(VIEW, format);
        writer.write(VIEW, format);
        return RawText.of(out.toByteArray());
    }
}
