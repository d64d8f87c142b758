package dev.quorate.backup.salvage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.store.WrittenDatabase;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SalvageMemoryTest {

    @Test
    void countsTheEntriesOfAllFilesAndOfTheLog(@TempDir Path directory) throws IOException {
        var database = new WrittenDatabase();
        IntStream.range(0, 1000).forEach(each -> database.change(each + "=v"));
        var memory = new SalvageMemory(1_250_000);

        try (FileChannel file = FileChannel.open(database.write(directory.resolve("db")))) {
            assertThatThrownBy(() -> memory.require("etcd1", file, 5_000_000))
                    .hasMessage(
                            "the database and the log of etcd1 have 5,001,001 entries, but a salvage has memory for only 2,500 here")
                    .extracting(thrown -> ((OperatorException) thrown).failure().hint())
                    .asString()
                    .contains("-Xmx3g");
            memory.require("etcd1", file, 400);
            assertThat(memory.reserve(file)).isTrue();
            assertThat(memory.reserve(file)).isFalse();
        }
    }
}
