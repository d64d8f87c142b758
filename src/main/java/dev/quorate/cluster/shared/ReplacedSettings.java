package dev.quorate.cluster.shared;

import dev.quorate.model.spec.file.FileSettings;
import dev.quorate.model.spec.file.SettingPath;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The values that settings had before they were changed. A file that is kept elsewhere, as in git, has no base of its own. If it still has
 * such a value, applying it would undo that change. Once a file from elsewhere agrees with a setting, its earlier values are forgotten, so
 * that a later commit can take the change back on purpose.
 */
public record ReplacedSettings(List<Entry> entries) {

    static final ReplacedSettings NONE = new ReplacedSettings(List.of());

    private static final int MAX_ENTRIES = 500;

    /**
     * All three are digests, which are only compared.
     *
     * @param origin the file in which the change was made; that file agrees with it without having been committed
     */
    public record Entry(String setting, String value, String origin) {}

    public ReplacedSettings {
        entries = entries.stream().distinct().limit(MAX_ENTRIES).toList();
    }

    /** @param console see {@link RecordedChange#console} */
    public static String originOf(String console, Path file) {
        return SharedRecord.digest(console + file.toAbsolutePath().normalize());
    }

    private static String digest(SettingPath path) {
        return SharedRecord.digest(path.toString());
    }

    /** With the values of {@code before} that {@code after} has replaced. */
    public ReplacedSettings plus(FileSettings before, FileSettings after, String origin) {
        Stream<Entry> added = before.differences(after).stream()
                .map(path -> new Entry(digest(path), SharedRecord.digest(before.get(path)), origin));
        return new ReplacedSettings(Stream.concat(added, entries.stream()).toList());
    }

    /** After the file {@code origin} was found to have all present settings. */
    public ReplacedSettings confirmedBy(String origin) {
        return new ReplacedSettings(
                entries.stream().filter(entry -> entry.origin().equals(origin)).toList());
    }

    /** The settings of {@code present} that the file {@code origin}, which says {@code given}, would set back. */
    public List<SettingPath> undoneBy(FileSettings given, FileSettings present, String origin) {
        return given.differences(present).stream()
                .filter(path -> had(digest(path), SharedRecord.digest(given.get(path)), origin))
                .toList();
    }

    private boolean had(String setting, String value, String origin) {
        return entries.stream()
                .anyMatch(entry -> entry.setting().equals(setting)
                        && entry.value().equals(value)
                        && !entry.origin().equals(origin));
    }
}
