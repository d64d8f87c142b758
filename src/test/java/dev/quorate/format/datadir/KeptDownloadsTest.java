package dev.quorate.format.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.backup.snapshot.HostDownload;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the files of a member through a real shell, and counts what would cross the link. */
class KeptDownloadsTest {

    private static final int MEGABYTE = 1_000_000;

    @TempDir
    private Path data;

    private final CountingHost host = new CountingHost();
    private final Random random = new Random(1);
    private Node node;
    private Path older;
    private Path newest;
    private int endOfThird;

    /** Entry 1 is in the older file, and entries 2 to 4 are in the newest. */
    @BeforeEach
    void writeALog() throws IOException {
        var log = new CraftedLog(data.resolve("member/wal"));
        log.entry(2, 1, noise(2 * MEGABYTE)).cut();
        endOfThird = log.entry(2, 2, noise(3 * MEGABYTE)).entry(2, 3).size();
        newest = log.entry(2, 4, noise(MEGABYTE / 5)).end();
        newest = Files.move(newest, newest.resolveSibling("%016x-%016x.wal".formatted(1, 2)));
        older = newest.resolveSibling("%016x-%016x.wal".formatted(0, 0));
        Files.write(Files.createDirectories(data.resolve("member/snap")).resolve("db"), TinyDatabase.member(40, 3));
        node = TestNode.on(host, data);
    }

    @Test
    void downloadsOnlyWhatTheLogHasGained() throws Exception {
        byte[] whole = Files.readAllBytes(newest);
        Files.write(newest, Arrays.copyOf(Arrays.copyOf(whole, endOfThird), whole.length));
        try (var _ = KeptDownloads.open()) {
            assertThat(read().lastIndex()).isEqualTo(3);
            assertThat(host.bytes.getAndSet(0)).isGreaterThan(3 * MEGABYTE);

            assertThat(read().lastIndex()).isEqualTo(3);
            assertThat(host.bytes.getAndSet(0)).isLessThan(1000);

            Files.write(newest, whole);
            assertThat(read().lastIndex()).isEqualTo(4);
            assertThat(host.bytes).hasValueLessThan(MEGABYTE / 3);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 2 * MEGABYTE})
    void findsDamageInWhatItHasDownloaded(int position) throws Exception {
        try (var _ = KeptDownloads.open()) {
            assertThat(read().damage()).isEmpty();
            flip(newest, position);

            assertThat(read().damage().orElseThrow()).contains("wrong checksum");
        }
    }

    @Test
    void readsOnlyTheBeginningOfTheLogForTheIds() throws Exception {
        try (var _ = KeptDownloads.open()) {
            StoredIdentity identity = node.readIdentity().orElseThrow();

            assertThat(host.bytes).hasValueLessThan(MEGABYTE / 5);
            assertThat(identity).isEqualTo(read().identity());
        }
    }

    @Test
    void skipsTheOlderFilesOfAMemberThatWasRunning() throws Exception {
        try (var _ = KeptDownloads.open()) {
            DataDirectory running = read();
            host.bytes.set(0);

            assertThat(MemberData.since(running, node).orElseThrow().lastIndex())
                    .isEqualTo(4);
            assertThat(host.bytes).hasValueLessThan(MEGABYTE / 5);
        }
    }

    @Test
    void examinesTheOlderFilesIfTheLogHasLostItsEnd() throws Exception {
        try (var _ = KeptDownloads.open()) {
            DataDirectory running = read();
            flip(older, 1000);
            Files.write(newest, Arrays.copyOf(Files.readAllBytes(newest), endOfThird));

            assertThat(MemberData.since(running, node)
                            .flatMap(DataDirectory::damage)
                            .orElseThrow())
                    .contains(older.getFileName().toString());
        }
    }

    @Test
    void copiesALinkToAFileThatWasReadWithoutAnotherDownload() throws Exception {
        byte[] content = noise(3 * MEGABYTE);
        Path file = Files.write(data.resolve("db"), content);
        var copy = new ByteArrayOutputStream();
        try (var _ = KeptDownloads.open()) {
            try (HostFileChannel channel = HostFileChannel.open(host, file)) {
                HostFileChannel.readAhead(host, file, content.length);
                channel.position(2 * MEGABYTE).read(ByteBuffer.allocate(1));
                channel.position(MEGABYTE).read(ByteBuffer.allocate(1));
            }
            HostDownload.copy(host, Files.createLink(data.resolve("survivor.db"), file), copy);
        }

        assertThat(Arrays.mismatch(copy.toByteArray(), content)).isEqualTo(-1);
        assertThat(host.bytes).hasValueLessThan(content.length + 10_000);
    }

    private DataDirectory read() throws InterruptedException {
        return node.readData().orElseThrow();
    }

    private byte[] noise(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    private static void flip(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);
    }

    private static final class CountingHost implements Host {
        private final Host machine = new LocalHost("etcd1", new Supervisor(Map.of(), Sleeper.real()));
        private final FakeHost stopped = new FakeHost("etcd1");
        private final AtomicLong bytes = new AtomicLong();

        @Override
        public CommandResult run(ShellCommand command) throws InterruptedException {
            CommandResult result = machine.run(command);
            bytes.addAndGet(result.output().length);
            return result;
        }

        @Override
        public int stream(ShellCommand command, CommandOutput output) throws InterruptedException {
            CommandResult result = run(command);
            output.output(result.output());
            return result.status();
        }

        @Override
        public String name() {
            return machine.name();
        }

        @Override
        public boolean isRemote() {
            return true;
        }

        @Override
        public boolean isDistant() {
            return true;
        }

        @Override
        public HostFiles files() {
            return machine.files();
        }

        @Override
        public Services services() {
            return stopped.services();
        }

        @Override
        public HostFacts facts() {
            return stopped.facts();
        }
    }
}
