package dev.quorate.feature.data.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.Program.Running;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks and elections among ours and those of etcdctl, on a cluster that loses members. */
class LockIT {

    @TempDir
    private Path home;

    @AutoClose
    private static EtcdCluster etcd;

    private EtcdClient client;
    private final List<Process> started = new ArrayList<>();

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(3).start();
    }

    @BeforeEach
    void connect() {
        client = new GrpcClients().connect(etcd.settings());
    }

    /** The keys of locks and elections go with their leases. */
    @AfterEach
    void releaseAll() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
        client.close();
        etcd.revive();
        try (EtcdClient longTimeoutClient = new GrpcClients().connect(etcd.longTimeoutSettings())) {
            Waits.await("no lease is left")
                    .ignoreException(OperatorException.class)
                    .until(() -> {
                        List<Long> leases = longTimeoutClient.leases().list().ids();
                        leases.forEach(longTimeoutClient.leases()::revoke);
                        return leases.isEmpty();
                    });
        }
    }

    @Test
    void waitsForALockOfEtcdctl() throws Exception {
        LoggedProcess theirs = etcdctl("lock", "x");
        awaitQueue(theirs, "x", 1);

        Running ours = program().start("lock", "x", "echo", "mine");
        awaitQueue(ours, "x", 2);
        boolean early = ours.done();
        theirs.process().toHandle().destroy();

        assertThat(early).isFalse();
        assertThat(ours.result()).isEqualTo(new Result(0, "mine\n", List.of()));
        assertThat(queue("x")).isEmpty();
    }

    @Test
    void makesEtcdctlWaitUntilInterrupted() throws Exception {
        Running ours = program().start("lock", "x");
        awaitQueue(ours, "x", 1);
        LoggedProcess theirs = etcdctl("lock", "x", "echo", "theirs");
        awaitQueue(theirs, "x", 2);
        boolean early = !theirs.process().isAlive();

        ours.interrupt();

        assertThat(early).isFalse();
        assertThat(ours.result().status()).isZero();
        assertThat(ours.result().output()).startsWith("x/");
        assertThat(new String(theirs.process().getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("theirs\n");
    }

    @Test
    void leavesNoLeaseBehind() throws Exception {
        Result result = program().start("lock", "x", "true").result();

        assertThat(result.status()).isZero();
        assertThat(client.leases().list().ids()).isEmpty();
    }

    @Test
    void passesTheStatusOfTheCommandOn() throws Exception {
        Result result = program().start("lock", "x", "--", "sh", "-c", "exit 7").result();

        assertThat(result.status()).isEqualTo(7);
        assertThat(result.error()).containsExactly("Error: command \"sh -c exit 7\" failed: exit status 7");
    }

    @Test
    void givesTheLockUpBeforeWhatTheCommandLeftRunning() throws Exception {
        Path running = Files.createFile(home.resolve("running"));
        Running ours = program()
                .start(
                        "lock",
                        "x",
                        "--",
                        "sh",
                        "-c",
                        "while [ -e \"$1\" ]; do sleep 0.1; done & echo done; sleep 1",
                        "sh",
                        running.toString());

        awaitQueue(ours, "x", 1);
        awaitQueue(ours, "x", 0);
        boolean done = ours.done();
        Files.delete(running);

        assertThat(done).isFalse();
        assertThat(ours.result().output()).isEqualTo("done\n");
    }

    @Test
    void endsTheCommandAndGivesTheLockUpWhenInterrupted() throws Exception {
        Path begun = home.resolve("begun");
        Running ours = program().start("lock", "x", "--", "sh", "-c", "touch \"$0\"; exec sleep 100", begun.toString());
        awaitQueue(ours, "x", 1);
        ours.await("the command runs").until(() -> Files.exists(begun));

        ours.interrupt();

        assertThat(ours.result().status()).isEqualTo(5);
        assertThat(queue("x")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lease revoked", "key deleted", "no quorum"})
    void stopsTheCommandAndItsChildWhenTheLockIsLost(String cause) throws Exception {
        Path child = home.resolve("child");
        Running ours = program()
                .start(
                        "lock",
                        "x",
                        "--ttl",
                        "5",
                        "--",
                        "sh",
                        "-c",
                        "trap '' TERM; sleep 20 & echo $! >\"$0.new\"; mv \"$0.new\" \"$0\"; wait; echo went on",
                        child.toString());
        ours.await("the command runs").until(() -> Files.exists(child));
        KeyValue held = queue("x").getFirst();

        switch (cause) {
            case "lease revoked" -> client.leases().revoke(held.lease());
            case "key deleted" -> program().succeeds("del", held.key().word());
            default -> List.of(0, 1).forEach(index -> etcd.server(index).kill());
        }

        assertThat(ours.result().status()).isEqualTo(1);
        assertThat(ours.result().output()).isEmpty();
        assertThat(ours.result().errorText()).contains("the lock was lost, so the command was stopped");
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(child).strip()))
                        .flatMap(process -> process.info().command()))
                .isEmpty();
    }

    @Test
    void aLeaderWhoseKeyIsDeletedFails() throws Exception {
        Running leader = program().start("elect", "e", "one");
        awaitLines(leader, 2);

        program().succeeds("del", queue("e").getFirst().key().word());

        assertThat(leader.result().status()).isEqualTo(1);
    }

    @Test
    void leavesTheQueueWhenInterrupted() throws Exception {
        LoggedProcess theirs = etcdctl("lock", "x");
        awaitQueue(theirs, "x", 1);
        Running ours = program().start("lock", "x", "echo", "mine");
        awaitQueue(ours, "x", 2);

        ours.interrupt();

        assertThat(ours.result().status()).isEqualTo(5);
        assertThat(ours.result().output()).isEmpty();
        assertThat(queue("x")).hasSize(1);
    }

    @Test
    void holdsALockThoughMembersDie() throws Exception {
        Running ours = program().start("lock", "x", "--ttl", "9");
        awaitQueue(ours, "x", 1);

        for (int i = 0; i < 3; i++) {
            EtcdServer server = etcd.server(i);
            server.kill();
            assertGoesOn(ours, Duration.ofSeconds(3));
            server.start();
            server.awaitHealthy();
        }

        assertThat(ours.done()).isFalse();
        assertThat(queue("x")).hasSize(1);
        ours.interrupt();
        assertThat(ours.result().status()).isZero();
        assertThat(queue("x")).isEmpty();
    }

    @Test
    void getsItsTurnThoughMembersDie() throws Exception {
        LoggedProcess theirs = etcdctl("lock", "x");
        awaitQueue(theirs, "x", 1);
        Running ours = program().start("lock", "x", "echo", "mine");
        awaitQueue(ours, "x", 2);

        etcd.server(0).kill();
        assertGoesOn(ours, Duration.ofSeconds(2));
        theirs.process().toHandle().destroy();

        assertThat(ours.result().output()).isEqualTo("mine\n");
    }

    @Test
    void saysThatTheSessionIsLost() throws Exception {
        Running holder = program().start("lock", "x", "--ttl", "3");
        awaitQueue(holder, "x", 1);
        Running waiter = program().start("lock", "x", "--ttl", "3");
        awaitQueue(waiter, "x", 2);

        List<KeyValue> queue = queue("x");
        client.leases().revoke(queue.getLast().lease());
        Result waited = waiter.result();
        client.leases().revoke(queue.getFirst().lease());

        assertThat(waited.status()).isEqualTo(1);
        assertThat(waited.error().getFirst()).startsWith("Error: session expired");
        assertThat(holder.result().status()).isEqualTo(1);
    }

    @Test
    void observesAnElectionOfEtcdctl() throws Exception {
        Running observer = program().start("elect", "e", "-l");
        LoggedProcess first = etcdctl("elect", "e", "one");
        awaitQueue(first, "e", 1);
        Running second = program().start("elect", "e", "two");
        awaitQueue(second, "e", 2);
        first.process().toHandle().destroy();
        awaitQueue(second, "e", 1);

        awaitLines(observer, 4);
        awaitLines(second, 2);
        observer.interrupt();
        second.interrupt();

        assertThat(observer.result().output().lines()).hasSize(4).contains("one", "two");
        assertThat(second.result().output()).endsWith("\ntwo\n");
    }

    private static void awaitLines(Running run, long lines) {
        run.await(lines + " lines of output").until(() -> run.written().lines().count() == lines);
    }

    private void awaitQueue(Running ours, String name, int length) {
        ours.await(length + " in the queue of " + name).until(() -> queue(name).size() == length);
    }

    private void awaitQueue(LoggedProcess theirs, String name, int length) {
        theirs.await(length + " in the queue of " + name)
                .until(() -> queue(name).size() == length);
    }

    private static void assertGoesOn(Running run, Duration time) {
        run.await("the command goes on").during(time).until(() -> !run.done());
    }

    /** In the order they came. */
    private List<KeyValue> queue(String name) {
        return client.keys().range(RangeRequest.of(KeyRange.prefix(Bytes.of(name + "/")))).keyValues().stream()
                .sorted(Comparator.comparingLong(KeyValue::createRevision))
                .toList();
    }

    private LoggedProcess etcdctl(String... words) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString());
        command.addAll(etcd.etcdctlFlags());
        command.addAll(List.of(words));
        Path log = Files.createTempFile(home, "etcdctl", ".log");
        Process process =
                new ProcessBuilder(command).redirectError(log.toFile()).start();
        started.add(process);
        return new LoggedProcess(process, log);
    }

    private Program program() {
        return new Program(home).withEndpoints(etcd.etcdctlFlags().getFirst().substring("--endpoints=".length()));
    }
}
