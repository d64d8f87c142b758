package dev.quorate.cluster.binary;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code scripts/fetch-etcd}, which is bundled with the program. The script downloads the release and verifies its checksum,
 * else unpacks Debian's package without installing it, else builds etcd if Go is installed.
 *
 * @param host this machine
 * @param mirror the value of {@code QUORATE_ETCD_RELEASES}; empty if it is not set
 */
record BundledFetch(Host host, String mirror) {

    /** The versions to try if any will do: the newest first, then those of the distributions. */
    static final List<EtcdVersion> VERSIONS = List.of(
            new EtcdVersion(3, 7, 5),
            new EtcdVersion(3, 6, 18),
            new EtcdVersion(3, 5, 30),
            new EtcdVersion(3, 5, 16),
            new EtcdVersion(3, 4, 23));

    /** Which sources are tried. */
    enum Effort {
        /** Only the release, with short timeouts, because another build is there. */
        BRIEF("release"),
        /** Those that take seconds. */
        DOWNLOAD("release package"),
        /** Also a build with Go, which takes minutes. */
        ANY("release package modules");

        private final String ways;

        Effort(String ways) {
            this.ways = ways;
        }
    }

    /** @param messages what the script has reported; the first says why a source failed, if one did */
    record Outcome(boolean succeeded, List<String> messages) {

        String reasons() {
            return String.join(BETWEEN_REASONS, messages);
        }
    }

    /** Where the script downloads releases from, unless {@code QUORATE_ETCD_RELEASES} is set. */
    private static final String RELEASES = "https://github.com/etcd-io/etcd/releases/download";

    private static final String BETWEEN_REASONS = "; ";

    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final List<String> SCRIPTS = List.of("lib/packages.sh", "fetch-etcd");

    boolean downloadsReleases() {
        return !mirror.equals("none");
    }

    /** Where releases come from, without the credentials that the URL may contain. */
    String shownSource() {
        if (!downloadsReleases()) {
            return "the Debian archive";
        }
        return mirror.isEmpty() ? RELEASES : mirror.replaceFirst("//[^/]*@", "//");
    }

    /** Puts the programs of {@code version} into {@code directory}. */
    Outcome fetch(EtcdVersion version, ReleasePlatform platform, Path directory, Effort effort)
            throws InterruptedException {
        List<Object> words = new ArrayList<>(List.of("QUORATE_ETCD_FROM=" + effort.ways, "bash", "-s", "--"));
        words.addAll(List.of("--for", platform, "--into", directory.toAbsolutePath()));
        words.addAll(effort == Effort.BRIEF ? List.of("--quick", version) : List.of(version));
        CommandResult result = host.run(
                ShellCommand.changes("env", words.toArray()).withInput(script()).within(LIMIT));
        return new Outcome(
                result.succeeded(),
                result.errorText().strip().replace("fetch-etcd: ", "").lines().toList());
    }

    /** The reasons of several failed fetches. Those that differ only in numbers, such as versions and times, are given once. */
    static String eachOnce(List<String> complaints) {
        Map<String, String> reasons = new LinkedHashMap<>();
        for (String complaint : complaints) {
            for (String reason : complaint.split(BETWEEN_REASONS)) {
                reasons.putIfAbsent(reason.replaceAll("\\d+", ""), reason);
            }
        }
        return String.join(BETWEEN_REASONS, reasons.values());
    }

    private byte[] script() {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        // Not an argument, because arguments are logged and the URL may contain a password.
        whole.writeBytes(
                ("QUORATE_ETCD_RELEASES=" + ShellCommand.quote(mirror) + "\n").getBytes(StandardCharsets.UTF_8));
        for (String name : SCRIPTS) {
            try (InputStream script = BundledFetch.class.getResourceAsStream(name)) {
                if (script == null) {
                    throw new IllegalStateException(name + " is missing from the program");
                }
                script.transferTo(whole);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return whole.toByteArray();
    }
}
