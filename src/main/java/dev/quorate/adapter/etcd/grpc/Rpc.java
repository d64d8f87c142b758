package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.MessageOrBuilder;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import java.util.Optional;

/**
 * A call of etcd's API, with the rules for sending it.
 *
 * @param effect whether it may be retried when it is unknown whether it arrived
 * @param needsLeader whether a member that knows no leader is to refuse it at once instead of letting it hang
 * @param since the first etcd version with this call; empty if every version in use has it
 * @param options of each call, such as the maximum size of the answer
 */
record Rpc<Q extends MessageOrBuilder, A>(
        MethodDescriptor<Q, A> method, Effect effect, boolean needsLeader, Optional<Since> since, CallOptions options) {

    /**
     * The first etcd version that has a call.
     *
     * @param version such as {@code 3.5}
     * @param command the command that makes the call, as operators know it
     */
    record Since(String version, String command) {}

    enum Effect {
        READ,
        WRITE
    }

    static <Q extends MessageOrBuilder, A> Rpc<Q, A> read(MethodDescriptor<Q, A> method) {
        return new Rpc<>(method, Effect.READ, true, Optional.empty(), CallOptions.DEFAULT);
    }

    static <Q extends MessageOrBuilder, A> Rpc<Q, A> write(MethodDescriptor<Q, A> method) {
        return new Rpc<>(method, Effect.WRITE, true, Optional.empty(), CallOptions.DEFAULT);
    }

    /** Answered by the connected member itself, with or without a leader. */
    Rpc<Q, A> local() {
        return new Rpc<>(method, effect, false, since, options);
    }

    /** Available since etcd {@code version}; {@code command} is the command that makes the call. */
    Rpc<Q, A> since(String version, String command) {
        return new Rpc<>(method, effect, needsLeader, Optional.of(new Since(version, command)), options);
    }

    Rpc<Q, A> with(CallOptions others) {
        return new Rpc<>(method, effect, needsLeader, since, others);
    }

    /** The name in etcd's API, such as {@code KV.Range}. */
    String name() {
        String service = method.getServiceName();
        return service == null
                ? method.getFullMethodName()
                : service.substring(service.indexOf('.') + 1) + "." + method.getBareMethodName();
    }
}
