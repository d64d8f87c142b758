package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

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
