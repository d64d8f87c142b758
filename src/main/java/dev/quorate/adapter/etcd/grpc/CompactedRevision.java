package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.ByteString;
import dev.quorate.adapter.etcd.grpc.proto.WatchAnswer;
import dev.quorate.adapter.etcd.grpc.proto.WatchCreateRequest;
import dev.quorate.base.failure.OperatorException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the oldest revision that can still be read. etcd has no call for it, but reports it when it refuses a watch
 * from revision 1.
 */
final class CompactedRevision {

    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final Calls calls;

    CompactedRevision(Calls calls) {
        this.calls = calls;
    }

    Optional<Long> find() throws InterruptedException {
        WatchCreateRequest fromTheBeginning = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[1]))
                .setStartRevision(1)
                .build();
        try (WatchStream stream = WatchStream.open(calls, Set.of(), fromTheBeginning, false)) {
            Optional<WatchAnswer> answer = stream.next(PATIENCE);
            while (answer.isPresent() && !answer.get().getCanceled()) {
                answer = stream.next(PATIENCE);
            }
            return answer.map(WatchAnswer::getCompactRevision).filter(revision -> revision > 0);
        } catch (CallFailedException | OperatorException e) {
            return Optional.empty();
        }
    }
}
