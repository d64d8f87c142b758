package dev.quorate.model.nodeconfig;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The drop-ins of units, {@code etcd.service.d/*.conf}. systemd reads them in the order of their file names, whichever directory
 * they are in. Of two files with the same name, it reads only the one in the directory with the higher precedence
 * (systemd.unit(5)).
 *
 * @param texts the content of each file by its path
 */
public record DropIns(Map<Path, String> texts) {

    private static final String SERVICE = ".service";
    private static final String DIRECTORY = ".service.d";
    private static final String ALL = "service.d";
    private static final String ENDING = ".conf";

    public static DropIns among(Map<Path, String> texts) {
        Map<Path, String> found = new TreeMap<>();
        texts.forEach((path, text) -> {
            if (isOne(path)) {
                found.put(path, text);
            }
        });
        return new DropIns(found);
    }

    /** Whether Quorate has added the drop-in at {@code path}, so that it is no part of the member's settings. */
    public static boolean isOwn(String path) {
        return path.matches(".*/quorate-(data|boot|mount)\\.conf");
    }

    public static boolean isOne(Path path) {
        String directory = directory(path);
        return path.toString().endsWith(ENDING) && (directory.endsWith(DIRECTORY) || directory.equals(ALL));
    }

    private static String directory(Path path) {
        Path parent = path.getParent();
        return parent == null ? "" : String.valueOf(parent.getFileName());
    }

    /** The directories next to {@code file} that can have drop-ins for this unit. */
    public static List<Path> directoriesOf(Path file) {
        return directories(String.valueOf(file.getFileName())).stream()
                .map(file::resolveSibling)
                .toList();
    }

    /**
     * The names of the drop-in directories, highest precedence first: those of the unit itself, its template, its prefixes
     * ({@code etcd-} for {@code etcd-a@b.service}) and all services.
     */
    private static List<String> directories(String unit) {
        String bare = unit.endsWith(SERVICE) ? unit.substring(0, unit.length() - SERVICE.length()) : unit;
        Set<String> directories = new LinkedHashSet<>();
        directories.add(bare + DIRECTORY);
        int at = bare.indexOf('@');
        String prefix = at < 0 ? bare : bare.substring(0, at);
        if (at >= 0) {
            directories.add(prefix + "@" + DIRECTORY);
        }
        for (int dash = prefix.lastIndexOf('-'); dash >= 0; dash = prefix.lastIndexOf('-', dash - 1)) {
            directories.add(prefix.substring(0, dash + 1) + DIRECTORY);
        }
        directories.add(ALL);
        return List.copyOf(directories);
    }

    /** The {@code text} of the unit {@code file}, followed by all its drop-ins. */
    public String appendedTo(Path file, String text) {
        List<String> directories = directories(String.valueOf(file.getFileName()));
        List<Path> candidates = new ArrayList<>(texts.keySet());
        candidates.removeIf(path -> !directories.contains(directory(path)));
        candidates.sort(Comparator.comparingInt((Path path) -> directories.indexOf(directory(path)))
                .thenComparingInt(DropIns::distance));
        Map<String, String> byName = new TreeMap<>();
        candidates.forEach(path -> byName.putIfAbsent(String.valueOf(path.getFileName()), texts.get(path)));
        return text + "\n" + String.join("\n", byName.values());
    }

    /** Lower values take precedence: {@code /etc} for the administrator, {@code /run} until the next boot, then packages. */
    private static int distance(Path path) {
        String text = "/" + path;
        if (text.contains("/etc/")) {
            return 0;
        }
        if (text.contains("/run/")) {
            return 1;
        }
        return text.contains("/usr/local/lib/") ? 2 : text.contains("/lib/") ? 3 : 0;
    }
}
