package dev.quorate.session.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditRotationTest {

    /** Reached by the second entry. */
    private static final long FULL = 300;

    @TempDir
    private Path home;

    @Test
    void keepsAllEntriesInOneChainOfPrivateFiles() throws IOException {
        record("a", "b", "c", "d", "e");

        assertIntact("a", "b", "c", "d", "e");
        assertThat(new RotatedFiles(file("")).list()).containsExactly(file(".000001"), file(".000002"));
        assertThat(Files.getPosixFilePermissions(file(""))).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @CsvSource({
        ".000001, line 1 of audit.jsonl.000002 was",
        ".000002, line 1 of audit.jsonl was",
        "'', entries were removed"
    })
    void findsThatAFileWasRemoved(String suffix, String problem) throws IOException {
        record("a", "b", "c", "d", "e");

        Files.delete(file(suffix));

        assertThat(problems()).singleElement().asString().startsWith(problem);
    }

    @Test
    void continuesAfterAKillBeforeTheRename() throws IOException {
        record("a", "b");
        Files.move(file(".000001"), file(""), StandardCopyOption.REPLACE_EXISTING);

        record("c", "d");

        assertIntact("a", "b", "c", "d");
    }

    @Test
    void continuesAfterAKillBeforeTheNextFileExistsAndAnotherBeforeItsHeadIsWritten() throws IOException {
        record("a", "b");
        Files.delete(file(""));
        assertIntact("a", "b");
        byte[] head = Files.readAllBytes(file(".head"));

        record("c");
        Files.write(file(".head"), head);
        record("d");

        assertIntact("a", "b", "c", "d");
    }

    @Test
    void aRotationDuringTheReadingHidesNoEntry() throws IOException {
        record("a", "b", "c");
        List<String> read = new ArrayList<>();

        new AuditFile(file("")).read(_ -> Optional.empty(), entry -> {
            if (read.isEmpty()) {
                assertThatCode(() -> record("d", "e")).doesNotThrowAnyException();
            }
            read.add(entry.event().text());
        });

        assertThat(read).startsWith("a", "b", "c", "d");
    }

    @Test
    void doesNotReportAPartAsDamaged() throws IOException {
        record("a", "b", "c", "d");

        assertThatThrownBy(() -> new AuditFile(file(".000002")).verify(Optional.empty()))
                .hasMessageContaining("only one part");
    }

    @Test
    void leavesALinkInPlace() throws IOException {
        Files.createSymbolicLink(file(""), Files.createFile(home.resolve("elsewhere")));

        record("a", "b", "c");

        assertThat(Files.readAllLines(home.resolve("elsewhere"))).hasSize(3);
    }

    private Path file(String suffix) {
        return home.resolve("audit.jsonl" + suffix);
    }

    /** Each line as if by another console. */
    private void record(String... lines) throws IOException {
        for (String line : lines) {
            AuditEvent event = AuditEvent.of(AuditEvent.Kind.CHANGE, line, List.of());
            new AuditLog(file(""), FULL).record(new AuditEntry(Instant.EPOCH, "ann", "prod", event, 0, Duration.ZERO));
        }
    }

    private List<String> problems() {
        return new AuditFile(file("")).verify(Optional.empty()).problems();
    }

    private void assertIntact(String... lines) {
        List<String> read = new ArrayList<>();
        new AuditFile(file(""))
                .read(_ -> Optional.empty(), entry -> read.add(entry.event().text()));
        assertThat(read).containsExactly(lines);
        assertThat(problems()).isEmpty();
    }
}
