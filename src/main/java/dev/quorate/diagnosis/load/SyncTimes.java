package dev.quorate.diagnosis.load;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A measurement of {@code fdatasync} in the directory of a member's write-ahead log.
 *
 * @param seconds that each write took, the fastest first
 * @param host what else happened on the host meanwhile
 */
public record SyncTimes(List<Double> seconds, HostLoad host) {

    /** The script counts as reading, because its file has no name and at most half a megabyte. */
    private static final ShellScript MEASURE = ShellScript.file("measure-sync", "measure fdatasync");

    private static final int MAX_WRITES = 200;
    private static final Duration MAX_TIME = Duration.ofSeconds(5);
    private static final Duration HOST_PERIOD = Duration.ofSeconds(2);

    /** etcd's recommendation for the 99th percentile, in seconds. */
    private static final double LIMIT = 0.010;

    /** @throws OperatorException if the disk cannot be measured */
    public static SyncTimes of(Node node) throws InterruptedException {
        HostLoad host = HostLoad.of(node, HOST_PERIOD);
        return new SyncTimes(measure(node.host(), node.logDirectory()), host);
    }

    static List<Double> measure(Host host, Path directory) throws InterruptedException {
        List<Double> seconds = host
                .run(MEASURE.reads(directory, MAX_WRITES, MAX_TIME.toSeconds()).unremembered())
                .orThrow()
                .lines()
                .stream()
                .filter(line -> line.matches("\\d+(\\.\\d+)?(e-\\d+)?"))
                .map(Double::valueOf)
                .sorted()
                .toList();
        if (seconds.isEmpty()) {
            throw OperatorException.of(ExitCode.ERROR, "dd on " + host.name() + " does not report its time");
        }
        return seconds;
    }

    private double percentile(double share) {
        return seconds.get((int) Math.ceil(share * seconds.size()) - 1);
    }

    public boolean slow() {
        return percentile(0.99) > LIMIT;
    }

    public String text() {
        return "fdatasync next to the WAL, %d writes: median %s, 99th percentile %s (it should stay below 10 ms), slowest %s; %s"
                .formatted(
                        seconds.size(),
                        Figures.seconds(percentile(0.5)),
                        Figures.seconds(percentile(0.99)),
                        Figures.seconds(seconds.getLast()),
                        host.disk());
    }
}
