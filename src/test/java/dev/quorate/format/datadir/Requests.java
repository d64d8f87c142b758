package dev.quorate.format.datadir;

import dev.quorate.kernel.output.ProtobufMessage;

/** Requests as the entries of a log have them, without their header. */
public final class Requests {

    private Requests() {}

    public static ProtobufMessage put(String key, String value) {
        return new ProtobufMessage().message(4, pair(key, value));
    }

    public static ProtobufMessage putWithLease(String key, String value) {
        return new ProtobufMessage().message(4, pair(key, value).number(3, 77));
    }

    public static ProtobufMessage delete(String key) {
        return new ProtobufMessage().message(5, new ProtobufMessage().text(1, key));
    }

    /** A put as Kubernetes sends it. */
    public static ProtobufMessage update(String key, long modRevision, String value) {
        var comparison = new ProtobufMessage().number(2, 2).text(3, key).number(6, modRevision);
        var put = new ProtobufMessage().message(2, pair(key, value));
        return new ProtobufMessage()
                .message(6, new ProtobufMessage().message(1, comparison).message(2, put));
    }

    public static ProtobufMessage compact(long revision) {
        return new ProtobufMessage().message(7, new ProtobufMessage().number(1, revision));
    }

    /** @param action 0 lists the alarms, 1 raises one, 2 ends it */
    public static ProtobufMessage alarm(int action) {
        return new ProtobufMessage().message(10, new ProtobufMessage().number(1, action));
    }

    public static ProtobufMessage disableAuthentication() {
        return new ProtobufMessage().message(1011, new ProtobufMessage());
    }

    public static byte[] sentBy(ProtobufMessage request, String user, long authenticationRevision) {
        return request.message(100, new ProtobufMessage().text(2, user).number(3, authenticationRevision))
                .toArray();
    }

    private static ProtobufMessage pair(String key, String value) {
        return new ProtobufMessage().text(1, key).text(2, value);
    }

    /** A deletion as Kubernetes sends it. */
    public static ProtobufMessage deleteAt(String key, long modRevision) {
        var comparison = new ProtobufMessage().number(2, 2).text(3, key).number(6, modRevision);
        var deletion = new ProtobufMessage().message(3, new ProtobufMessage().text(1, key));
        return new ProtobufMessage()
                .message(6, new ProtobufMessage().message(1, comparison).message(2, deletion));
    }

    public static ProtobufMessage grant(long lease) {
        return new ProtobufMessage()
                .message(8, new ProtobufMessage().number(1, 60).number(2, lease));
    }

    public static ProtobufMessage revoke(long lease) {
        return new ProtobufMessage().message(9, new ProtobufMessage().number(1, lease));
    }

    /** The request with the number {@code kind} in {@code raft_internal.proto}, whose fields are all text. */
    public static ProtobufMessage of(int kind, String... fields) {
        var body = new ProtobufMessage();
        for (int field = 0; field < fields.length; field++) {
            body.text(field + 1, fields[field]);
        }
        return new ProtobufMessage().message(kind, body);
    }
}
