package dev.quorate.model.spec.file;

import java.util.List;
import java.util.function.Predicate;

/**
 * What differs between two texts of a cluster file, setting by setting, so that the same edits can be made in a third.
 * Its methods throw {@code OperatorException} if a text is not a YAML mapping.
 */
public record FileEdits(String before, String after) {

    private static final SettingPath VERSION = SettingPath.of("etcd", "version");
    private static final SettingPath SOURCE = SettingPath.of("etcd", "source");
    private static final SettingPath PEER_CA = SettingPath.of("certificates", "peer-authority");

    /** The edited settings that have an effect only when they are applied to the members. */
    public List<SettingPath> ofMembers() {
        return before.equals(after)
                ? List.of()
                : all().stream().filter(isOfAccess().negate()).toList();
    }

    /**
     * The first text with the edits that need not be applied: how this machine reaches the hosts, its files, and etcd's binaries.
     *
     * @param deletions whether a setting that the second text lacks is deleted
     */
    public String withAccessOnly(boolean deletions) {
        FileSettings now = FileSettings.of(after);
        return madeIn(
                before, isOfAccess().and(path -> deletions || !now.get(path).isEmpty()));
    }

    /** {@code text} with the {@code chosen} edits. Its other lines stay as they are. */
    public String madeIn(String text, Predicate<SettingPath> chosen) {
        List<SettingPath> paths = all().stream().filter(chosen).toList();
        if (text.equals(before) && paths.equals(all())) {
            return after;
        }
        return paths.isEmpty()
                ? text
                : SettingsEditor.edit(text, FileSettings.of(text).with(paths, FileSettings.of(after)));
    }

    /** The edits of {@code paths}, as lines that begin with {@code -} and {@code +}. Secrets are left out. */
    public List<String> lines(List<SettingPath> paths) {
        return new PortableFile(before).shared().differenceLines(paths, new PortableFile(after).shared());
    }

    public List<SettingPath> all() {
        return FileSettings.of(before).differences(FileSettings.of(after));
    }

    private Predicate<SettingPath> isOfAccess() {
        FileSettings old = FileSettings.of(before);
        FileSettings now = FileSettings.of(after);
        List<SettingPath> edited = old.differences(now);
        List<SettingPath> shared = new PortableFile(before).shared().differences(new PortableFile(after).shared());
        return path -> {
            if (path.equals(SOURCE)) {
                return !edited.contains(VERSION)
                        && !List.of(old.get(path), now.get(path)).contains("package");
            }
            boolean ofOtherHost = path.member()
                    .map(SettingPath::addressOf)
                    .filter(edited::contains)
                    .isPresent();
            boolean ofOtherAuthority =
                    path.startsWith(PEER_CA) && shared.stream().anyMatch(each -> each.startsWith(PEER_CA));
            // The hosts do not share secrets, so a colleague adds those that the members already have.
            boolean otherSecret = path.isOption() && !old.get(path).isEmpty();
            boolean newAuthority = path.isIn("certificates")
                    && path.keys().getLast().equals("import")
                    && old.get(path).isEmpty();
            if (ofOtherHost || ofOtherAuthority || newAuthority || otherSecret || path.isIn("name")) {
                return false;
            }
            return !shared.contains(path) || ClusterKeys.scopeOf(path) == FileKey.Scope.SHARED;
        };
    }
}
