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
import java.util.Collection;
import java.util.Optional;

/** One watch on one stream of one endpoint. */
final class WatchStream implements AutoCloseable {

    static final Rpc<WatchCommand, WatchAnswer> RPC =
            Rpc.read(AliasingMarshaller.of(WatchGrpc.getWatchMethod(), WatchAnswer.parser()));

    /**
     * Larger answers are requested again in fragments. Fragments are not used always, because the time etcd takes to
     * cut one grows with the square of its events: twenty times as long for 200,000 small ones. There is a limit,
     * because one answer may contain a thousand revisions. A thousand with 128 small puts each, the default maximum of
     * a transaction, still fit.
     */
    private static final int MAX_ANSWER = 96 << 20;

    /** Deleting 200,000 keys with short names still fits. */
    private static final CallOptions SMALL_ANSWERS = CallOptions.DEFAULT.withMaxInboundMessageSize(10 << 20);

    private static final CallOptions OPTIONS = CallOptions.DEFAULT.withMaxInboundMessageSize(MAX_ANSWER);

    private static final int LARGE_ANSWER = 4 << 20;
    private static final int MAX_UNCOLLECTED = 64 << 20;

    private static final Status INVALID_TOKEN =
            Status.UNAUTHENTICATED.withDescription("etcdserver: invalid auth token");

    private static final WatchCommand PROGRESS = WatchCommand.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();

    private final ResponseStream<WatchCommand, WatchAnswer> stream;

    /** Empty if the token was requested for this stream, so that another one would not help. */
    private final Optional<TokenAuthentication> renewal;

    private long uncollected;

    private WatchStream(ResponseStream<WatchCommand, WatchAnswer> stream, Optional<TokenAuthentication> renewal) {
        this.stream = stream;
        this.renewal = renewal;
    }

    /** Starts the watch. A member that knows no leader ends it instead of staying silent. */
    static WatchStream open(Calls calls, Collection<Endpoint> avoided, WatchCreateRequest create, boolean background)
            throws CallFailedException, InterruptedException {
        Calls.StreamStart start = calls.startStream(RPC, avoided);
        WatchStream watch = new WatchStream(
                ResponseStream.open(start, RPC.method(), background && !create.getFragment() ? SMALL_ANSWERS : OPTIONS),
                Optional.of(calls.authentication()).filter(_ -> !start.newToken()));
        watch.stream.send(WatchCommand.newBuilder().setCreateRequest(create).build());
        return watch;
    }

    Endpoint endpoint() {
        return stream.endpoint();
    }

    /** The next answer, however long it takes. If etcd just ends the stream, it is shutting down. */
    WatchAnswer next() throws CallFailedException, InterruptedException {
        collectLargeAnswers();
        Optional<WatchAnswer> answer = checked(stream.next());
        if (answer.isEmpty()) {
            throw new CallFailedException(endpoint(), Status.UNAVAILABLE.withDescription("the stream ended"), true);
        }
        int size = answer.get().getSerializedSize();
        uncollected += size >= LARGE_ANSWER ? size : 0;
        return answer.get();
    }

    /** Large answers go to the old generation, which the serial collector lets grow to its limit before it collects. */
    private void collectLargeAnswers() {
        if (uncollected >= MAX_UNCOLLECTED) {
            uncollected = 0;
            System.gc();
        }
    }

    /** The next answer, or empty if it takes longer than {@code timeout}. */
    Optional<WatchAnswer> next(Duration timeout) throws CallFailedException, InterruptedException {
        return checked(stream.next(timeout));
    }

    /** etcd refuses the token of a watch in an answer, not with a status. This turns it into the failure that other calls get. */
    private Optional<WatchAnswer> checked(Optional<WatchAnswer> answer) throws CallFailedException {
        Optional<String> refusal =
                answer.filter(each -> each.getCreated() && each.getCanceled()).map(WatchAnswer::getCancelReason);
        if (refusal.isPresent() && renewal.isPresent() && renewal.get().renewableAfterWatch(refusal.get())) {
            stream.close();
            throw new CallFailedException(endpoint(), INVALID_TOKEN, true);
        }
        return answer;
    }

    void requestProgress() {
        stream.send(PROGRESS);
    }

    @Override
    public void close() {
        stream.close();
    }
}
