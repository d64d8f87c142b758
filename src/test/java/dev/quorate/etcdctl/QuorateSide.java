package dev.quorate.etcdctl;

import dev.quorate.ProgramStart;
import dev.quorate.QuorateApplication;
import dev.quorate.console.run.StreamQuestions;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.output.Surface;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** This program, started as a process starts it but within this one. */
final class QuorateSide extends DifferentialSide {

    private static final AtomicInteger HOMES = new AtomicInteger();

    private final Path home;
    private final String compat;

    /** @param home below which it gets one of its own */
    QuorateSide(String version, DifferentialCluster cluster, Path home) {
        super(version, cluster);
        this.home = home.resolve("home" + HOMES.incrementAndGet());
        compat = version.substring(0, version.lastIndexOf('.'));
    }

    @Override
    Run start(List<String> words, Map<String, String> environment, byte[] input) {
        Map<String, String> complete = new HashMap<>(environment);
        complete.put("QUORATE_HOME", home.toString());
        complete.put("QUORATE_COMPAT", compat);
        List<String> line = words.getFirst().equals(OFFLINE) ? words.subList(1, words.size()) : words;
        return new ThreadRun(line, complete, new ByteArrayInputStream(input));
    }

    private static final class ThreadRun implements Run {
        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private final Queue<String> error = new ConcurrentLinkedQueue<>();
        private final FutureTask<Integer> program;
        private final Thread thread;

        ThreadRun(List<String> words, Map<String, String> environment, InputStream in) {
            OutputStream out = output;
            var streams = new Streams(in, out, error::add, Surface.PIPE, new StreamQuestions(in, false));
            program = new FutureTask<>(
                    () -> QuorateApplication.run(new ProgramStart(words, environment, streams, false)));
            thread = Thread.ofPlatform().daemon().start(program);
        }

        @Override
        public boolean await(long milliseconds) throws Exception {
            try {
                program.get(milliseconds, TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException e) {
                return false;
            }
        }

        @Override
        public void end() throws Exception {
            thread.interrupt();
            if (!await(TimeUnit.SECONDS.toMillis(5))) {
                throw new IllegalStateException("does not end when interrupted");
            }
        }

        @Override
        public int status() {
            return program.resultNow();
        }

        @Override
        public byte[] soFar() {
            return output.toByteArray();
        }

        @Override
        public byte[] output() {
            return output.toByteArray();
        }

        @Override
        public String error() {
            return String.join("\n", error);
        }
    }
}
