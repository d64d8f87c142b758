package dev.quorate.feature.rescue.backups;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.GeneratedHistory;
import dev.quorate.testing.etcd.Shell;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.PutOption;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The cluster that is backed up. jetcd makes one change at a time, and reads all keys after each. */
final class SourceCluster implements AutoCloseable {

    /** Their deletion is larger than an answer of etcd, and than what the agent keeps in memory. */
    private static final int HUGE = 20_000;

    private final String version;
    private final EtcdCluster etcd;
    private final Random random;
    private final Timeline timeline = new Timeline();
    private GeneratedHistory history;

    SourceCluster(String version, long seed) throws Exception {
        this.version = version;
        this.etcd = EtcdCluster.of(version)
                .with("--max-txn-ops=" + HUGE, "--bcrypt-cost=4")
                .start();
        this.random = new Random(seed);
        this.history = new GeneratedHistory(etcd, seed);
        timeline.add(history.state(), Instant.EPOCH);
    }

    Timeline timeline() {
        return timeline;
    }

    String endpoint() {
        return "http://" + etcd.server(0).authority();
    }

    /** Puts, deletes and transactions, with leases that are granted and revoked. */
    void change(int times) throws Exception {
        for (int done = 0; done < times; done++) {
            Instant begun = Instant.now();
            history.change(1);
            timeline.add(history.state(), begun);
        }
    }

    private void request(Function<Client, CompletableFuture<?>> request) throws Exception {
        Instant begun = Instant.now();
        request.apply(history.client()).get();
        timeline.add(history.state(), begun);
    }

    /** Takes and releases a lock until the cluster has {@code revision}, so that different histories end in the same way. */
    void lockUntil(long revision) throws Exception {
        do {
            if ((revision - timeline.current().revision()) % 2 != 0) {
                request(client -> client.getKVClient().put(bytes("padding"), bytes("" + random.nextInt())));
            }
            request(client -> client.getKVClient().put(bytes("lock"), bytes("held")));
            request(client -> client.getKVClient().delete(bytes("lock")));
        } while (timeline.current().revision() < revision);
    }

    void deleteHugePrefix() throws Exception {
        String prefix = "huge/" + "k".repeat(120);
        for (int part = 0; part < 2; part++) {
            Op[] puts = IntStream.range(part * HUGE / 2, (part + 1) * HUGE / 2)
                    .mapToObj(number -> Op.put(bytes(prefix + number), bytes(""), PutOption.DEFAULT))
                    .toArray(Op[]::new);
            request(client -> client.getKVClient().txn().Then(puts).commit());
        }
        request(client -> client.getKVClient()
                .delete(bytes(prefix), DeleteOption.builder().isPrefix(true).build()));
    }

    void compact() throws Exception {
        change(1);
        lockUntil(0);
        history.compact(timeline.current().revision() - random.nextInt(2));
    }

    void addUser() throws Exception {
        request(client -> client.getAuthClient().userAdd(bytes("user" + random.nextLong()), bytes("password")));
    }

    /** Saves a snapshot with etcdctl. */
    void save(Path file) {
        Shell.run(
                etcd.directory(),
                List.of(
                        EtcdBinaries.etcdctl(version).toString(),
                        "--endpoints=" + endpoint(),
                        "--dial-timeout=30s",
                        "snapshot",
                        "save",
                        file.toString()));
    }

    /** The flags with which a restore makes a data directory that has the same cluster ID. */
    List<String> restoreFlags(Path data) {
        EtcdServer server = etcd.server(0);
        return List.of(
                "--data-dir=" + data,
                "--name=" + server.name(),
                "--initial-cluster=" + server.name() + "=" + server.peerUrl(),
                "--initial-advertise-peer-urls=" + server.peerUrl());
    }

    void restoreWithEtcdutl(Path snapshot) throws Exception {
        Path tool = version.equals(EtcdBinaries.V3_4) ? EtcdBinaries.etcdctl(version) : EtcdBinaries.etcdutl(version);
        Path data = etcd.directory().resolve("restored");
        List<String> command = new ArrayList<>(List.of(tool.toString(), "snapshot", "restore", snapshot.toString()));
        command.addAll(restoreFlags(data));
        Shell.run(etcd.directory(), command);
        restartWith(data);
    }

    /** @param saved the state that {@code snapshot} has */
    void restoreRaised(Path snapshot, Timeline.State saved, long amount) throws Exception {
        Instant begun = Instant.now();
        history.close();
        etcd.restoreRaised(snapshot, amount);
        history = new GeneratedHistory(etcd, random.nextLong());
        timeline.raised(saved, history.state(), begun);
    }

    void restartWith(Path data) throws Exception {
        Instant begun = Instant.now();
        EtcdServer server = etcd.server(0);
        history.close();
        server.kill();
        Files.move(server.dataDirectory(), etcd.directory().resolve("old-" + random.nextLong()));
        Files.move(data, server.dataDirectory());
        server.start();
        etcd.awaitHealthy();
        history = new GeneratedHistory(etcd, random.nextLong());
        timeline.restored(history.state(), begun);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        try (etcd) {
            history.close();
        }
    }
}
