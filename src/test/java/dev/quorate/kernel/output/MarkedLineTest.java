package dev.quorate.kernel.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MarkedLineTest {

    private static final Report REPORT = Report.of("prod is down", Emphasis.BAD)
            .table(Table.leftAligned(
                    List.of("name", "role"),
                    List.of(new Cells().text("e1").cell(Cell.of("gone\u001b[2J").with(Emphasis.BAD)))))
            .tagged("warning:", Emphasis.WARNING, "slow\u001b[31m")
            .rows("Edits", List.of("- a: 1", "+ a: 2", "--force"))
            .rows("Loses", List.of("all writes since the last snapshot"), Emphasis.BAD);

    @Test
    void reportHasColoursOnlyWhereItAsksForThem() {
        assertThat(shown(Palette.BASIC).replace("\u001b", "^")).isEqualTo("""
                ^[1m^[31mprod is down^[0m
                +------+-------------+
                | NAME |    ROLE     |
                +------+-------------+
                | e1   | ^[1m^[31mgone\\x1b[2J^[0m |
                +------+-------------+
                ^[33mwarning:^[0m slow\\x1b[31m
                  Edits  ^[31m- a: 1^[0m
                         ^[32m+ a: 2^[0m
                         --force
                  ^[1m^[31mLoses  all writes since the^[0m
                         ^[1m^[31mlast snapshot^[0m
                """);
    }

    @Test
    void coloursChangeNoText() {
        assertThat(shown(Palette.EXTENDED).replaceAll("\\e\\[[\\d;]*m", "")).isEqualTo(shown(Palette.NONE));
    }

    @Test
    void noteIsWrappedAndCannotBringItsOwnEscapes() {
        var line = new MarkedLine("one ", "two\u001b three", " four", Emphasis.GOOD);

        assertThat(line.painted(Palette.BASIC, 12).replace("\u001b", "^"))
                .isEqualTo("one ^[32mtwo\\x1b^[0m\n^[32mthree^[0m four");
        assertThat(REPORT.markedLines(false).getFirst()).isEqualTo(MarkedLine.of("prod is down", Emphasis.BAD));
    }

    private static String shown(Palette palette) {
        var out = new ByteArrayOutputStream();
        new ViewWriter(new VisibleOutput(out, () -> false, palette), Surface.terminal(30))
                .write(ReportView.of(REPORT), OutputFormat.AUTO);
        return out.toString(StandardCharsets.UTF_8);
    }
}
