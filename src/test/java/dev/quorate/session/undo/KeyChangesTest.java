package dev.quorate.session.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.ResponseHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KeyChangesTest {

    private static final ResponseHeader HEADER = new ResponseHeader(1, 1, 1, 1);

    @Test
    void findsWhatDiffersBetweenAnyTwoStates() {
        Random random = new Random(14);
        for (int round = 0; round < 500; round++) {
            Map<Bytes, String> before = state(random);
            Map<Bytes, String> after = state(random);
            List<String> expected = new ArrayList<>();
            TreeSet<Bytes> keys = new TreeSet<>(before.keySet());
            keys.addAll(after.keySet());
            for (Bytes key : keys) {
                if (!Objects.equals(before.get(key), after.get(key))) {
                    expected.add(key.word() + ": " + before.get(key) + " > " + after.get(key));
                }
            }

            List<String> found = new ArrayList<>();
            try (KeyChanges changes = new KeyChanges(pages(before), pages(after))) {
                changes.forEach(change -> found.add(
                        change.key().word() + ": " + value(change.before().orElse(null)) + " > "
                                + value(change.after().orElse(null))));
            }

            assertThat(found).isEqualTo(expected);
        }
    }

    private static String value(KeyValue state) {
        return state == null ? null : state.value().text();
    }

    private static Map<Bytes, String> state(Random random) {
        Map<Bytes, String> state = new TreeMap<>();
        for (int count = random.nextInt(8); count > 0; count--) {
            state.put(Bytes.wrap(new byte[] {(byte) random.nextInt(256)}), "v" + random.nextInt(2));
        }
        return state;
    }

    private static RangePages pages(Map<Bytes, String> state) {
        List<KeyValue> keyValues = state.entrySet().stream()
                .map(entry -> new KeyValue(entry.getKey(), Bytes.of(entry.getValue()), 1, 1, 1, 0))
                .toList();
        return new RangePages(HEADER, keyValues.size(), false, keyValues);
    }
}
