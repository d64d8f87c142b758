package dev.quorate;

import dev.quorate.feature.Feature;
import dev.quorate.feature.admin.maintenance.MaintenanceFeature;
import dev.quorate.feature.admin.member.MemberFeature;
import dev.quorate.feature.data.kv.KvFeature;
import dev.quorate.feature.data.lease.LeaseFeature;
import dev.quorate.feature.data.watch.WatchFeature;
import dev.quorate.feature.rescue.snapshot.SnapshotFeature;
import dev.quorate.kernel.command.CommandSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands that shell scripts call most. They start without the commands of other features, and from a class cache of
 * their own: the JVM loads every class of a cache at each start, which costs 100 ms and 40 MB for one that has all commands.
 */
enum FrequentCommand {
    PUT("put", KvFeature.class, "put rehearsal 1"),
    GET("get", KvFeature.class, "get rehearsal", "get rehearsal --prefix -w json", "get none --print-value-only"),
    WATCH("watch", WatchFeature.class, "watch rehearsal --rev 1"),
    DEL("del", KvFeature.class, "del rehearsal"),
    LEASE_GRANT("lease grant", LeaseFeature.class, "lease grant 60"),
    MEMBER_LIST("member list", MemberFeature.class, "member list", "member list -w table"),
    ALARM_LIST("alarm list", MaintenanceFeature.class, "alarm list"),
    ENDPOINT_HEALTH("endpoint health", MaintenanceFeature.class, "endpoint health"),
    ENDPOINT_STATUS(
            "endpoint status", MaintenanceFeature.class, "endpoint status --cluster -w json", "endpoint status"),
    SNAPSHOT_SAVE("snapshot save", SnapshotFeature.class, "snapshot save rehearsal.db"),
    /** The console declares it itself, so any feature will do. */
    VERSION("version", WatchFeature.class, "version");

    private final String words;
    private final Class<? extends Feature> feature;
    private final List<String> examples;

    FrequentCommand(String words, Class<? extends Feature> feature, String... examples) {
        this.words = words;
        this.feature = feature;
        this.examples = List.of(examples);
    }

    /** The one whose words come first in {@code line}. This is a guess: they may also be a value. */
    static Optional<FrequentCommand> in(List<String> line) {
        Optional<FrequentCommand> first = Optional.empty();
        for (FrequentCommand command : values()) {
            int position = command.positionIn(line);
            if (position >= 0 && (first.isEmpty() || position < first.get().positionIn(line))) {
                first = Optional.of(command);
            }
        }
        return first;
    }

    static boolean includes(CommandSpec command) {
        return Stream.of(values()).anyMatch(each -> each.words.equals(command.words()));
    }

    /** The index of its first word in {@code line}, or -1. */
    int positionIn(List<String> line) {
        return Collections.indexOfSubList(line, List.of(words.split(" ")));
    }

    String words() {
        return words;
    }

    boolean isDeclaredBy(Feature candidate) {
        return feature.isInstance(candidate);
    }

    /** The lines that are rehearsed for the class cache. */
    List<String> examples() {
        return examples;
    }
}
