package dev.quorate.session.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Auditors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuditFileTest {

    @TempDir
    private Path home;

    private Path file;

    @BeforeEach
    void writeThreeEntries() throws IOException {
        file = home.resolve("audit.jsonl");
        record("put a");
        record("put 网\n");
        record("put c");
    }

    @Test
    void findsAChangeOfAnyByte() throws IOException {
        byte[] intact = Files.readAllBytes(file);
        assertThat(verify().problems()).isEmpty();

        for (int index = 0; index < intact.length; index++) {
            byte[] changed = intact.clone();
            changed[index] ^= (byte) (1 << index % 8);
            Files.write(file, changed);

            assertThat(verify().problems()).as("byte %d", index).isNotEmpty();
            assertThat(new AuditFile(file).read(_ -> Optional.empty(), _ -> {})).isLessThan(3);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1 2, line 1 was changed",
        "0 2, line 2 was changed",
        "0 2 1, line 2 was changed",
        "0 1 1 2, line 3 was changed",
        "0 1, entries were removed from the end"
    })
    void findsEntriesThatWereRemovedRepeatedOrSwapped(String order, String problem) throws IOException {
        List<String> lines = Files.readAllLines(file);

        Files.write(
                file,
                Stream.of(order.split(" "))
                        .map(Integer::parseInt)
                        .map(lines::get)
                        .toList());

        assertThat(verify().problems().getFirst()).startsWith(problem);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void laterEntriesDoNotHideThatTheEndWasRemoved(int left) throws IOException {
        Files.write(file, Files.readAllLines(file).subList(0, left));

        record("put d");
        record("put e");

        assertThat(verify().problems())
                .containsExactly("line " + (left + 1) + " was changed, or entries before it were removed");
    }

    @Test
    void onlyANotedHashShowsThatTheLogWasStartedAgain() throws IOException {
        Optional<String> noted = Optional.of(verify().lastHash());
        record("put d");
        assertThat(new AuditFile(file).verify(noted).problems()).isEmpty();

        Files.delete(file);
        Files.delete(ChainHead.fileOf(file));
        record("put e");

        assertThat(verify().problems()).isEmpty();
        assertThat(new AuditFile(file).verify(noted).problems())
                .containsExactly("no entry has the hash " + noted.get());
    }

    @Test
    void anIncompleteLineDoesNotDamageTheNextEntry() throws IOException {
        Files.writeString(file, "{\"time\":\"20", StandardOpenOption.APPEND);

        record("put d");

        assertThat(texts()).containsExactly("put a", "put 网\n", "put c", "put d");
        assertThat(verify().problems()).singleElement().asString().startsWith("line 4 has no hash");
    }

    @Test
    void continuesTheLogOfAnEarlierVersion() throws IOException {
        Files.delete(ChainHead.fileOf(file));
        Files.writeString(
                file,
                "{\"time\":\"2026-01-02T03:04:05Z\",\"user\":\"ann\",\"cluster\":\"prod\",\"line\":\"del a\",\"status\":0}\n");

        record("put b");

        assertThat(texts()).containsExactly("***", "put b");
        assertThat(verify())
                .extracting(ChainReport::older, ChainReport::entries, ChainReport::problems)
                .containsExactly(1L, 1L, List.of());
    }

    private void record(String line) throws IOException {
        Auditors.in(home).record(Instant.now(), "prod", AuditEvent.of(AuditEvent.Kind.CHANGE, line, List.of()), 0);
    }

    private ChainReport verify() {
        return new AuditFile(file).verify(Optional.empty());
    }

    private List<String> texts() {
        List<String> texts = new ArrayList<>();
        new AuditFile(file)
                .read(_ -> Optional.empty(), entry -> texts.add(entry.event().text()));
        return texts;
    }
}
