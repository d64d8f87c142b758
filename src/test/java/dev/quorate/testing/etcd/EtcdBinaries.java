package dev.quorate.testing.etcd;

import dev.quorate.base.environment.UserHome;
import java.nio.file.Files;
import java.nio.file.Path;
import org.opentest4j.TestAbortedException;

/**
 * Finds etcd's programs in {@code $QUORATE_ETCD_HOME/VERSION}, or where {@code scripts/fetch-etcd} puts them: below
 * {@code ${QUORATE_CACHE:-~/.cache/quorate}/etcd}. A test that asks for a missing program is skipped.
 */
public final class EtcdBinaries {

    public static final String V3_4 = "3.4.23";
    public static final String V3_5_OLD = "3.5.16";
    public static final String V3_5 = "3.5.30";
    public static final String V3_6 = "3.6.16";
    public static final String V3_7 = "3.7.5";

    private EtcdBinaries() {}

    public static Path etcd(String version) {
        return program(version, "etcd");
    }

    /** Whether there is an etcd of {@code version}. */
    public static boolean has(String version) {
        return Files.isExecutable(home().resolve(version).resolve("etcd"));
    }

    /** Skips the test if there is no etcd of {@code version}. */
    public static String require(String version) {
        etcd(version);
        return version;
    }

    public static Path etcdctl(String version) {
        return program(version, "etcdctl");
    }

    /** There is none before 3.5. */
    public static Path etcdutl(String version) {
        return program(version, "etcdutl");
    }

    private static Path program(String version, String name) {
        Path program = home().resolve(version).resolve(name);
        if (!Files.isExecutable(program)) {
            throw new TestAbortedException(
                    "there is no " + (has(version) ? name : "etcd") + " " + version + " (see scripts/fetch-etcd)");
        }
        return program;
    }

    private static Path home() {
        String home = System.getenv("QUORATE_ETCD_HOME");
        if (home != null && !home.isEmpty()) {
            return Path.of(home);
        }
        String cache = System.getenv("QUORATE_CACHE");
        if (cache != null && !cache.isEmpty()) {
            return Path.of(cache, "etcd");
        }
        return UserHome.ofThisProcess().resolve(".cache/quorate/etcd");
    }
}
