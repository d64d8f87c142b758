package dev.quorate.adapter.etcd.grpc;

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
final class AnswerStream<Q, A> implements AutoCloseable {

    private final Endpoint endpoint;
    private final ClientCall<Q, A> call;
    private final LinkedBlockingQueue<Arrival<A>> arrivals = new LinkedBlockingQueue<>();

    /** How many answers are requested at once: each request wakes the thread of the connection. */
    private final int batch;

    private int read;

    private AnswerStream(Endpoint endpoint, ClientCall<Q, A> call, int batch) {
        this.batch = batch;
        this.endpoint = endpoint;
        this.call = call;
    }

    /** @param ahead how many answers may be in flight while one is read */
    static <Q, A> AnswerStream<Q, A> open(
            Calls.StreamStart start, MethodDescriptor<Q, A> method, CallOptions options, int ahead) {
        ReadyChannel to = start.channel();
        AnswerStream<Q, A> stream =
                new AnswerStream<>(to.endpoint(), to.channel().newCall(method, options), Math.max(1, ahead / 4));
        stream.begin(start.headers(), ahead);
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
     * @throws OperatorException if it takes longer than {@code patience}
     */
    Optional<A> nextWithin(Duration patience) throws CallFailedException, InterruptedException {
        Arrival<A> arrival = arrivals.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        if (arrival == null) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    endpoint + " sent nothing for " + EndpointProbe.seconds(patience) + ", though it is connected",
                    "is etcd there paused, or its disk overloaded? try another endpoint, or raise --dial-timeout");
        }
        return unpack(arrival);
    }

    /** The next answer, or empty if there are no more or it takes longer than {@code patience}. */
    Optional<A> next(Duration patience) throws CallFailedException, InterruptedException {
        Arrival<A> arrival = arrivals.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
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

    private void begin(Metadata headers, int ahead) {
        synchronized (call) {
            call.start(new Listener(), headers);
            call.request(ahead);
        }
    }

    private Optional<A> unpack(Arrival<A> arrival) throws CallFailedException {
        return switch (arrival) {
            case Answer<A> answer -> {
                synchronized (call) {
                    read = (read + 1) % batch;
                    if (read == 0) {
                        call.request(batch);
                    }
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

    private sealed interface Arrival<A> {}

    private record Answer<A>(A message) implements Arrival<A> {}

    private record End<A>(Status status) implements Arrival<A> {}

    private final class Listener extends ClientCall.Listener<A> {

        @Override
        public void onMessage(A message) {
            arrivals.add(new Answer<>(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            arrivals.add(new End<>(status));
        }
    }
}
