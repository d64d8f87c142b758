package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.grpc.proto.WatchAnswer;
import dev.quorate.adapter.etcd.grpc.proto.WatchCommand;
import dev.quorate.adapter.etcd.grpc.proto.WatchCreateRequest;
import dev.quorate.adapter.etcd.grpc.proto.WatchGrpc;
import dev.quorate.adapter.etcd.grpc.proto.WatchProgressRequest;
import io.grpc.CallOptions;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;

/** One watch on one stream of one endpoint. */
final class WatchStream implements AutoCloseable {

    private static final int AHEAD = 2;

    /**
     * Larger answers are requested again in fragments. Fragments are not used always, because the time etcd takes to
     * cut one grows with the square of its events: twenty times as long for 200,000 small ones. There is a limit,
     * because one answer may contain a thousand revisions. A thousand with 128 small puts each, the default maximum of
     * a transaction, still fit.
     */
    private static final int MAX_ANSWER = 96 << 20;

    private static final CallOptions OPTIONS = CallOptions.DEFAULT.withMaxInboundMessageSize(MAX_ANSWER);

    private static final WatchCommand PROGRESS = WatchCommand.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();

    private final AnswerStream<WatchCommand, WatchAnswer> stream;

    private WatchStream(AnswerStream<WatchCommand, WatchAnswer> stream) {
        this.stream = stream;
    }

    /** Starts the watch. A member that knows no leader ends it instead of staying silent. */
    static WatchStream open(Calls.StreamStart start, WatchCreateRequest create) {
        start.headers().put(Calls.HAS_LEADER, "true");
        WatchStream watch = new WatchStream(AnswerStream.open(start, WatchGrpc.getWatchMethod(), OPTIONS, AHEAD));
        watch.stream.send(WatchCommand.newBuilder().setCreateRequest(create).build());
        return watch;
    }

    /** Whether {@code failure} means that an answer exceeded the maximum size and must be requested in fragments. */
    static boolean answerWasTooLarge(CallFailedException failure) {
        return failure.status().getCode() == Status.Code.RESOURCE_EXHAUSTED
                && failure.says("gRPC message exceeds maximum size");
    }

    Endpoint endpoint() {
        return stream.endpoint();
    }

    /** The next answer, however long it takes. If etcd just ends the stream, it is shutting down. */
    WatchAnswer next() throws CallFailedException, InterruptedException {
        Optional<WatchAnswer> answer = stream.next();
        if (answer.isEmpty()) {
            throw new CallFailedException(endpoint(), Status.UNAVAILABLE.withDescription("the stream ended"), true);
        }
        return answer.get();
    }

    /** The next answer, or empty if it takes longer than {@code patience}. */
    Optional<WatchAnswer> next(Duration patience) throws CallFailedException, InterruptedException {
        return stream.next(patience);
    }

    void requestProgress() {
        stream.send(PROGRESS);
    }

    @Override
    public void close() {
        stream.close();
    }
}
