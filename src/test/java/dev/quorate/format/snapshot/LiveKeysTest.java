package dev.quorate.format.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.format.bolt.Slice;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LiveKeysTest {

    private final LiveKeys live = new LiveKeys();

    @Test
    void countsAKeyOnceHoweverOftenItChanges() {
        change("a", false);
        change("a", false);
        change("b", false);

        assertThat(live.count()).isEqualTo(2);
    }

    @Test
    void countsNoKeyThatWasDeletedAndOneThatCameBack() {
        change("a", false);
        change("b", false);
        change("a", true);
        change("b", true);
        change("compacted before", true);
        change("b", false);

        assertThat(live.count()).isEqualTo(1);
    }

    @Test
    void countsAsASetDoesWhateverHappens() {
        Random random = new Random(7);
        Set<String> expected = new HashSet<>();
        for (int i = 0; i < 60_000; i++) {
            String key = "/registry/pods/default/" + random.nextInt(8000);
            boolean deleted = random.nextInt(3) == 0;
            change(key, deleted);
            if (deleted) {
                expected.remove(key);
            } else {
                expected.add(key);
            }
        }

        assertThat(live.count()).isEqualTo(expected.size());
    }

    @Test
    void readsKeysOfAnyLengthAndWhateverIsNone() {
        change("long".repeat(100), false);
        change("long".repeat(100) + "er", false);
        assertThat(live.count()).isEqualTo(2);

        for (byte[] none : new byte[][] {{}, {10}, {10, -1}, {10, -1, -1, -1, -1, 127, 1}, {10, 9, 1}, {8, 1}}) {
            live.change(new Slice(none, 0, none.length), false);
        }
        assertThat(live.count()).isEqualTo(3);
    }

    /** As a value of the bucket {@code key}: field 1 is the key. */
    private void change(String key, boolean deleted) {
        byte[] name = key.getBytes(StandardCharsets.UTF_8);
        byte[] value = new byte[name.length + 8];
        int at = 2;
        value[2] = 10;
        if (name.length < 128) {
            value[3] = (byte) name.length;
            at = 4;
        } else {
            value[3] = (byte) (name.length & 0x7f | 0x80);
            value[4] = (byte) (name.length >> 7);
            at = 5;
        }
        System.arraycopy(name, 0, value, at, name.length);
        live.change(new Slice(value, 2, value.length - 2), deleted);
    }
}
