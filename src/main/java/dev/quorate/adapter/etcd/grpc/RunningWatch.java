package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches;
import dev.quorate.adapter.etcd.grpc.proto.WatchAnswer;
import dev.quorate.adapter.etcd.grpc.proto.WatchCreateRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import io.etcd.jetcd.api.Event;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A watch that survives broken streams: each one is replaced by a new stream, on another endpoint if necessary. */
final class RunningWatch implements Watches.Watch {

    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 1000;
    private static final Rpc<?, ?> RPC = WatchStream.RPC;

    private final Calls calls;
    private final WatchRequest request;
    private final Consumer<WatchResponse> listener;
    private final WatchPosition position;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<@Nullable Void> end = new CompletableFuture<>();
    private volatile WatchStream stream;
    private volatile boolean interrupted;
    private boolean resumed;
    private boolean fragments;

    private RunningWatch(Calls calls, WatchRequest request, Consumer<WatchResponse> listener)
            throws CallFailedException, InterruptedException {
        this.calls = calls;
        this.request = request;
        this.listener = listener;
        this.position = new WatchPosition(request.startRevision());
        this.stream = openWithLongTimeout(Set.of());
    }

    /** Starts the watch and waits until etcd has confirmed it. */
    static RunningWatch begin(Calls calls, WatchRequest request, Consumer<WatchResponse> listener) {
        try {
            RunningWatch watch = new RunningWatch(calls, request, listener);
            WatchAnswer first = watch.first();
            Thread.ofVirtual().name("watch").start(() -> watch.run(first));
            return watch;
        } catch (CallFailedException e) {
            throw calls.failures().explain(RPC, e);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    @Override
    public void await() throws InterruptedException {
        try {
            end.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    @Override
    public void requestProgress() {
        stream.requestProgress();
    }

    @Override
    public boolean isUninterrupted() {
        return !interrupted && !end.isDone();
    }

    @Override
    public void close() {
        closed.countDown();
        stream.close();
        end.complete(null);
    }

    /** Retries if the login fails for a reason that passes, such as an election. */
    private WatchStream openWithLongTimeout(Set<CallFailedException> before)
            throws CallFailedException, InterruptedException {
        Retries retries = calls.retries(Rpc.Effect.READ);
        Set<CallFailedException> failed = before;
        while (true) {
            try {
                return open(failed);
            } catch (CallFailedException e) {
                if (retries.after(e) == Retries.Next.GIVE_UP) {
                    throw e;
                }
                pause(FIRST_PAUSE_MILLIS);
                failed = Set.of(e);
            }
        }
    }

    /** The answer that confirms the watch. Retries after an expired token or a temporary loss of the leader. */
    private WatchAnswer first() throws CallFailedException, InterruptedException {
        Retries retries = calls.retries(Rpc.Effect.READ);
        while (true) {
            try {
                return answerInTime();
            } catch (CallFailedException e) {
                stream.close();
                if (retries.after(e) == Retries.Next.GIVE_UP) {
                    throw e;
                }
                pause(FIRST_PAUSE_MILLIS);
                stream = openWithLongTimeout(Set.of(e));
            } catch (InterruptedException e) {
                stream.close();
                throw e;
            }
        }
    }

    private WatchAnswer answerInTime() throws CallFailedException, InterruptedException {
        Optional<WatchAnswer> answer = stream.next(calls.commandTimeout());
        if (answer.isEmpty()) {
            throw new CallFailedException(stream.endpoint(), Status.DEADLINE_EXCEEDED, true);
        }
        return answer.get();
    }

    private void run(WatchAnswer first) {
        Optional<GatheringReads> gathering =
                Optional.of(calls.channels().gathering()).filter(_ -> request.background());
        gathering.ifPresent(GatheringReads::begin);
        try {
            boolean ended = tell(first);
            while (!ended && !isClosed()) {
                ended = step();
            }
            end.complete(null);
        } catch (InterruptedException e) {
            end.complete(null);
        } catch (RuntimeException e) {
            end.completeExceptionally(e);
        } finally {
            gathering.ifPresent(GatheringReads::end);
            stream.close();
        }
    }

    private boolean step() throws InterruptedException {
        try {
            return tell(stream.next());
        } catch (CallFailedException e) {
            resume(e);
            return false;
        }
    }

    /** Passes one answer to the listener; returns whether it was the last. */
    private boolean tell(WatchAnswer answer) {
        List<Event> events = position.advance(answer);
        if (answer.getCanceled() || !ours(answer, events)) {
            listener.accept(Responses.watch(answer, events));
        }
        return answer.getCanceled();
    }

    /**
     * Whether to hide the answer from the listener: it confirms a resumed stream, repeats events, or reports progress
     * that was not requested.
     */
    private boolean ours(WatchAnswer answer, List<Event> events) {
        if (answer.getCreated()) {
            return resumed;
        }
        boolean repeated = events.isEmpty() && answer.getEventsCount() > 0;
        boolean progress = answer.getEventsCount() == 0 && answer.getWatchId() >= 0;
        return repeated || (progress && !request.progressNotify());
    }

    private void resume(CallFailedException broken) throws InterruptedException {
        CallFailedException last = broken;
        long pause = FIRST_PAUSE_MILLIS;
        resumed = true;
        while (!isClosed()) {
            endForGood(last);
            calls.channels().suspect(last.endpoint());
            pause(pause);
            pause = Math.min(pause * 2, MAX_PAUSE_MILLIS);
            try {
                position.restart();
                stream = open(Set.of(last));
                return;
            } catch (CallFailedException e) {
                last = e;
            } catch (OperatorException e) {
                passUnreachable(e);
            }
        }
    }

    /**
     * Throws unless {@code failure} is temporary: a broken connection, a lost leader, an expired token, or an answer
     * that was too large, which is requested again in fragments. A member that shuts down may end the stream without a
     * status, which gRPC reports as INTERNAL.
     */
    private void endForGood(CallFailedException failure) {
        boolean tooLarge = failure.answerWasTooLarge();
        fragments |= tooLarge;
        if (!tooLarge) {
            interrupted = true;
        }
        boolean passes = tooLarge
                || failure.status().getCode() == Status.Code.UNAVAILABLE
                || failure.status().getCode() == Status.Code.INTERNAL
                || failure.unanswered()
                || calls.authentication().renewable(failure);
        if (!passes && !isClosed()) {
            throw calls.failures().explain(RPC, failure);
        }
    }

    private static void passUnreachable(OperatorException failure) {
        if (failure.failure().exitCode() != ExitCode.BAD_CONNECTION) {
            throw failure;
        }
    }

    private WatchStream open(Set<CallFailedException> failed) throws CallFailedException, InterruptedException {
        List<Endpoint> avoided =
                failed.stream().map(CallFailedException::endpoint).toList();
        WatchCreateRequest create = WatchCreateRequest.newBuilder()
                .setKey(Requests.bytes(request.range().key()))
                .setRangeEnd(Requests.bytes(request.range().end()))
                .setStartRevision(position.next())
                .setPrevKv(request.previous())
                .setProgressNotify(true)
                .addAllFilters(request.onlyDeletions() ? List.of(WatchCreateRequest.FilterType.NOPUT) : List.of())
                .setFragment(fragments)
                .build();
        TracedRequests.withhold(RPC, create);
        return WatchStream.open(calls, avoided, create, request.background());
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private void pause(long millis) throws InterruptedException {
        if (closed.await(millis, TimeUnit.MILLISECONDS)) {
            throw new InterruptedException("the watch was closed");
        }
    }
}
