package dev.quorate.testing.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Puts 500 keys a second for {@code scripts/bench}, which runs this file from its source. The words are the endpoints and the
 * directory of the certificates of each cluster. Each line of the input names a cluster by its number from 0, and the seconds to
 * write to it. The answer is a line with the median and the mean microseconds of a put. A write that fails ends the program.
 */
public final class SteadyLoad {

    private static final int KEYS = 20;
    private static final int PUTS_A_SECOND = 500;

    private SteadyLoad() {}

    public static void main(String[] words) throws IOException {
        List<BenchCluster> clusters = new ArrayList<>();
        for (int word = 0; word < words.length; word += 2) {
            clusters.add(new BenchCluster(words[word], new File(words[word + 1])));
        }
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] order = line.split(" ", 2);
            long[] micros = write(clusters.get(Integer.parseInt(order[0])), Integer.parseInt(order[1]));
            System.out.println(
                    micros[micros.length / 2] + " " + Arrays.stream(micros).sum() / micros.length);
        }
    }

    /** The microseconds of all puts, sorted. */
    private static long[] write(BenchCluster cluster, int seconds) {
        long start = System.nanoTime();
        List<CompletableFuture<Long>> puts = IntStream.range(0, seconds * PUTS_A_SECOND)
                .mapToObj(number -> timedPut(cluster, number, start + TimeUnit.SECONDS.toNanos(number) / PUTS_A_SECOND))
                .toList();
        CompletableFuture.allOf(puts.toArray(CompletableFuture<?>[]::new))
                .orTimeout(seconds + 60L, TimeUnit.SECONDS)
                .join();
        return puts.stream().mapToLong(CompletableFuture::join).sorted().toArray();
    }

    /** Sends at {@code due}, whether or not the earlier puts have been answered. The time counts from then, even if it is late. */
    private static CompletableFuture<Long> timedPut(BenchCluster cluster, int number, long due) {
        PutRequest request = BenchCluster.put("steady/" + number % KEYS, number);
        CompletableFuture<Long> micros = new CompletableFuture<>();
        Runnable send = () -> KVGrpc.newStub(cluster.channel(number)).put(request, new Stopwatch(micros, due));
        var _ = BenchCluster.LOOP.schedule(send, due - System.nanoTime(), TimeUnit.NANOSECONDS);
        return micros;
    }

    private record Stopwatch(CompletableFuture<Long> micros, long start) implements StreamObserver<PutResponse> {
        @Override
        public void onNext(PutResponse answer) {}

        @Override
        public void onError(Throwable failure) {
            micros.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            micros.complete(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
        }
    }
}
