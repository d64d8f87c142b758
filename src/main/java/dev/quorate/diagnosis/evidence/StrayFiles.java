package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.output.ByteSize;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files in a data directory that etcd does not use, such as backups, core dumps and data that was moved aside.
 *
 * @param sizes in bytes, by the path of each file or of the top directory that contains it
 * @param failure why the data directory could not be listed
 */
public record StrayFiles(Map<String, Long> sizes, Optional<String> failure) {

    public static final StrayFiles NONE = new StrayFiles(Map.of(), Optional.empty());

    private static final ShellScript LIST = ShellScript.file("list-data-files", "list the data directory");
    private static final Pattern ENTRY = Pattern.compile("(\\d{1,15}) ([^\\x00]+)\\x00");
    private static final Pattern DATABASE_FILE = Pattern.compile("member/snap/(db|[0-9a-f-]+\\.snap)");
    private static final Pattern LOG_FILE = Pattern.compile("[0-9a-f-]+\\.wal|\\d\\.tmp");

    /** With more free space than this, in bytes, nothing fills the disk and the directory is not listed. */
    private static final long PLENTY_FREE = 1L << 30;

    /** Deleting less than this, in bytes, does not help. */
    private static final long MIN_REPORTED = 16L << 20;

    private static final int SHOWN = 3;

    public StrayFiles {
        sizes = Map.copyOf(sizes);
    }

    /**
     * The stray files of {@code node}, if they take more space than is left.
     *
     * @param free in bytes
     */
    public static StrayFiles filling(Node node, long free) throws InterruptedException {
        if (free > PLENTY_FREE) {
            return NONE;
        }
        CommandResult listing = node.host().run(LIST.reads(node.dataDirectory()));
        if (!listing.succeeded()) {
            return new StrayFiles(Map.of(), Optional.of("the data directory cannot be listed"));
        }
        StrayFiles found = parse(listing.text(), node.dataDirectory(), node.logDirectory());
        return found.total() >= Math.max(free, MIN_REPORTED) ? found : NONE;
    }

    static StrayFiles parse(String listing, Path directory, Path logDirectory) {
        Map<String, Long> sizes = new TreeMap<>();
        String logPrefix = logDirectory + "/";
        Matcher entry = ENTRY.matcher(listing);
        while (entry.find()) {
            String relative = entry.group(2);
            String file = directory + "/" + relative;
            boolean log = file.startsWith(logPrefix)
                    && LOG_FILE.matcher(file.substring(logPrefix.length())).matches();
            if (!log && !DATABASE_FILE.matcher(relative).matches()) {
                String top = directory + "/" + relative.split("/", 2)[0];
                boolean amongOwn = relative.startsWith("member/") || logPrefix.startsWith(top + "/");
                sizes.merge(amongOwn ? file : top, Long.parseLong(entry.group(1)) * 1024, Long::sum);
            }
        }
        return new StrayFiles(sizes, Optional.empty());
    }

    private long total() {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Describes the largest of them; empty if there are none. */
    public Optional<String> finding() {
        if (sizes.isEmpty()) {
            return Optional.empty();
        }
        String largest = new TreeMap<>(sizes)
                .entrySet().stream()
                        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                        .limit(SHOWN)
                        .map(each -> each.getKey() + " (" + ByteSize.text(each.getValue()) + ")")
                        .collect(Collectors.joining(", "));
        return Optional.of("files that are not part of etcd's data use %s in its data directory: %s%s"
                .formatted(ByteSize.text(total()), largest, sizes.size() > SHOWN ? ", and others" : ""));
    }
}
