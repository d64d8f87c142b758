package dev.quorate.testing.etcd;

import static dev.quorate.testing.etcd.BenchCluster.put;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Fills a cluster for {@code scripts/bench}, which runs this file from its source. The first two words are the endpoints and the
 * directory of the certificates. A write that fails ends the program.
 *
 * <ul>
 *   <li>{@code fill PREFIX FIRST END} puts the keys with these numbers, in transactions of 128.
 *   <li>{@code data COUNT BYTES} puts keys with random values of that size, in 5 resources and 200 namespaces as Kubernetes would.
 *   <li>{@code changes COUNT WRITERS} puts a quarter as many keys, four times each. Any number of writers leaves the same values.
 *   <li>{@code puts COUNT} puts keys one after another over one connection, and prints the microseconds that this took.
 * </ul>
 */
public final class BenchLoad {

    private static final int KEYS_IN_TRANSACTION = 128;
    private static final int KEYS_IN_GROUP = 12_800;
    private static final int FILLING_WRITERS = 4;

    private final BenchCluster cluster;

    private BenchLoad(BenchCluster cluster) {
        this.cluster = cluster;
    }

    public static void main(String[] words) throws IOException {
        BenchLoad load = new BenchLoad(new BenchCluster(words[0], new File(words[1])));
        switch (words[2]) {
            case "fill" -> load.fill(words[3], Integer.parseInt(words[4]), Integer.parseInt(words[5]));
            case "data" -> load.data(Integer.parseInt(words[3]), Integer.parseInt(words[4]));
            case "changes" -> load.changes(Integer.parseInt(words[3]), Integer.parseInt(words[4]));
            case "puts" -> System.out.println(load.puts(Integer.parseInt(words[3])));
            default -> throw new IllegalArgumentException("no load is called " + words[2]);
        }
    }

    private void fill(String prefix, int first, int end) {
        together(FILLING_WRITERS, writer -> {
            int step = FILLING_WRITERS * KEYS_IN_TRANSACTION;
            for (int from = first + writer * KEYS_IN_TRANSACTION; from < end; from += step) {
                TxnRequest.Builder transaction = TxnRequest.newBuilder();
                for (int key = from; key < from + KEYS_IN_TRANSACTION; key++) {
                    String name = prefix + "/group-" + from / KEYS_IN_GROUP + "/key-" + key;
                    transaction.addSuccess(RequestOp.newBuilder().setRequestPut(put(name, 0)));
                }
                etcd(writer).txn(transaction.build());
            }
        });
    }

    private void data(int count, int bytes) {
        List<String> resources = List.of("pods", "events", "secrets", "configmaps", "leases");
        int atOnce = Math.clamp(1_000_000 / bytes, 1, KEYS_IN_TRANSACTION);
        together(FILLING_WRITERS, writer -> {
            var random = new SplittableRandom(writer);
            byte[] value = new byte[bytes];
            for (int from = writer * atOnce; from < count; from += FILLING_WRITERS * atOnce) {
                TxnRequest.Builder transaction = TxnRequest.newBuilder();
                for (int key = from; key < Math.min(count, from + atOnce); key++) {
                    random.nextBytes(value);
                    String name = "data/%s/team-%d/object-%d".formatted(resources.get(key % 5), key / 5 % 200, key);
                    transaction.addSuccess(RequestOp.newBuilder()
                            .setRequestPut(put(name, 0).toBuilder().setValue(ByteString.copyFrom(value))));
                }
                etcd(writer).txn(transaction.build());
            }
        });
    }

    private void changes(int count, int writers) {
        together(writers, writer -> {
            for (int round = 0; round < 4; round++) {
                for (int key = writer; key < count / 4; key += writers) {
                    etcd(writer).put(put("changes/" + key, round * (count / 4) + key));
                }
            }
        });
    }

    private long puts(int count) {
        long start = System.nanoTime();
        for (int key = 1; key <= count; key++) {
            etcd(0).put(put("puts/client/" + key, 0));
        }
        return (System.nanoTime() - start) / 1000;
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
        return KVGrpc.newBlockingStub(cluster.channel(writer)).withDeadlineAfter(1, TimeUnit.MINUTES);
    }
}
