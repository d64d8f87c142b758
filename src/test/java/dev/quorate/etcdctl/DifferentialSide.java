package dev.quorate.etcdctl;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.etcdctl.DifferentialAnswer.Outcome;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A program with an etcd of its own. The etcds of both sides have the same name and peer URL, hence the same ids. */
abstract class DifferentialSide implements AutoCloseable {

    /** Before a line that etcdutl runs on the other side, and this program as any other. */
    static final String OFFLINE = "etcdutl";

    /** How long a watch may take to begin. */
    private static final long TIMEOUT_MILLISECONDS = 20_000;

    /** How long output may take to come, where there may be none. */
    private static final long OUTPUT_MILLISECONDS = 1_200;

    /** After so long without more output it is whole. */
    private static final long QUIET_MILLISECONDS = 200;

    private final String version;
    private final EtcdCluster etcd;
    private final DifferentialNames names;
    private final EtcdMetrics metrics;
    private final DifferentialIds ids = new DifferentialIds();

    /** Whether the last line may have left a watch that its server has yet to end. */
    private boolean watched;

    /** @param version of etcd, and of the etcdctl that stands for the one typed */
    DifferentialSide(String version, DifferentialCluster cluster) {
        this.version = version;
        etcd = cluster.start(version);
        names = cluster.several() ? DifferentialNames.ofSeveral(etcd) : DifferentialNames.ofOne(etcd);
        names.share(Path.of("target", "differential", version, "shared"));
        metrics = new EtcdMetrics(etcd.server(0).metricsAuthority());
    }

    /** Kills the member, as the line {@code ! kill NUMBER} demands. */
    final void kill(int number) {
        etcd.server(number - 1).kill();
    }

    /** Starts the program; the words and the environment are complete. */
    abstract Run start(List<String> words, Map<String, String> environment, byte[] input) throws Exception;

    /** A program that was started. */
    interface Run {
        /** Waits, at most {@code milliseconds}; whether it has ended. */
        boolean await(long milliseconds) throws Exception;

        /** Tells it to end, as {@code SIGTERM} does, and waits for that. */
        void end() throws Exception;

        int status();

        /** The output so far. */
        byte[] soFar();

        default int written() {
            return soFar().length;
        }

        byte[] output();

        String error();
    }

    /**
     * Runs the line, ids and addresses made the same for all sides.
     *
     * @param end how long a line that may run until it is told to end may take to end by itself
     * @param expected lines of output that it gets more time for: on a busy machine a pause does not mean that all has come
     */
    final DifferentialAnswer answer(DifferentialCase line, Duration end, long expected) throws Exception {
        Map<String, String> environment = new HashMap<>();
        line.environment().forEach((name, value) -> environment.put(name, names.filledIn(value)));
        List<String> words = names.filledIn(ids.filledIn(line.words()));
        if (!names.namedIn(line.words())) {
            environment.put("ETCDCTL_ENDPOINTS", authority());
        }
        if (line.findsItsMember()) {
            environment.put("ETCDCTL_DIAL_TIMEOUT", "10s");
        }
        if (watched) {
            metrics.awaitWatches(false, null, TIMEOUT_MILLISECONDS);
        }
        watched = line.endless() || line.watches() || line.takesTurns();
        Run run = start(words, environment, line.input());
        if (line.endless()) {
            awaitBegin(line, run);
            awaitOutput(run, 0);
            meanwhile(line.meanwhile(), run);
            await(run, () -> DifferentialAnswer.lines(run.soFar()) >= expected);
        }
        boolean ended = !run.await(line.endless() ? end.toMillis() : TIMEOUT_MILLISECONDS);
        if (ended) {
            run.end();
        }
        ids.learn(line, run.output());
        return new DifferentialAnswer(
                outcome(run, ended), ended ? 0 : run.status(), harmonized(line, run.output()), run.error());
    }

    private static Outcome outcome(Run run, boolean ended) {
        if (ended) {
            return Outcome.ENDED;
        }
        return run.status() == 0 ? Outcome.SUCCESS : Outcome.FAILURE;
    }

    private void awaitBegin(DifferentialCase line, Run run) throws Exception {
        if (line.watches()) {
            metrics.awaitWatches(true, run, TIMEOUT_MILLISECONDS);
            return;
        }
        await(run, () -> run.written() > 0);
    }

    private static void await(Run run, BooleanSupplier done) throws Exception {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLISECONDS);
        while (System.nanoTime() < end && !done.getAsBoolean() && !run.await(QUIET_MILLISECONDS / 10)) {
            Thread.onSpinWait();
        }
    }

    /** Waits until there is more output than {@code before}, and all of it. */
    private static void awaitOutput(Run run, int before) throws Exception {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(OUTPUT_MILLISECONDS);
        while (run.written() == before && System.nanoTime() < end && !run.await(QUIET_MILLISECONDS / 10)) {
            Thread.onSpinWait();
        }
        int written = before;
        while (written != run.written()) {
            written = run.written();
            run.await(QUIET_MILLISECONDS);
        }
    }

    /** One at a time and told one by one, as etcd might send them together. */
    private void meanwhile(List<List<String>> lines, Run run) throws Exception {
        for (List<String> words : lines) {
            int before = run.written();
            List<String> command = new ArrayList<>();
            command.add(EtcdBinaries.etcdctl(version).toString());
            command.addAll(List.of("--endpoints=" + authority(), "--dial-timeout=20s", "--command-timeout=20s"));
            command.addAll(ids.filledIn(words));
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
            awaitOutput(run, before);
        }
    }

    private byte[] harmonized(DifferentialCase line, byte[] output) {
        String text = ids.harmonized(names.harmonized(new String(output, StandardCharsets.ISO_8859_1)));
        if (version.equals(EtcdBinaries.V3_5)) {
            text = DifferentialMasks.asUpstreamDraws(text);
        }
        String masked = DifferentialMasks.apply(line.takesTurns() ? DifferentialMasks.applyToKeysOfLeases(text) : text);
        return masked.getBytes(StandardCharsets.ISO_8859_1);
    }

    private String authority() {
        return etcd.server(0).authority();
    }

    @Override
    public void close() {
        etcd.close();
    }

    /** etcdctl itself, as a process. */
    static final class Etcdctl extends DifferentialSide {

        private final String version;

        Etcdctl(String version, DifferentialCluster cluster) {
            super(version, cluster);
            this.version = version;
        }

        @Override
        Run start(List<String> words, Map<String, String> environment, byte[] input) throws IOException {
            boolean offline = words.getFirst().equals(OFFLINE);
            List<String> command = new ArrayList<>();
            command.add((offline ? EtcdBinaries.etcdutl(version) : EtcdBinaries.etcdctl(version)).toString());
            command.addAll(offline ? words.subList(1, words.size()) : words);
            var builder = new ProcessBuilder(command);
            builder.environment().putAll(environment);
            return new ProcessRun(builder.start(), input);
        }
    }

    /** A process with its output gathered. */
    static final class ProcessRun implements Run {
        private final Process process;
        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private final ByteArrayOutputStream error = new ByteArrayOutputStream();
        private final CompletableFuture<@Nullable Void> outputEnd;
        private final CompletableFuture<@Nullable Void> errorEnd;

        ProcessRun(Process process, byte[] input) throws IOException {
            this.process = process;
            outputEnd = gathered(process.getInputStream(), output);
            errorEnd = gathered(process.getErrorStream(), error);
            try (OutputStream in = process.getOutputStream()) {
                in.write(input);
            }
        }

        /** By a thread of its own: on two processors the common pool has one, which an endless line would keep. */
        private static CompletableFuture<@Nullable Void> gathered(InputStream from, OutputStream to) {
            return CompletableFuture.runAsync(() -> copy(from, to), task -> Daemons.start("output of a line", task));
        }

        private static void copy(InputStream from, OutputStream to) {
            try {
                from.transferTo(to);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean await(long milliseconds) throws InterruptedException {
            return process.waitFor(milliseconds, TimeUnit.MILLISECONDS);
        }

        @Override
        public void end() throws InterruptedException {
            process.toHandle().destroy(); // Process.destroy would close the streams too
            process.waitFor();
        }

        @Override
        public int status() {
            return process.exitValue();
        }

        @Override
        public byte[] soFar() {
            return output.toByteArray();
        }

        @Override
        public byte[] output() {
            outputEnd.join();
            return output.toByteArray();
        }

        @Override
        public String error() {
            errorEnd.join();
            return error.toString(StandardCharsets.UTF_8);
        }
    }
}
