package dev.quorate.session.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.session.undo.UndoJournal.Write;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteSpanTest {

    @Test
    void joinsWritesWithoutARevisionBetweenThem() {
        List<WriteSpan> spans =
                WriteSpan.of(List.of(write(5, "a", "c"), write(6, "d", "f"), write(8, "g", "h"), write(9, "i", "")));

        assertThat(spans).containsExactly(span(5, 6, "a", "f"), span(8, 9, "g", "i\0"));
    }

    @Test
    void joinsWhatOverlapsWithinOneRevisionOnly() {
        List<WriteSpan> spans =
                WriteSpan.of(List.of(write(5, "x", ""), write(5, "b", "d"), write(5, "a", "c"), write(5, "d", "\0")));

        assertThat(spans).containsExactly(span(5, 5, "a", "d"), span(5, 5, "d", "\0"));
    }

    private static Write write(long revision, String key, String end) {
        return new Write(1, 5, revision, range(key, end));
    }

    private static WriteSpan span(long first, long last, String key, String end) {
        return new WriteSpan(range(key, end), first, last);
    }

    private static KeyRange range(String key, String end) {
        return new KeyRange(Bytes.of(key), Bytes.of(end));
    }
}
