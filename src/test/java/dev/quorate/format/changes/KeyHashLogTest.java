package dev.quorate.format.changes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyHashLogTest {
    @TempDir
    Path directory;

    @Test
    void summarizesTheKeysThatAreLeftEvenIfThatTakesSeveralPasses() {
        Random random = new Random(1);
        Map<Bytes, KeyValue> left = new HashMap<>();
        try (KeyHashLog log = new KeyHashLog(directory.resolve("hashes"))) {
            for (int revision = 2; revision < 210_000; revision++) {
                var key = new KeyValue(Bytes.of("key" + random.nextInt(5_000)), Bytes.of("value"), 2, revision, 1, 0);
                boolean deleted = random.nextInt(4) == 0;
                log.add(new WatchEvent(deleted ? WatchEvent.Type.DELETE : WatchEvent.Type.PUT, key, Optional.empty()));
                left.compute(key.key(), (_, _) -> deleted ? null : key);
            }

            assertThat(log.digest()).isEqualTo(KeyDigest.of(left.values()));
            assertThat(log.digest().keys()).isEqualTo(left.size());
        }
    }
}
