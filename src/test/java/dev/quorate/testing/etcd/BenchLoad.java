package dev.quorate.testing.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * The writers of {@code scripts/bench}, which runs this file from its source. They use gRPC and none of our code, and find the cluster
 * by etcdctl's variables. Each value has 256 bytes. A write that fails ends the program.
 *
 * <ul>
 *   <li>{@code fill PREFIX FIRST END} puts the keys with these numbers, in transactions of 128.
 *   <li>{@code changes COUNT WRITERS} puts a quarter as many keys, four times each. Any number of writers leaves the same values.
 *   <li>{@code steady} puts 500 keys a second for as many seconds as each line of its input says. It answers with the median and
 *       the mean microseconds of a put, and the puts a second that it reached.
 * </ul>
 */
public final class BenchLoad {

    private static final int KEYS_IN_TRANSACTION = 128;
    private static final int KEYS_IN_GROUP = 12_800;
    private static final int FILLING_WRITERS = 4;
    private static final int STEADY_WRITERS = 20;
    private static final int PUTS_A_SECOND = 500;

    private final List<ManagedChannel> channels = new ArrayList<>();

    private BenchLoad(String endpoints) throws IOException {
        for (String endpoint : endpoints.split(",", -1)) {
            channels.add(connect(URI.create(endpoint)));
        }
    }

    public static void main(String[] words) throws IOException {
        BenchLoad load = new BenchLoad(System.getenv("ETCDCTL_ENDPOINTS"));
        try {
            switch (words[0]) {
                case "fill" -> load.fill(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]));
                case "changes" -> load.changes(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
                case "steady" -> load.steady();
                default -> throw new IllegalArgumentException("no load is called " + words[0]);
            }
        } finally {
            load.channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static ManagedChannel connect(URI endpoint) throws IOException {
        NettyChannelBuilder channel = NettyChannelBuilder.forAddress(endpoint.getHost(), endpoint.getPort())
                .directExecutor();
        if (endpoint.getScheme().equals("http")) {
            return channel.usePlaintext().build();
        }
        return channel.sslContext(GrpcSslContexts.forClient()
                        .trustManager(new File(System.getenv("ETCDCTL_CACERT")))
                        .keyManager(new File(System.getenv("ETCDCTL_CERT")), new File(System.getenv("ETCDCTL_KEY")))
                        .build())
                .build();
    }

    private void fill(String prefix, int first, int end) {
        ByteString value = value(0);
        together(FILLING_WRITERS, writer -> {
            int step = FILLING_WRITERS * KEYS_IN_TRANSACTION;
            for (int from = first + writer * KEYS_IN_TRANSACTION; from < end; from += step) {
                TxnRequest.Builder transaction = TxnRequest.newBuilder();
                for (int key = from; key < from + KEYS_IN_TRANSACTION; key++) {
                    String name = prefix + "/group-" + from / KEYS_IN_GROUP + "/key-" + key;
                    transaction.addSuccess(RequestOp.newBuilder().setRequestPut(put(name, value)));
                }
                etcd(writer).txn(transaction.build());
            }
        });
    }

    private void changes(int count, int writers) {
        together(writers, writer -> {
            for (int round = 0; round < 4; round++) {
                for (int key = writer; key < count / 4; key += writers) {
                    etcd(writer).put(put("changes/" + key, value(round * (count / 4) + key)));
                }
            }
        });
    }

    private void steady() throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String seconds = input.readLine(); seconds != null; seconds = input.readLine()) {
            long[] micros = new long[Integer.parseInt(seconds) * PUTS_A_SECOND];
            long start = System.nanoTime();
            together(STEADY_WRITERS, writer -> {
                for (int number = writer; number < micros.length; number += STEADY_WRITERS) {
                    micros[number] = timedPut(writer, number, start + TimeUnit.SECONDS.toNanos(number) / PUTS_A_SECOND);
                }
            });
            long reached = Math.round(micros.length * 1e9 / (System.nanoTime() - start));
            Arrays.sort(micros);
            long mean = Arrays.stream(micros).sum() / micros.length;
            System.out.println(micros[micros.length / 2] + " " + mean + " " + reached);
        }
    }

    /** The microseconds of a put that is sent at {@code due}, or at once if that has passed. */
    private long timedPut(int writer, int number, long due) {
        PutRequest request = put("writer/" + writer, value(number));
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        long sent = System.nanoTime();
        etcd(writer).put(request);
        return TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - sent);
    }

    private static void together(int writers, IntConsumer work) {
        try (ExecutorService threads = Executors.newFixedThreadPool(writers)) {
            IntStream.range(0, writers)
                    .mapToObj(writer -> CompletableFuture.runAsync(() -> work.accept(writer), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private KVGrpc.KVBlockingStub etcd(int writer) {
        return KVGrpc.newBlockingStub(channels.get(writer % channels.size())).withDeadlineAfter(1, TimeUnit.MINUTES);
    }

    private static PutRequest put(String key, ByteString value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(value)
                .build();
    }

    private static ByteString value(int number) {
        String digits = Integer.toString(number);
        return ByteString.copyFromUtf8("0".repeat(256 - digits.length()) + digits);
    }
}
