package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.Interruption;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseOp;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * A range that etcd sends in parts at one revision ({@code KV.RangeStream}, since 3.7), without counting the remaining
 * keys for each part. Older members, learners and proxies do not support it, and a stream ends with its connection or at a
 * part that is too large: if
 * one ends early, {@code Range} returns the rest or the error.
 */
final class RangeStream implements AutoCloseable {

    /**
     * Missing in jetcd's stubs. The request is that of {@code Range}. Each answer is a message with a range as its
     * field 1, like one answer of a transaction.
     */
    private static final MethodDescriptor<io.etcd.jetcd.api.RangeRequest, ResponseOp> METHOD =
            KVGrpc.getRangeMethod().toBuilder(
                            ProtoUtils.marshaller(io.etcd.jetcd.api.RangeRequest.getDefaultInstance()),
                            new AliasingMarshaller<>(ResponseOp.parser()))
                    .setFullMethodName(MethodDescriptor.generateFullMethodName(KVGrpc.SERVICE_NAME, "RangeStream"))
                    .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                    .build();

    private final ResponseStream<io.etcd.jetcd.api.RangeRequest, ResponseOp> stream;
    private final Channels channels;
    private final Duration timeout;
    private boolean complete;

    private RangeStream(
            ResponseStream<io.etcd.jetcd.api.RangeRequest, ResponseOp> stream, Channels channels, Duration timeout) {
        this.stream = stream;
        this.channels = channels;
        this.timeout = timeout;
    }

    /** Starts a stream; empty if the member in use is known not to support it, or if the call fails. */
    static Optional<RangeStream> open(Calls calls, RangeRequest request) {
        try {
            Calls.StreamStart start = calls.startStream(Rpc.read(METHOD).local(), Set.of());
            Channels channels = calls.channels();
            if (channels.withoutStreams(start.channel().endpoint())) {
                return Optional.empty();
            }
            var message = Requests.range(request);
            TracedRequests.sent(Rpc.read(METHOD), message);
            var stream = ResponseStream.open(start, METHOD, calls.forPage());
            stream.send(message);
            stream.finish();
            return Optional.of(new RangeStream(stream, channels, calls.commandTimeout()));
        } catch (CallFailedException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** The next part; empty after the last one, or if the stream ended early or stalled. */
    Optional<RangeResponse> next() {
        try {
            Optional<RangeResponse> part = stream.next(timeout).map(ResponseOp::getResponseRange);
            complete = part.isPresent() && part.get().hasHeader();
            return part;
        } catch (CallFailedException e) {
            channels.notSent(e);
            return Optional.empty();
        } catch (InterruptedException e) {
            stream.close();
            throw new Interruption(e);
        }
    }

    /** Whether the last part of the range has been read. */
    boolean complete() {
        return complete;
    }

    @Override
    public void close() {
        stream.close();
    }
}
