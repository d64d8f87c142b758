package dev.quorate.cluster.start;

import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.nodeconfig.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The limits of a service below which etcd cannot start. */
enum ProcessLimit {
    /** etcd keeps 150 for its own files, and exits if none is left for clients. */
    OPEN_FILES("LimitNOFILE", 151),
    /** The size of a new file of the write-ahead log. */
    FILE_SIZE("LimitFSIZE", 64_000_000),
    /** etcd maps 10 GiB of its database in advance, or a little more than its quota if that is set. */
    ADDRESS_SPACE("LimitAS", 10L << 30),
    DATA("LimitDATA", 64L << 20),
    /** Go starts these threads even with one CPU. */
    USER_THREADS("LimitNPROC", 6),
    THREADS("TasksMax", 6),
    MEMORY("MemoryMax", 8L << 20);

    private static final Set<ProcessLimit> OF_MEMORY = Set.of(ADDRESS_SPACE, DATA, MEMORY);

    private final String setting;
    private final long minimum;

    ProcessLimit(String setting, long minimum) {
        this.setting = setting;
        this.minimum = minimum;
    }

    static List<HostFact> tooLow(Node node) throws InterruptedException {
        Map<String, Long> limits = node.services().limits(node.service());
        boolean starved = OF_MEMORY.stream().anyMatch(limit -> limits.containsKey(limit.setting))
                && keepsRunningOutOfMemory(node);
        return Stream.of(values())
                .filter(limit -> limits.getOrDefault(limit.setting, Long.MAX_VALUE)
                        < (starved && OF_MEMORY.contains(limit) ? Long.MAX_VALUE : limit.minimum(node)))
                .map(limit ->
                        HostFact.of("low-limit", limit.setting, limits.getOrDefault(limit.setting, 0L), node.service()))
                .toList();
    }

    /** How much memory is enough depends on the data, so only a failure shows that a limit is too low. */
    private static boolean keepsRunningOutOfMemory(Node node) throws InterruptedException {
        Optional<ProcessExit> exit =
                node.services().lastExit(node.service()).filter(found -> found.retrying() && found.restarts() > 0);
        return exit.isPresent()
                && (exit.get().kind() == ProcessExit.Kind.OUT_OF_MEMORY
                        || LogReason.of(node).matches(".*(out of|allocate) memory.*"));
    }

    private long minimum(Node node) {
        return this != ADDRESS_SPACE
                ? minimum
                : node.settings()
                        .get(Setting.QUOTA_BACKEND_BYTES)
                        .filter(quota -> quota.matches("[1-9]\\d{0,17}"))
                        .map(Long::parseLong)
                        .orElse(minimum);
    }
}
