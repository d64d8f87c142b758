package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.Message;
import dev.quorate.testing.fuzz.Mutations;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Speaks gRPC as etcd does, and answers every call as badly as random numbers say: wrongly, late, cut, or not at all. */
final class HostileEtcd implements AutoCloseable {

    private static final Status.Code[] CODES = Status.Code.values();

    private final Map<String, MethodDescriptor<?, ?>> methods = new HashMap<>();
    private final ScheduledExecutorService later = Executors.newScheduledThreadPool(2);
    private final Server server;
    private Random random = new Random(0);

    HostileEtcd() throws IOException {
        Stream.of(
                        KVGrpc.getServiceDescriptor(),
                        WatchGrpc.getServiceDescriptor(),
                        LeaseGrpc.getServiceDescriptor(),
                        ClusterGrpc.getServiceDescriptor(),
                        MaintenanceGrpc.getServiceDescriptor(),
                        AuthGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .forEach(method -> methods.put(method.getFullMethodName(), method));
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0))
                .fallbackHandlerRegistry(new Registry())
                .build()
                .start();
    }

    int port() {
        return server.getPort();
    }

    /** Answers from now on by {@code numbers}. */
    synchronized void answerBy(Random numbers) {
        random = numbers;
    }

    @Override
    public void close() {
        server.shutdownNow();
        later.shutdownNow();
    }

    private final class Registry extends HandlerRegistry {
        @Override
        public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            MethodDescriptor<?, ?> known = methods.get(name);
            MethodDescriptor<byte[], byte[]> raw = MethodDescriptor.<byte[], byte[]>newBuilder()
                    .setFullMethodName(name)
                    .setType(known == null ? MethodDescriptor.MethodType.UNKNOWN : known.getType())
                    .setRequestMarshaller(new Raw())
                    .setResponseMarshaller(new Raw())
                    .build();
            return ServerMethodDefinition.create(raw, (call, headers) -> {
                call.request(Integer.MAX_VALUE);
                return new Listener(call, known);
            });
        }
    }

    private final class Listener extends ServerCall.Listener<byte[]> {

        private final ServerCall<byte[], byte[]> call;
        private final @Nullable MethodDescriptor<?, ?> method;

        Listener(ServerCall<byte[], byte[]> call, @Nullable MethodDescriptor<?, ?> method) {
            this.call = call;
            this.method = method;
        }

        @Override
        public void onMessage(byte[] request) {
            Plan plan = plan(method);
            if (plan.delayMillis() == 0) {
                answer(plan);
            } else {
                var _ = later.schedule(() -> answer(plan), plan.delayMillis(), TimeUnit.MILLISECONDS);
            }
        }

        private synchronized void answer(Plan plan) {
            try {
                if (plan.answers().length > 0) {
                    call.sendHeaders(new Metadata());
                }
                for (byte[] each : plan.answers()) {
                    call.sendMessage(each);
                }
                if (plan.end() != null) {
                    call.close(plan.end(), new Metadata());
                }
            } catch (IllegalStateException e) {
                return; // the client hung up, or a second request came for what was over
            }
        }
    }

    /** @param end of the call; null where it never ends */
    private record Plan(
            int delayMillis, byte[][] answers, @Nullable Status end) {}

    private synchronized Plan plan(@Nullable MethodDescriptor<?, ?> method) {
        int delay = random.nextInt(12) == 0 ? random.nextInt(400) : 0;
        Status end = end();
        int max = method != null && method.getType() == MethodDescriptor.MethodType.SERVER_STREAMING ? 20 : 2;
        int count = random.nextInt(5) == 0 ? random.nextInt(max) : 1;
        byte[][] answers = new byte[count][];
        for (int index = 0; index < count; index++) {
            answers[index] = answer(method);
        }
        return new Plan(delay, answers, end);
    }

    private @Nullable Status end() {
        return switch (random.nextInt(10)) {
            case 0 -> null;
            case 1, 2 ->
                Status.fromCode(CODES[random.nextInt(CODES.length)])
                        .withDescription("etcdserver: " + new NastyMessages(random, port()).text());
            default -> Status.OK;
        };
    }

    private byte[] answer(@Nullable MethodDescriptor<?, ?> method) {
        if (method == null || random.nextInt(20) == 0) {
            byte[] noise = new byte[random.nextInt(64)];
            random.nextBytes(noise);
            return noise;
        }
        byte[] whole = new NastyMessages(random, port()).of(prototype(method).getDescriptorForType());
        return random.nextInt(8) == 0 ? new Mutations(random).of(whole) : whole;
    }

    private static Message prototype(MethodDescriptor<?, ?> method) {
        if (method.getResponseMarshaller() instanceof MethodDescriptor.PrototypeMarshaller<?> marshaller
                && marshaller.getMessagePrototype() instanceof Message message) {
            return message;
        }
        throw new IllegalStateException(method.getFullMethodName());
    }

    private static final class Raw implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] bytes) {
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public byte[] parse(InputStream in) {
            try {
                return in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
