package dev.quorate.session.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UndoFileTest {
    private static final List<KeyValue> KEYS = List.of(
            new KeyValue(Bytes.of("a"), Bytes.of("1"), 0, 0, 0, 7),
            new KeyValue(Bytes.of("b"), Bytes.EMPTY, 0, 0, 0, 0));

    @TempDir
    private Path directory;

    @Test
    void findsEveryChangedByte() throws IOException {
        UndoFile file = UndoFile.in(directory, 1, 2);
        file.write(1, KeyRange.all(), KEYS);
        byte[] whole = Files.readAllBytes(file.path());
        assertThat(read(file)).isEqualTo(KEYS);

        for (int index = 0; index < whole.length; index++) {
            byte[] damaged = whole.clone();
            damaged[index] ^= (byte) 0x81;
            Files.write(file.path(), damaged);

            assertThatThrownBy(() -> read(file)).hasMessageContaining("is damaged");
        }
    }

    @Test
    void keepsTheNewestTenAndAllRecentOnes() throws IOException {
        for (int revision = 1; revision <= 11; revision++) {
            UndoFile file = UndoFile.in(directory, 1, revision);
            file.write(1, KeyRange.all(), KEYS);
            Files.setLastModifiedTime(file.path(), FileTime.fromMillis(revision * 1000L));
        }

        assertThat(directory.toFile().list()).hasSize(10).doesNotContain("1-1.undo");
        for (int revision = 20; revision < 32; revision++) {
            UndoFile.in(directory, 1, revision).write(1, KeyRange.all(), KEYS);
        }
        assertThat(directory.toFile().list()).hasSize(12).contains("1-20.undo");
    }

    private static List<KeyValue> read(UndoFile file) {
        List<KeyValue> keys = new ArrayList<>();
        try (KeyChanges changes = file.undone().open()) {
            changes.forEach(change -> keys.add(change.after().orElseThrow()));
        }
        return keys;
    }
}
