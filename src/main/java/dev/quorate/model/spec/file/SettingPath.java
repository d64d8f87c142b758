package dev.quorate.model.spec.file;

import java.util.List;
import java.util.Optional;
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

    /** Whether it is an option of etcd that says nothing about where a member is, so that members can differ in it. */
    public boolean isTuning() {
        return isOption() && !isDirectory() && !keys.getLast().matches(".*-(urls|file)|name|initial-.*");
    }

    /** Whether it says where members keep their data or their write-ahead log. */
    public boolean isDirectory() {
        return Set.of("data-directory", "data-dir", "wal-dir").contains(keys.getLast());
    }

    /** Whether it says what a new CA or certificate contains, and not where members have it. */
    public boolean describesNewCertificates() {
        return isIn("certificates") && keys.size() > 2 && !keys.getLast().startsWith("node-");
    }

    /** Whether it is the setting with these keys, or in that section. */
    public boolean isIn(String... section) {
        return startsWith(of(section));
    }

    /** The member that it belongs to; empty for a setting of the whole cluster. */
    public Optional<String> member() {
        return startsWith(MEMBERS) ? keys.stream().skip(1).findFirst() : Optional.empty();
    }

    public static SettingPath addressOf(String member) {
        return MEMBERS.child(member).child("address");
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
