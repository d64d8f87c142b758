package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import java.util.List;
import java.util.Random;

/** Messages whose fields hold what no etcd would put there, from random numbers. */
final class NastyMessages {

    private static final int DEEPEST = 5;
    private static final int MANY = 400;
    private static final List<Long> NUMBERS =
            List.of(0L, 1L, 2L, -1L, 7L, 1L << 31, -(1L << 31), Long.MAX_VALUE, Long.MIN_VALUE, 1L << 53, 100L);

    private final Random random;
    private final List<String> texts;

    /** @param port where the server listens, which it names as the place of members */
    NastyMessages(Random random, int port) {
        this.random = random;
        this.texts = List.of(
                "",
                "etcd1",
                "http://127.0.0.1:" + port,
                "http://127.0.0.1:" + port + "/",
                "127.0.0.1:" + port,
                "https://127.0.0.1:" + port,
                "http://user:other@127.0.0.1:" + port,
                "http://127.0.0.1:1",
                "http://[::1",
                "://",
                "http://a b:1",
                "http://127.0.0.1:99999",
                "http://127.0.0.1:-1",
                "unix:///dev/null",
                "unix://",
                "ftp://127.0.0.1:1",
                "3.5.30",
                "3.5.x",
                "99999999999.1.2",
                "\u001b[2J\u001b]0;title\u0007",
                "a\nb\rc",
                "\u202etxt.exe",
                "\u0000",
                "--yes",
                "$(touch x)",
                "memberID:18446744073709551616 alarm:NOSPACE",
                "memberID:1 alarm:CORRUPT",
                "😀".repeat(50),
                "x".repeat(70_000));
    }

    byte[] of(Descriptor type) {
        return message(type, 0).toByteArray();
    }

    String text() {
        return texts.get(random.nextInt(texts.size()));
    }

    private DynamicMessage message(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (random.nextInt(8) == 0) {
                continue;
            }
            if (!field.isRepeated()) {
                fill(message, field, depth);
                continue;
            }
            int count = random.nextInt(40) == 0 ? MANY : random.nextInt(4);
            for (int index = 0; index < (depth < 2 ? count : count % 4); index++) {
                fill(message, field, depth);
            }
        }
        return message.build();
    }

    private void fill(DynamicMessage.Builder message, FieldDescriptor field, int depth) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && depth >= DEEPEST) {
            return;
        }
        Object value = value(field, depth);
        if (field.isRepeated()) {
            message.addRepeatedField(field, value);
        } else {
            message.setField(field, value);
        }
    }

    private Object value(FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case INT -> (int) number();
            case LONG -> number();
            case FLOAT -> Float.NaN;
            case DOUBLE -> Double.NaN;
            case BOOLEAN -> random.nextBoolean();
            case STRING -> text();
            case BYTE_STRING -> bytes();
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(6) - 1);
            case MESSAGE -> message(field.getMessageType(), depth + 1);
        };
    }

    private long number() {
        return random.nextBoolean() ? NUMBERS.get(random.nextInt(NUMBERS.size())) : random.nextLong();
    }

    private ByteString bytes() {
        if (random.nextBoolean()) {
            return ByteString.copyFromUtf8(text());
        }
        byte[] noise = new byte[random.nextInt(20)];
        random.nextBytes(noise);
        return ByteString.copyFrom(noise);
    }
}
