package dev.quorate.model.spec.file;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Where a setting is in a cluster file. A member is identified by its name, not by its position: {@code members.etcd1.address}. */
public record SettingPath(List<String> keys) {

    static final SettingPath ROOT = of();
    static final SettingPath MEMBERS = of("members");

    public SettingPath {
        keys = List.copyOf(keys);
    }

    static SettingPath of(String... keys) {
        return new SettingPath(List.of(keys));
    }

    SettingPath child(String key) {
        return new SettingPath(Stream.concat(keys.stream(), Stream.of(key)).toList());
    }

    SettingPath parent() {
        return new SettingPath(keys.subList(0, keys.size() - 1));
    }

    boolean startsWith(SettingPath other) {
        return keys.size() >= other.keys.size()
                && keys.subList(0, other.keys.size()).equals(other.keys);
    }

    /** Whether it is one of etcd's own options, for all members or for one. */
    boolean isOption() {
        return keys.size() > 2 && parent().keys.getLast().equals("options");
    }

    /** Whether it decides which hosts Quorate connects to, or which certificates and keys it sends there. */
    public boolean affectsAccess() {
        return Set.of("members", "certificates", "profile").contains(keys.getFirst());
    }

    @Override
    public String toString() {
        return String.join(".", keys);
    }
}
