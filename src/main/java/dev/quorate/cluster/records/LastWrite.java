package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A checksum of the write at the {@link SeenRevision} of a cluster of one member. After a start without data, new writes can raise the
 * revision just as the return of the volume does. The original data has the same write at that revision. etcd's own hash would prove
 * more, but it reads the whole database, which makes a member with a damaged page exit.
 */
public record LastWrite(ClusterDirectory cluster) {

    /** In revisions. etcd loads all values since the start of a watch into memory. */
    private static final long LOOK_BACK = 1000;

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Records the last write of a cluster that continues its record, or ends the loss on record if the original data is back. */
    public void update(EtcdClient client, ClusterState state) throws InterruptedException {
        Optional<MemberState> leader = state.leader().filter(MemberState::healthy);
        if (leader.isEmpty()
                || state.members().size() > 1
                || state.behindProxy()
                || state.writesHang()
                || state.split().isPresent()) {
            return;
        }
        try {
            update(client, leader.get().status().orElseThrow());
        } catch (NumberFormatException | OperatorException e) {
            // Without the checksum, a loss stays on record.
            Tolerated.failure("record the last write", e);
        }
    }

    private void update(EtcdClient client, EndpointStatus status) throws InterruptedException {
        var seen = new SeenRevision(cluster);
        Optional<RevisionRecord> lost = seen.contradicting(status.header(), Instant.MAX);
        JournalFile file = cluster.state(StateFile.LAST_WRITE);
        String recorded = file.text().orElse("0");
        long revision = status.header().revision();
        if (lost.isEmpty()) {
            if (revision > 1 && !recorded.startsWith(revision + " ")) {
                // A revision without a readable write, as after a restore, is not asked for again.
                file.write(line(client, revision).orElse(revision + " unknown\n"));
            }
        } else if (revision > 1 && revision < lost.get().revision()) {
            file.delete(); // the original data may lack these writes
        } else if (lost.get().broken() == RevisionRecord.Break.FELL) {
            long hashed = Long.parseLong(recorded.split(" ", 2)[0]);
            if (hashed >= lost.get().revision()
                    && revision >= hashed
                    && revision - hashed < LOOK_BACK
                    && line(client, hashed).equals(Optional.of(recorded))) {
                seen.mark(lost.get(), RevisionRecord.Break.NONE, MissingDisks.NONE);
            }
        }
    }

    /** Empty if the revision was compacted, or if this user may not read all keys. */
    private static Optional<String> line(EtcdClient client, long revision) throws InterruptedException {
        BlockingQueue<WatchResponse> answers = new LinkedBlockingQueue<>();
        try (var _ = client.watches().open(new WatchRequest(KeyRange.all(), revision, false, false), answer -> {
            if (answer.canceled() || !answer.created()) {
                answers.add(answer);
            }
        })) {
            return Optional.ofNullable(answers.poll(
                            TIMEOUT.plus(client.distanceAllowance()).toMillis(), TimeUnit.MILLISECONDS))
                    .flatMap(answer -> answer.events().stream()
                            .map(WatchEvent::keyValue)
                            .filter(write -> write.modRevision() == revision)
                            .findFirst())
                    .map(write -> "%d %d %d %s\n"
                            .formatted(revision, write.createRevision(), write.version(), checksum(write)));
        }
    }

    /** Only a part of the hash, because the value may be a secret. */
    private static String checksum(KeyValue write) {
        var digest = Sha256.digest();
        digest.update(write.key().unsafeArray());
        return HexFormat.of().formatHex(digest.digest(write.value().unsafeArray()), 0, 3);
    }
}
