package dev.quorate.adapter.etcd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/** Maintenance calls, to one member at its endpoint or to the cluster through any member. */
public interface Maintenance {

    EndpointStatus status(Endpoint endpoint);

    /** @param revision to hash up to, 0 for the newest */
    HashKv hashKv(Endpoint endpoint, long revision);

    /** Like {@link #hashKv(Endpoint, long)}, with {@code timeout} in place of the client's command timeout, if it has one. */
    default HashKv hashKv(Endpoint endpoint, long revision, Duration timeout) {
        return hashKv(endpoint, revision);
    }

    AlarmList alarms();

    /** Disarms {@code alarm}. Type NONE disarms every alarm of its member, or of all members if the member is 0. */
    AlarmList disarm(Alarm alarm);

    /**
     * Returns free space in the database file to the file system. The member answers no other request meanwhile, so
     * members should be defragmented one at a time, the leader last.
     */
    ResponseHeader defragment(Endpoint endpoint);

    /** @param leader endpoint of the current leader, which alone can do this; @param target id of the new leader */
    ResponseHeader moveLeader(Endpoint leader, long target);

    /**
     * Streams the member's whole database, followed by its SHA-256, to {@code sink}. Not bounded by the command
     * timeout.
     *
     * @return the version of its storage, such as {@code 3.6.0}; empty before etcd 3.6
     * @throws IOException if {@code sink} throws it, which ends the stream
     */
    String snapshot(Endpoint endpoint, SnapshotSink sink) throws IOException;

    /** Needs etcd 3.5 or newer. @param version to downgrade to, such as {@code 3.5}; ignored for CANCEL */
    Downgraded downgrade(DowngradeAction action, String version);

    /** Receives a snapshot part by part. */
    @FunctionalInterface
    interface SnapshotSink {

        /** @param part to be consumed before returning; @param remaining bytes that follow it */
        void accept(ByteBuffer part, long remaining) throws IOException;
    }

    enum DowngradeAction {
        VALIDATE,
        ENABLE,
        CANCEL
    }

    /** @param version of the cluster */
    record Downgraded(ResponseHeader header, String version) {}
}
