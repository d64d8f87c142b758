package dev.quorate.testing.hosts;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

/** The control groups in which {@code scripts/dev/testhosts} runs the hosts of this process. */
public final class HostGroups {

    private HostGroups() {}

    /** The CPU time of each group so far. The key has its inode, because a group is created again when a Kubernetes node boots. */
    public static Map<String, Duration> cpuTimes() throws IOException {
        Map<String, Duration> times = new HashMap<>();
        for (Path set : TestHosts.usedSets()) {
            if (Files.exists(set.resolve("number"))) {
                add(Files.readString(set.resolve("number")).strip(), times);
            }
        }
        return times;
    }

    private static void add(String setNumber, Map<String, Duration> times) throws IOException {
        Path unified = Path.of("/sys/fs/cgroup/unified");
        Path hierarchy = Files.isDirectory(unified) ? unified : unified.getParent();
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(hierarchy, "testhosts-q" + setNumber + "-*")) {
            for (Path group : groups) {
                String usage = Files.readAllLines(group.resolve("cpu.stat")).getFirst();
                times.put(
                        group + ":" + Files.getAttribute(group, "unix:ino"),
                        Duration.of(Long.parseLong(usage.replace("usage_usec ", "")), ChronoUnit.MICROS));
            }
        }
    }
}
