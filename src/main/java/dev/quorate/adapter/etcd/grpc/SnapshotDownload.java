package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.ByteString;
import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.base.failure.Interruption;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.CallOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Downloads one member's database. */
final class SnapshotDownload {

    private static final Rpc<SnapshotRequest, SnapshotResponse> SNAPSHOT = Rpc.read(
                    AliasingMarshaller.of(MaintenanceGrpc.getSnapshotMethod(), SnapshotResponse.parser()))
            .local();

    /** Field number of the storage version in an answer. etcd sends it since 3.6; jetcd does not know it. */
    private static final int VERSION = 4;

    /** How long a download that has begun may stand still. Keepalives end a dead connection sooner. */
    private static final Duration STALL = Duration.ofMinutes(1);

    private final Calls calls;
    private boolean begun;

    SnapshotDownload(Calls calls) {
        this.calls = calls;
    }

    /** Streams the database to {@code sink}. Returns the member's storage version, empty if it does not report one. */
    String run(Maintenance.SnapshotSink sink) throws IOException {
        try {
            return downloadLoggedIn(sink);
        } catch (CallFailedException e) {
            throw calls.failures().explain(SNAPSHOT, e);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** etcd checks the token before it sends the first part, so a second attempt repeats nothing. */
    private String downloadLoggedIn(Maintenance.SnapshotSink sink)
            throws CallFailedException, InterruptedException, IOException {
        try {
            return download(sink);
        } catch (CallFailedException e) {
            if (begun || !calls.authentication().renewable(e)) {
                throw e;
            }
            return download(sink);
        }
    }

    private String download(Maintenance.SnapshotSink sink)
            throws CallFailedException, InterruptedException, IOException {
        Duration timeout = calls.dialTimeout();
        try (ResponseStream<SnapshotRequest, SnapshotResponse> stream =
                ResponseStream.open(calls.startStream(SNAPSHOT, Set.of()), SNAPSHOT.method(), CallOptions.DEFAULT)) {
            stream.send(SnapshotRequest.getDefaultInstance());
            stream.finish();
            String version = "";
            Optional<SnapshotResponse> part = stream.nextWithin(timeout);
            begun = true;
            while (part.isPresent()) {
                version = version(part.get()).orElse(version);
                sink.accept(
                        part.get().getBlob().asReadOnlyByteBuffer(), part.get().getRemainingBytes());
                part = stream.nextWithin(timeout.compareTo(STALL) > 0 ? timeout : STALL);
            }
            return version;
        }
    }

    private static Optional<String> version(SnapshotResponse part) {
        return part.getUnknownFields().getField(VERSION).getLengthDelimitedList().stream()
                .map(ByteString::toStringUtf8)
                .findFirst();
    }
}
