package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import io.grpc.Status;
import java.io.IOException;

/**
 * A failed call with its gRPC status, not yet translated into a message for the operator. Never leaves this package.
 */
final class CallFailedException extends Exception {

    private final transient Endpoint endpoint;
    private final transient Status status;
    private final boolean sent;

    /** @param sent whether any part of the call left this machine */
    CallFailedException(Endpoint endpoint, Status status, boolean sent) {
        super(status.getDescription(), status.getCause());
        this.endpoint = endpoint;
        this.status = status;
        this.sent = sent;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    Status status() {
        return status;
    }

    boolean sent() {
        return sent;
    }

    /** The message from etcd or gRPC; the name of the status code if there is none. */
    String words() {
        String description = status.getDescription();
        return description == null ? status.getCode().name() : description;
    }

    boolean says(String words) {
        return words().contains(words);
    }

    /**
     * Whether the connection broke. gRPC reports this as UNAVAILABLE, or as UNKNOWN if it notices only while writing.
     */
    boolean disconnected() {
        boolean unavailable = status.getCode() == Status.Code.UNAVAILABLE && !fromEtcd();
        return unavailable || (status.getCode() == Status.Code.UNKNOWN && status.getCause() instanceof IOException);
    }

    /** Whether there was no answer: the connection broke, or the deadline passed. */
    boolean unanswered() {
        return disconnected() || (status.getCode() == Status.Code.DEADLINE_EXCEEDED && !fromEtcd());
    }

    /** Whether the answer exceeded the maximum size of this call, or the 2 GiB that a server can send. */
    boolean answerWasTooLarge() {
        return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                && (says("gRPC message exceeds maximum size") || says("trying to send message larger than max"));
    }

    private boolean fromEtcd() {
        return says("etcdserver:");
    }
}
