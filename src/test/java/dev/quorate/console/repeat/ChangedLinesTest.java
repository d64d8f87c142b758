package dev.quorate.console.repeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.StyledLine;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangedLinesTest {

    private static List<String> changes(List<String> before, List<String> now) {
        List<StyledLine> marked = ChangedLines.marked(before, now);
        assertThat(marked).extracting(StyledLine::text).isEqualTo(now);
        return marked.stream()
                .flatMap(line -> line.parts().stream())
                .filter(part -> part.emphasis() == Emphasis.MARKED)
                .map(StyledLine.Part::text)
                .toList();
    }

    @Test
    void marksTheWordsThatChanged() {
        assertThat(changes(List.of("| etcd1 |  12 ms |", "same"), List.of("| etcd1 | 100 ms |", "same")))
                .containsExactly("100");
    }

    @Test
    void marksNewLinesButNotThoseThatOnlyMoved() {
        assertThat(changes(List.of("a 1", "b 2"), List.of("new 0", "a 1", "b 2")))
                .containsExactly("new", "0");
    }

    @Test
    void marksAWholeLineWithMoreWordsThanBefore() {
        assertThat(changes(List.of("one two"), List.of("one or two"))).containsExactly("one", "or", "two");
    }
}
