package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.snapshot.HostDownload;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.RunningCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Tries what a recovery will need while the members are stopped: the way to their client ports, and transfers. {@link ProvideRestoreTools} tries the
 * restore tool.
 */
final class RecoveryMeans {

    /** More than a pipe holds, so that output which is cut off shows. */
    private static final int SAMPLE_SIZE = 128 << 10;

    private final RunningCluster cluster;
    private final List<StagedData> transfers;
    private final Path scratch;
    private final ReentrantLock trying = new ReentrantLock();
    private boolean tried;
    private Optional<Failure> obstacle = Optional.empty();

    /** @param transfers the members to or from whose hosts data is copied after the stop */
    RecoveryMeans(OperationContext context, List<StagedData> transfers) {
        this.cluster = context.etcd();
        this.transfers = transfers.stream()
                .filter(data -> data.node().runtime().site().hasSshHosts())
                .toList();
        this.scratch = context.clusterDirectory().directory().resolve("transfer-test");
    }

    /** The stops run in parallel, and all wait for one trial. */
    void require() throws InterruptedException {
        trying.lockInterruptibly();
        try {
            if (!tried) {
                obstacle = findObstacle();
                tried = true;
            }
            if (obstacle.isPresent()) {
                Failure found = obstacle.get();
                throw new OperatorException(
                        Failure.of(found.exitCode(), "no member was stopped, because " + found.what())
                                .withHint(found.next()));
            }
        } finally {
            trying.unlock();
        }
    }

    private Optional<Failure> findObstacle() throws InterruptedException {
        try (EtcdClient client = cluster.connect();
                var ports = Pending.of(
                        !transfers.isEmpty(), () -> ParallelWork.onHosts(client.endpoints(), client::obstacleTo))) {
            if (!transfers.isEmpty()) {
                tryTransfers();
            }
            return ports.get().stream().flatMap(Optional::stream).findFirst();
        } catch (OperatorException e) {
            return Optional.of(e.failure());
        } catch (IOException _) {
            return Optional.of(Failure.of(ExitCode.IO, scratch + " cannot be written"));
        }
    }

    private void tryTransfers() throws IOException, InterruptedException {
        byte[] sample = new byte[SAMPLE_SIZE];
        new Random(0).nextBytes(sample);
        try {
            Files.write(scratch, sample);
            ParallelWork.onHosts(transfers, data -> {
                tryTransfer(data.node().host(), scratch, data.scratchFile(), sample);
                return data;
            });
        } finally {
            Files.deleteIfExists(scratch);
        }
    }

    /** Copies {@code local}, which contains {@code sample}, to the host and back, in the way in which a snapshot is copied. */
    static void tryTransfer(Host host, Path local, Path remote, byte[] sample) throws InterruptedException {
        var returned = new ByteArrayOutputStream();
        host.files().uploadTemporary(local, remote);
        try {
            HostDownload.copy(host, remote, returned);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!Arrays.equals(sample, returned.toByteArray())) {
            throw OperatorException.of(
                    ExitCode.IO,
                    "a test file that was copied to %s and back has changed on the way".formatted(host.name()),
                    "check whether the login shell or sudo on that host changes the input or output of commands");
        }
    }
}
