package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.MessageLite;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** A call with many answers, read one by one. Flow control keeps etcd from sending faster than they are read. */
final class ResponseStream<Q, A extends MessageLite> implements AutoCloseable {

    /** No further answer is requested while so many bytes wait to be read. It is enough that neither side waits for the other. */
    private static final int MAX_WAITING = 2 << 20;

    /** What an answer takes in memory besides its content. */
    private static final int OVERHEAD = 256;

    private final Endpoint endpoint;
    private final ClientCall<Q, A> call;
    private final LinkedBlockingQueue<Arrival<A>> arrivals = new LinkedBlockingQueue<>();

    private long waiting;
    private boolean paused;

    private ResponseStream(Endpoint endpoint, ClientCall<Q, A> call) {
        this.endpoint = endpoint;
        this.call = call;
    }

    static <Q, A extends MessageLite> ResponseStream<Q, A> open(
            Calls.StreamStart start, MethodDescriptor<Q, A> method, CallOptions options) {
        ReadyChannel to = start.channel();
        ResponseStream<Q, A> stream =
                new ResponseStream<>(to.endpoint(), to.channel().newCall(method, options));
        stream.begin(start.headers());
        return stream;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    void send(Q request) {
        synchronized (call) {
            call.sendMessage(request);
        }
    }

    /** Tells the server that no more requests follow. */
    void finish() {
        synchronized (call) {
            call.halfClose();
        }
    }

    /** The next answer, however long it takes; empty if there are no more. */
    Optional<A> next() throws CallFailedException, InterruptedException {
        return unpack(arrivals.take());
    }

    /**
     * The next answer; empty if there are no more.
     *
     * @throws OperatorException if it takes longer than {@code timeout}
     */
    Optional<A> nextWithin(Duration timeout) throws CallFailedException, InterruptedException {
        Arrival<A> arrival = arrivals.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (arrival == null) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    endpoint + " is connected, but sent no data for " + EndpointProbe.seconds(timeout),
                    "check whether etcd on that host is paused or its disk is overloaded; try another"
                            + " endpoint, or increase --dial-timeout");
        }
        return unpack(arrival);
    }

    /** The next answer, or empty if there are no more or it takes longer than {@code timeout}. */
    Optional<A> next(Duration timeout) throws CallFailedException, InterruptedException {
        Arrival<A> arrival = arrivals.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        return arrival == null ? Optional.empty() : unpack(arrival);
    }

    /** Also works after the client was closed, which has already ended the call. */
    @Override
    public void close() {
        try {
            call.cancel("the stream was closed", null);
        } catch (RejectedExecutionException _) {
            return;
        }
    }

    private void begin(Metadata headers) {
        synchronized (call) {
            call.start(new Listener(), headers);
            call.request(1);
        }
    }

    private Optional<A> unpack(Arrival<A> arrival) throws CallFailedException {
        return switch (arrival) {
            case Answer<A> answer -> {
                if (resumesWithout(answer.size())) {
                    call.request(1);
                }
                yield Optional.of(answer.message());
            }
            case End<A> end -> {
                if (end.status().isOk()) {
                    yield Optional.empty();
                }
                throw new CallFailedException(endpoint, end.status(), true);
            }
        };
    }

    private synchronized boolean hasRoomAfter(long size) {
        waiting += size;
        paused = waiting >= MAX_WAITING;
        return !paused;
    }

    /** Waits until half of the room is free, because the reader's request wakes the thread of the connection. */
    private synchronized boolean resumesWithout(long size) {
        waiting -= size;
        boolean resumes = paused && waiting <= MAX_WAITING / 2;
        paused &= !resumes;
        return resumes;
    }

    private sealed interface Arrival<A> {}

    private record Answer<A>(A message, long size) implements Arrival<A> {}

    private record End<A>(Status status) implements Arrival<A> {}

    private final class Listener extends ClientCall.Listener<A> {

        @Override
        public void onMessage(A message) {
            long size = (long) message.getSerializedSize() + OVERHEAD;
            boolean room = hasRoomAfter(size);
            arrivals.add(new Answer<>(message, size));
            if (room) {
                call.request(1);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            arrivals.add(new End<>(status));
        }
    }
}
