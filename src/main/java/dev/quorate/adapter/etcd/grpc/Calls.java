package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.MessageOrBuilder;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.base.time.Sleeper;
import io.grpc.CallOptions;
import io.grpc.Deadline;
import io.grpc.Metadata;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Makes calls to any endpoint that answers, with the token and within the command timeout. Retries where that is safe.
 */
record Calls(
        List<Endpoint> endpoints,
        Channels channels,
        TokenAuthentication authentication,
        EtcdSettings settings,
        EndpointChoice choice) {

    static final Metadata.Key<String> HAS_LEADER = Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final Duration ELECTION_PAUSE = Duration.ofMillis(100);

    /** A call that is cancelled after this time, by Ctrl-C or by the prompt's health check, counts as unanswered. */
    private static final Duration OVERDUE = Duration.ofMillis(500);

    /** The same calls through {@code endpoint} only. */
    Calls at(Endpoint endpoint) {
        return new Calls(List.of(endpoint), channels, authentication, settings, choice);
    }

    /** The same calls with another command timeout. */
    Calls within(Duration timeout) {
        var timeouts = new EtcdSettings.Timeouts(dialTimeout(), timeout);
        return new Calls(endpoints, channels, authentication, settings.withTimeouts(timeouts), choice);
    }

    /**
     * Sends {@code request} and returns the answer.
     *
     * @throws OperatorException with the reason if there is none
     */
    <Q extends MessageOrBuilder, A> A call(Rpc<Q, A> rpc, Q request) {
        if (rpc.effect() == Rpc.Effect.WRITE) {
            refuseInDryRun(rpc, request);
        }
        TracedRequests.sent(rpc, request);
        try {
            return untilAnswered(rpc, request);
        } catch (CallFailedException e) {
            throw failures().explain(rpc, e);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        } finally {
            if (rpc.effect() == Rpc.Effect.WRITE) {
                ReadScope.forget();
            }
        }
    }

    /** @throws OperatorException if this client is read-only, or the line is only being explained */
    <Q extends MessageOrBuilder> void refuseInDryRun(Rpc<Q, ?> rpc, Q request) {
        TracedRequests.withhold(rpc, request);
        if (settings.readOnly()) {
            String what = "dry run: this command's first change would be to "
                    + new RequestDescription(request).of(rpc.name());
            throw new OperatorException(new Failure(what, Hint.NONE, ExitCode.INVALID_INPUT, Refusal.DRY_RUN));
        }
    }

    /** Sends {@code request} once, to any endpoint that is ready, without retrying. */
    <Q extends MessageOrBuilder, A> A once(Rpc<Q, A> rpc, Q request, Deadline deadline)
            throws CallFailedException, InterruptedException {
        return attempt(rpc, request, choice.connect(this, rpc, Set.of()), deadline);
    }

    /** A ready channel and the headers for a stream on it. */
    StreamStart startStream(Rpc<?, ?> rpc, Collection<Endpoint> avoided)
            throws CallFailedException, InterruptedException {
        ReadyChannel channel = choice.connect(this, rpc, avoided);
        Metadata headers = headers(rpc);
        boolean newToken = authentication.authenticate(headers, channel, deadline());
        return new StreamStart(channel, headers, newToken);
    }

    /**
     * @param headers with the token
     * @param newToken whether it was requested for this stream
     */
    record StreamStart(ReadyChannel channel, Metadata headers, boolean newToken) {}

    private static Metadata headers(Rpc<?, ?> rpc) {
        Metadata headers = new Metadata();
        if (rpc.needsLeader()) {
            headers.put(HAS_LEADER, "true");
        }
        return headers;
    }

    CallFailures failures() {
        return new CallFailures(this);
    }

    Retries retries(Rpc.Effect effect) {
        return new Retries(
                effect, authentication, endpoints.size(), settings.timeouts().dial());
    }

    Duration commandTimeout() {
        return settings.timeouts().command();
    }

    /** Refuses an answer that is far larger than a page before it is in memory. A lower limit of the operator stays. */
    CallOptions forPage() {
        int own = settings.limits().answerBytes();
        return CallOptions.DEFAULT.withMaxInboundMessageSize(
                own > 0 ? Math.min(own, RestOfRange.MAX_PAGE_BYTES) : RestOfRange.MAX_PAGE_BYTES);
    }

    Duration dialTimeout() {
        return settings.timeouts().dial();
    }

    Deadline deadline() {
        return Deadline.after(settings.timeouts().command().toMillis(), TimeUnit.MILLISECONDS);
    }

    private <Q extends MessageOrBuilder, A> A untilAnswered(Rpc<Q, A> rpc, Q request)
            throws CallFailedException, InterruptedException {
        Retries retries = retries(rpc.effect());
        Set<Endpoint> avoided = new HashSet<>();
        ReadyChannel channel = choice.connect(this, rpc, avoided);
        Deadline deadline = deadline();
        while (true) {
            try {
                A answer = attempt(rpc, request, channel, deadline);
                channels.good(channel.endpoint());
                if (endpoints.size() > 1) {
                    choice.answered(channel.endpoint(), answer);
                }
                return answer;
            } catch (CallFailedException e) {
                if (e.unanswered()) {
                    avoid(e);
                }
                switch (retries.after(e)) {
                    case GIVE_UP -> throw e;
                    case SAME -> {}
                    case ANOTHER -> avoided.add(e.endpoint());
                    case AFTER_ELECTION -> {
                        avoided.add(e.endpoint());
                        Sleeper.real().sleep(ELECTION_PAUSE);
                    }
                }
                channel = choice.connect(this, rpc, avoided);
            }
        }
    }

    private void avoid(CallFailedException unanswered) {
        channels.suspect(unanswered.endpoint());
        authentication.doubt();
        if (endpoints.size() > 1 && !unanswered.disconnected()) {
            channels.reconnect(endpoints);
        }
    }

    /** Sends {@code request} once, on {@code channel}. */
    <Q extends MessageOrBuilder, A> A attempt(Rpc<Q, A> rpc, Q request, ReadyChannel channel, Deadline deadline)
            throws CallFailedException, InterruptedException {
        Metadata headers = headers(rpc);
        if (tellsState(rpc)) {
            Optional<CallFailedException> noLeader = authentication.logInAtOnce(channel, deadline);
            if (noLeader.isPresent()) {
                return withoutLogin(rpc, request, channel, deadline, noLeader.get());
            }
        }
        authentication.authenticate(headers, channel, deadline);
        long sent = System.nanoTime();
        try {
            return UnaryCall.send(channel, rpc, request, headers, deadline);
        } catch (InterruptedException e) {
            if (System.nanoTime() - sent > OVERDUE.toNanos()) {
                channels.suspect(channel.endpoint());
            }
            throw e;
        }
    }

    /** The calls that show a cluster without a quorum. Most releases answer them for anybody. */
    private static boolean tellsState(Rpc<?, ?> rpc) {
        return !rpc.needsLeader()
                && Set.of("Maintenance.Status", "Cluster.MemberList").contains(rpc.name());
    }

    private static <Q extends MessageOrBuilder, A> A withoutLogin(
            Rpc<Q, A> rpc, Q request, ReadyChannel channel, Deadline deadline, CallFailedException noLeader)
            throws CallFailedException, InterruptedException {
        try {
            return UnaryCall.send(channel, rpc, request, headers(rpc), deadline);
        } catch (CallFailedException e) {
            throw TokenAuthentication.needsLogin(e) ? noLeader : e;
        }
    }
}
