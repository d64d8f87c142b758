package dev.quorate.testing.fuzz;

import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs rounds and watches each: what it throws, and how long it takes. The seed of round n is the first seed plus n. */
public final class FuzzRunner {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** Threads that waited longer for a processor within that time say that the machine has too much to do. */
    private static final Duration BUSY = Duration.ofSeconds(1);

    /** How often a busy machine gets the time again. */
    private static final int TIMEOUT = 12;

    private static final int FAULTS_KEPT = 10;

    private final long seed;
    private final int rounds;
    private final Duration maxDuration;
    private final Duration limit;

    /** @param maxDuration after which no further round begins */
    public FuzzRunner(long seed, int rounds, Duration maxDuration) {
        this(seed, rounds, maxDuration, LIMIT);
    }

    /** @param limit a round that takes longer hangs */
    FuzzRunner(long seed, int rounds, Duration maxDuration, Duration limit) {
        this.limit = limit;
        this.seed = seed;
        this.rounds = rounds;
        this.maxDuration = maxDuration;
    }

    public FuzzReport run(Fuzzer fuzzer) {
        try {
            Path shared = Files.createTempDirectory("fuzz");
            try {
                fuzzer.prepare(shared);
                return rounds(fuzzer);
            } finally {
                delete(shared);
            }
        } catch (Exception e) {
            throw new IllegalStateException("cannot prepare the fuzzer " + fuzzer.name(), e);
        }
    }

    private FuzzReport rounds(Fuzzer fuzzer) {
        long began = System.nanoTime();
        List<FuzzFault> kept = new ArrayList<>();
        int faults = 0;
        int hangs = 0;
        int done = 0;
        while (done < rounds && System.nanoTime() - began < maxDuration.toNanos()) {
            Optional<FuzzFault> fault = round(fuzzer, seed + done);
            if (fault.filter(FuzzFault::hang).isPresent()) {
                fault = round(fuzzer, seed + done); // a machine with too much to do is slow once, a hang is one again
            }
            done++;
            if (fault.isPresent()) {
                hangs += fault.get().hang() ? 1 : 0;
                faults += fault.get().hang() ? 0 : 1;
                fault.filter(each -> kept.size() < FAULTS_KEPT).ifPresent(kept::add);
            }
        }
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        return new FuzzReport(fuzzer.name(), done, faults, hangs, List.copyOf(kept), took);
    }

    private Optional<FuzzFault> round(Fuzzer fuzzer, long seed) {
        try {
            Path directory = Files.createTempDirectory("fuzz");
            try {
                return watched(fuzzer, new FuzzRound(seed, directory));
            } finally {
                delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** On a thread of its own, since what hangs may not hear an interrupt. */
    private Optional<FuzzFault> watched(Fuzzer fuzzer, FuzzRound round) {
        var task = new FutureTask<>(() -> {
            fuzzer.round(round);
            return round;
        });
        Thread worker =
                Thread.ofPlatform().daemon().name("fuzz " + fuzzer.name()).start(task);
        try {
            await(task);
            return Optional.empty();
        } catch (ExecutionException e) {
            return e.getCause() instanceof OperatorException
                    ? Optional.empty()
                    : Optional.of(FuzzFault.of(fuzzer, round, e.getCause()));
        } catch (TimeoutException e) {
            FuzzFault hang = FuzzFault.hang(fuzzer, round, limit, worker.getStackTrace());
            worker.interrupt();
            return Optional.of(hang);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void await(FutureTask<?> task) throws ExecutionException, InterruptedException, TimeoutException {
        for (int again = 0; ; again++) {
            Duration before = CpuWait.total();
            try {
                task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                if (again == TIMEOUT || CpuWait.total().minus(before).compareTo(BUSY) < 0) {
                    throw e;
                }
            }
        }
    }

    /** As far as it can be: a round that hangs may still write there. */
    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        } catch (DirectoryNotEmptyException | UncheckedIOException stillWritten) {
            directory.toFile().deleteOnExit();
        }
    }
}
