package dev.quorate.format.kubernetes;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.LineSink;
import java.util.HexFormat;
import java.util.Optional;

/** A value that a Kubernetes API server has stored. */
public sealed interface KubeValue permits KubeObject, KubeValue.Unreadable {
    /** The API server's default for {@code --etcd-prefix}. */
    String REGISTRY = "/registry/";

    /** Below this, each API server that runs has a key, which ends in its address. */
    String MASTER_LEASES = REGISTRY + "masterleases/";

    String NOT_ENCRYPTED = "not encrypted";

    /** What it is, in a few words: {@code v1 Pod}, {@code encrypted by aescbc with key1}. */
    String description();

    /** Writes it for a reader, without secrets. */
    void show(LineSink out);

    /** A value that is encrypted, damaged or of an unknown kind. Its bytes are not shown, as they may be those of a secret. */
    record Unreadable(String description) implements KubeValue {
        @Override
        public void show(LineSink out) {
            out.line("# Kubernetes object: " + description);
            out.line("# use -w simple or --hex to show the raw bytes");
        }
    }

    /** Empty if Kubernetes did not write the value. JSON and CBOR count only below {@link #REGISTRY}. */
    static Optional<KubeValue> of(KeyValue stored) {
        return of(stored, REGISTRY);
    }

    /** Like {@link #of(KeyValue)}, for an API server whose keys begin with {@code prefix}. Never fails. */
    static Optional<KubeValue> of(KeyValue stored, String prefix) {
        return decode(stored.value(), stored.key().startsWith(Bytes.of(prefix)))
                .map(value -> value instanceof KubeObject object ? object.atRevision(stored.modRevision()) : value);
    }

    /** What to show on one line in place of a value that is binary or secret: {@code (v1 Pod, 2.1 kB)}. */
    static Optional<String> summary(KeyValue stored) {
        return of(stored)
                .filter(value -> !(value instanceof KubeObject object && object.isOpenText()))
                .map(value -> "(" + value.description() + ", "
                        + ByteSize.text(stored.value().length()) + ")");
    }

    /** Whether the API server has encrypted {@code value}. */
    static boolean isEncrypted(Bytes value) {
        return value.startsWith(Bytes.of("k8s:enc:"));
    }

    /** The provider and the key that an API server needs to read {@code value}, or {@link #NOT_ENCRYPTED}. */
    static String encryption(Bytes value) {
        return encryption(value, value.length());
    }

    /** Like {@link #encryption(Bytes)}, for a value of {@code length} bytes that begins with {@code start}. */
    static String encryption(Bytes start, int length) {
        return isEncrypted(start) ? EncryptionHeader.describe(start, length) : NOT_ENCRYPTED;
    }

    /**
     * Whether a change of this key must not share its transaction. The revision is the resource version of an object, and a client
     * whose watch breaks resumes after the last version that it has seen. The value identifies an object below any {@code --etcd-prefix}.
     */
    static boolean needsOwnRevision(Bytes key, Bytes value) {
        return key.startsWith(Bytes.of(REGISTRY))
                || isProtobuf(value)
                || isEncrypted(value)
                || isCbor(value)
                || KubeJson.isObject(value);
    }

    private static boolean isProtobuf(Bytes value) {
        return value.startsWith(Bytes.of("k8s\0"));
    }

    private static boolean isCbor(Bytes value) {
        return value.startsWith(Bytes.wrap(HexFormat.of().parseHex("d9d9f7")));
    }

    private static Optional<KubeValue> decode(Bytes value, boolean belowPrefix) {
        if (isProtobuf(value)) {
            return Optional.of(protobuf(value));
        }
        if (isEncrypted(value)) {
            return Optional.of(new Unreadable(encryption(value)));
        }
        if (belowPrefix && isCbor(value)) {
            return Optional.of(new Unreadable("encoded as CBOR"));
        }
        return belowPrefix ? KubeJson.decode(value) : Optional.empty();
    }

    private static KubeValue protobuf(Bytes value) {
        try {
            return KubeProtobuf.decode(new Slice(value.unsafeArray(), 4, value.length() - 4));
        } catch (DamagedException _) {
            return new Unreadable("damaged protobuf");
        }
    }

    /** A name from a value, or {@code ?} if it is not one: in a damaged value, it can be any part of the content. */
    static String name(String text) {
        return text.matches("[\\w./-]{1,253}") ? text : "?";
    }
}
