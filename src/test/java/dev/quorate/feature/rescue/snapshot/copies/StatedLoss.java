package dev.quorate.feature.rescue.snapshot.copies;

import io.etcd.jetcd.KeyValue;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file that {@code snapshot copy --salvage} writes beside its snapshot, read as an operator reads it. */
record StatedLoss(List<String> lines) {
    private static final Pattern RANGE = Pattern.compile("(\\d+)(?: to (\\d+)|( and later))?");

    static final StatedLoss NONE = new StatedLoss(List.of());

    /** Whether it allows that the key {@code name} is {@code got} although it was {@code truth}. Either may be null. */
    boolean allows(String name, KeyValue truth, KeyValue got) {
        if (lines.stream().anyMatch(line -> line.startsWith("uncertain\t" + name + "\t"))) {
            return true;
        }
        if (got == null) {
            long written = truth.getModRevision();
            return ranges("").anyMatch(range -> range[0] <= written && written <= range[1]);
        }
        return ranges("out of date").anyMatch(range -> got.getModRevision() <= range[1]);
    }

    boolean mentions(String words) {
        return lines.stream().anyMatch(line -> line.contains(words));
    }

    /** Whether some of its revisions have no last one. */
    boolean isOpen() {
        return ranges("").anyMatch(range -> range[1] == Long.MAX_VALUE);
    }

    long uncertain() {
        return lines.stream().filter(line -> line.startsWith("uncertain\t")).count();
    }

    private Stream<long[]> ranges(String words) {
        return lines.stream()
                .filter(line -> line.startsWith("damaged revisions ") && line.contains(words))
                .flatMap(line -> RANGE.matcher(line).results())
                .map(range -> new long[] {
                    Long.parseLong(range.group(1)),
                    range.group(3) != null
                            ? Long.MAX_VALUE
                            : Long.parseLong(range.group(range.group(2) == null ? 1 : 2))
                });
    }
}
