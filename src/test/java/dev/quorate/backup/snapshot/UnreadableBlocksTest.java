package dev.quorate.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.PageScan;
import dev.quorate.format.bolt.UnreadableBlocks;
import dev.quorate.format.datadir.HostFileChannel;
import dev.quorate.format.store.DatabaseCheck;
import dev.quorate.format.store.Integrity;
import dev.quorate.format.store.WrittenDatabase;
import dev.quorate.testing.FakeHost;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a database on a host whose {@code dd} and {@code cat} fail at one block, as they do on a bad sector. */
class UnreadableBlocksTest {

    private static final int BLOCK = UnreadableBlocks.SIZE;

    @TempDir
    private Path directory;

    private Path file;
    private byte[] whole;
    private int bad;

    /** The unreadable block is the second of a value of three. */
    @BeforeEach
    void write() throws IOException {
        var database = new WrittenDatabase();
        IntStream.range(0, 60)
                .forEach(each -> database.change("<%d>=%s".formatted(each, "v".repeat(each == 30 ? 10_000 : 1200))));
        file = database.applied(2, 100).write(directory.resolve("db"));
        whole = Files.readAllBytes(file);
        bad = (new String(whole, StandardCharsets.ISO_8859_1).indexOf("<30>") / BLOCK + 1) * BLOCK;
    }

    @Test
    void callsTheDatabaseDamaged() throws Exception {
        try (BoltDatabase database = BoltDatabase.open(HostFileChannel.of(host(true), file, whole.length))) {
            assertThat(DatabaseCheck.of(database))
                    .isEqualTo(new Integrity.Damaged("is damaged: the disk cannot read its block at byte " + bad));
        }
    }

    @Test
    void losesOnlyTheEntryInThatBlock() throws Exception {
        try (FileChannel copy = empty()) {
            var scan = new PageScan(HostDownload.copyDamaged(host(true), file, whole.length, copy));

            List<Long> revisions = new ArrayList<>();
            for (long id = 2; id < scan.pages(); id++) {
                scan.page(id).filter(page -> !page.branch()).stream()
                        .flatMap(page -> page.cells().stream())
                        .filter(cell -> cell.key().length() == 17)
                        .forEach(cell -> revisions.add(cell.key().number()));
            }
            assertThat(revisions).hasSize(59).doesNotContain(32L);
        }
    }

    @Test
    void doesNotTakeAFileThatCannotBeOpenedForDamage() throws Exception {
        try (FileChannel copy = empty()) {
            assertThatThrownBy(() -> HostDownload.copyDamaged(host(false), file, whole.length, copy))
                    .hasMessageContaining("Permission denied");
        }
    }

    private FileChannel empty() throws IOException {
        return FileChannel.open(
                Files.createFile(directory.resolve("copy")), StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private Host host(boolean opens) {
        return new BadSectorHost(opens);
    }

    private final class BadSectorHost implements Host {
        private final FakeHost others = new FakeHost("etcd1");
        private final boolean opens;

        BadSectorHost(boolean opens) {
            this.opens = opens;
        }

        @Override
        public CommandResult run(ShellCommand command) {
            int size = operand(command, "bs");
            int start = size * operand(command, "skip");
            int end = Math.min(whole.length, start + size * operand(command, "count"));
            boolean fails = !opens || (start <= bad && bad < end);
            String errors = opens
                    ? "dd: error reading 'db': Input/output error\n0+0 records in\n"
                    : "dd: db: Permission denied\n";
            return new CommandResult(
                    name(),
                    command,
                    fails ? 1 : 0,
                    Arrays.copyOfRange(whole, start, !opens ? start : fails ? bad : end),
                    (fails ? errors : "").getBytes(StandardCharsets.UTF_8));
        }

        private static int operand(ShellCommand command, String name) {
            return Integer.parseInt(command.line().replaceFirst(".*\\b" + name + "=(\\d+).*", "$1"));
        }

        @Override
        public int stream(ShellCommand command, CommandOutput output) {
            output.output(Arrays.copyOf(whole, opens ? bad : 0));
            return 1;
        }

        @Override
        public String name() {
            return others.name();
        }

        @Override
        public HostFiles files() {
            return others.files();
        }

        @Override
        public Services services() {
            return others.services();
        }

        @Override
        public HostFacts facts() {
            return others.facts();
        }
    }
}
