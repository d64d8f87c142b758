package dev.quorate.cluster.binary;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs {@code scripts/fetch-etcd}, which is bundled with the program. The script unpacks the distribution's package without
 * installing it, else downloads the release and verifies its checksum, else builds etcd if Go is installed.
 */
final class BundledFetch {

    /** The versions to try if any will do: the newest first, then those of the distributions. */
    static final List<EtcdVersion> VERSIONS = List.of(
            new EtcdVersion(3, 7, 5),
            new EtcdVersion(3, 6, 18),
            new EtcdVersion(3, 5, 30),
            new EtcdVersion(3, 5, 16),
            new EtcdVersion(3, 4, 23));

    /** The ways to get etcd that take seconds. */
    static final String QUICK = "package release";

    /** All ways, including a build with Go, which takes minutes. */
    static final String ANY = "package release modules";

    /** Where the script downloads releases from, unless {@code QUORATE_ETCD_RELEASES} is set. */
    static final String RELEASES = "https://github.com/etcd-io/etcd/releases/download";

    private static final String BETWEEN_REASONS = "; ";

    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final List<String> SCRIPTS = List.of("lib/packages.sh", "fetch-etcd");

    private BundledFetch() {}

    /**
     * Fetches {@code version} into {@code cache}. Returns the reasons if that failed.
     *
     * @param architecture the architecture of the hosts; empty for that of this machine
     * @param ways the ways to try, in this order: {@link #QUICK} or {@link #ANY}
     */
    static Optional<String> fetch(Host host, EtcdVersion version, Path cache, String architecture, String ways)
            throws InterruptedException {
        ShellCommand command = ShellCommand.changes(
                        "env",
                        "QUORATE_CACHE=" + cache,
                        "QUORATE_ETCD_ARCHITECTURE=" + architecture,
                        "QUORATE_ETCD_FROM=" + ways,
                        "bash",
                        "-s",
                        "--",
                        version)
                .withInput(script())
                .within(LIMIT);
        CommandResult result = host.run(command);
        return result.succeeded()
                ? Optional.empty()
                : Optional.of(
                        result.errorText().strip().replace("fetch-etcd: ", "").replace("\n", BETWEEN_REASONS));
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

    private static byte[] script() {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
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
