package dev.quorate.adapter.etcd;

import dev.quorate.base.files.BundledFile;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The latest releases of etcd and the known problems of all releases, read from {@code advisories.txt}.
 *
 * @param latest the latest release of each minor version, the highest first
 */
public record Advisories(List<EtcdVersion> latest, List<Advisory> all) {

    private static final String FILE = "advisories.txt";

    private static final String LATEST = "latest |";

    public static Advisories known() {
        return of(BundledFile.text(Advisories.class, FILE));
    }

    static Advisories of(String text) {
        List<String> lines = text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        return new Advisories(
                lines.stream()
                        .filter(line -> line.startsWith(LATEST))
                        .flatMap(line -> Arrays.stream(
                                line.substring(LATEST.length()).strip().split(" +")))
                        .map(Advisories::version)
                        .toList(),
                lines.stream()
                        .filter(line -> !line.startsWith(LATEST))
                        .map(Advisories::advisory)
                        .sorted(Comparator.comparing(Advisory::severity))
                        .toList());
    }

    private static Advisory advisory(String line) {
        List<String> cells = Arrays.stream(line.split("\\|")).map(String::strip).toList();
        if (cells.size() != 5 && cells.size() != 6) {
            throw new IllegalArgumentException("not an advisory: " + line);
        }
        Advisory.Severity severity = Advisory.Severity.valueOf(
                cells.getFirst().toUpperCase(Locale.ROOT).replace('-', '_'));
        List<Advisory.Range> affected =
                Arrays.stream(cells.get(1).split(" +")).map(Advisories::range).toList();
        String command = cells.size() == 6 ? cells.get(5) : "";
        return new Advisory(severity, affected, cells.get(2), cells.get(3), cells.get(4), command);
    }

    private static Advisory.Range range(String text) {
        int dash = text.indexOf('-');
        return new Advisory.Range(version(text.substring(0, dash)), version(text.substring(dash + 1)));
    }

    private static EtcdVersion version(String text) {
        return EtcdVersion.parse(text).orElseThrow(() -> new IllegalArgumentException("not a version: " + text));
    }

    /** The release to run. Older minor versions have serious bugs that none of their releases fixes. */
    public EtcdVersion recommended() {
        return latest.getFirst();
    }

    /** The latest release with the minor version of {@code version}. */
    public Optional<EtcdVersion> latestOf(EtcdVersion version) {
        return latest.stream()
                .filter(release -> release.minorVersion().equals(version.minorVersion()))
                .findFirst();
    }

    /** The advisories that affect any of {@code versions}, most severe first. */
    public List<Advisory> concerning(Collection<EtcdVersion> versions) {
        return all.stream()
                .filter(advisory -> versions.stream().anyMatch(advisory::concerns))
                .toList();
    }
}
