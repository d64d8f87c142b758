package dev.quorate.change.step.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.bolt.Slice;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OnlyCopyIT {

    private static final int PAGE = 4096;

    private LocalCluster cluster;
    private Node node;

    @BeforeEach
    void killTheOnlyMember(@TempDir Path directory) throws Exception {
        cluster = LocalCluster.of(directory, 1);
        cluster.up();
        node = cluster.layout("etcd1").node();
        var written = new AtomicLong();
        try (var client = new IndependentClient(cluster.settings())) {
            for (int i = 0; i < 10; i++) {
                written.set(client.put("key" + i, "v".repeat(2000) + "end" + i).getRevision());
            }
        }
        Waits.await("the keys are in the database")
                .until(() -> node.readData().orElseThrow().revision() >= written.get());
        node.services().kill(node.service());
        Waits.await("the member is dead").until(() -> node.state() == State.DEAD);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void isNotStartedIfItIsDamaged() throws Exception {
        String damaged = Files.readString(node.database(), ISO_8859_1).replace("vend9", "vEnd9");
        Files.writeString(node.database(), damaged, ISO_8859_1);

        assertThatThrownBy(cluster::up).hasStackTraceContaining("has the only copy of the data");

        assertThat(node.state()).isEqualTo(State.DEAD);
        assertThat(Files.readString(node.database(), ISO_8859_1)).isEqualTo(damaged);
    }

    @Test
    void isCopiedFirstIfItIsTooLargeToCheckAndDidNotStopCleanly() throws Exception {
        assertThat(start(node).inspect()).as("while it is small").isEqualTo(StepState.needed("not running"));
        addFreePages();
        Path before = Files.copy(node.database(), node.dataDirectory().resolveSibling("before"));

        cluster.up();

        assertThat(copies()).hasSize(1);
        assertThat(Files.mismatch(copies().getFirst().resolve("data/member/snap/db"), before))
                .isEqualTo(-1);
        assertThat(cluster.missing(List.of("key0", "key9"))).isEmpty();
        node.services().stop(node.service());
        assertThat(start(node).inspect()).as("after a clean stop").isEqualTo(StepState.needed("stopped"));
    }

    @Test
    void isCheckedWholeIfThereIsNoRoomForACopy() throws Exception {
        String whole = Files.readString(node.database(), ISO_8859_1);
        Files.writeString(node.database(), whole.replace("vend9", "vEnd9"), ISO_8859_1);
        addFreePages();

        assertThatThrownBy(start(onFullDisk())::apply).hasMessageContaining("has the only copy of the data");
        assertThat(node.state()).isEqualTo(State.DEAD);

        Files.writeString(node.database(), whole, ISO_8859_1);
        addFreePages();
        start(onFullDisk()).apply();

        assertThat(node.state()).isEqualTo(State.RUNNING);
        assertThat(copies()).isEmpty();
    }

    @Test
    void isCopiedBeforeAnOutageIfOnlyTheProcessHasIt() throws Exception {
        cluster.up();
        node.files().delete(node.dataDirectory());

        StopMember.forOutage(node, new DeletedDatabases(List.of(node))).kill();

        assertThat(node.status().alive()).isFalse();
        assertThat(MemberData.of(node).orElseThrow().revision()).isGreaterThan(10);
    }

    private StartMember start(Node member) {
        return new StartMember(member, cluster.etcd());
    }

    private List<Path> copies() throws IOException {
        try (Stream<Path> files = Files.list(node.dataDirectory().getParent())) {
            return files.filter(file -> file.toString().contains(".parked-unchecked-"))
                    .toList();
        }
    }

    /** etcd stores no list of free pages, so both metas only need a higher page count. */
    private void addFreePages() throws IOException {
        long pages = (130 << 20) / PAGE;
        try (var file = new RandomAccessFile(node.database().toFile(), "rw")) {
            ByteBuffer metas = ByteBuffer.allocate(2 * PAGE).order(ByteOrder.LITTLE_ENDIAN);
            file.readFully(metas.array());
            for (int start : new int[] {16, PAGE + 16}) {
                metas.putLong(start + 40, pages).putLong(start + 56, new Slice(metas.array(), start, 56).fingerprint());
            }
            file.seek(0);
            file.write(metas.array());
            file.setLength(pages * PAGE);
        }
    }

    /** Only the answer about the free space is simulated. */
    private Node onFullDisk() {
        var host = (Host) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Host.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("output")) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    return method.getName().equals("run")
                                    && arguments[0].toString().contains("find the free space")
                            ? node.host().run(ShellCommand.reads("echo", "1024"))
                            : method.invoke(node.host(), arguments);
                });
        return new Node(
                node.name(),
                host,
                node.definition(),
                node.program(),
                node.configuration(),
                node.owner(),
                true,
                node.name(),
                false);
    }
}
