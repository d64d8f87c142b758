package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;

/** Reads an answer into one array, which its fields of bytes refer to. gRPC's own marshaller copies each of them. */
record AliasingMarshaller<A extends MessageLite>(Parser<A> parser) implements MethodDescriptor.Marshaller<A> {

    /** {@code method} with its answers read so. */
    static <Q, A extends MessageLite> MethodDescriptor<Q, A> of(MethodDescriptor<Q, A> method, Parser<A> parser) {
        return method.toBuilder(method.getRequestMarshaller(), new AliasingMarshaller<>(parser))
                .build();
    }

    @Override
    public InputStream stream(A answer) {
        return answer.toByteString().newInput();
    }

    @Override
    public A parse(InputStream stream) {
        try {
            CodedInputStream input =
                    UnsafeByteOperations.unsafeWrap(whole(stream)).newCodedInput();
            input.enableAliasing(true);
            return parser.parseFrom(input);
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("Invalid protobuf byte sequence")
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    private static byte[] whole(InputStream stream) throws IOException {
        if (!(stream instanceof KnownLength)) {
            return stream.readAllBytes();
        }
        byte[] bytes = new byte[stream.available()];
        if (stream.readNBytes(bytes, 0, bytes.length) < bytes.length) {
            throw new IOException("the message is shorter than announced");
        }
        return bytes;
    }
}
