package dev.quorate.adapter.etcd.grpc;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.MessageOrBuilder;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.concurrent.ExecutionException;

/** A call with one request, one answer and one deadline. An interrupt cancels it. */
final class UnaryCall {

    private UnaryCall() {}

    static <Q extends MessageOrBuilder, A> A send(
            ReadyChannel to, Rpc<Q, A> rpc, Q request, Metadata headers, Deadline deadline)
            throws CallFailedException, InterruptedException {
        Sent sent = new Sent();
        CallOptions options = rpc.options().withDeadline(deadline).withStreamTracerFactory(sent);
        Channel channel =
                ClientInterceptors.intercept(to.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
        ListenableFuture<A> answer = ClientCalls.futureUnaryCall(channel.newCall(rpc.method(), options), request);
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw new CallFailedException(to.endpoint(), status(e), sent.sent);
        } finally {
            answer.cancel(true);
        }
    }

    /**
     * The status of a failed call. gRPC reports a request it refused to send as cancelled, with the real status as the
     * cause.
     */
    private static Status status(ExecutionException failure) {
        Status status = Status.fromThrowable(failure);
        return status.getCause() instanceof StatusRuntimeException unsent ? unsent.getStatus() : status;
    }

    /** Remembers whether any of the request was put on the wire. */
    private static final class Sent extends ClientStreamTracer.Factory {

        private volatile boolean sent;

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundHeaders() {
                    sent = true;
                }
            };
        }
    }
}
