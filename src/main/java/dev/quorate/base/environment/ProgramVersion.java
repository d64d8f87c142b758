package dev.quorate.base.environment;

import dev.quorate.base.files.BundledFile;
import java.util.Optional;

/**
 * The release and the commit that this program was built from. The build puts both into the jar, so classes that run without
 * it have neither.
 */
public final class ProgramVersion {

    /** Contains the output of {@code scripts/lib/commit}: the commit and its time, or nothing. */
    private static final String COMMIT_FILE = "commit";

    private ProgramVersion() {}

    /** For example {@code 1.1.0}. */
    public static String number() {
        String version = ProgramVersion.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }

    /** For example {@code quorate 1.1.0 (commit 0920c7370de9)}. Scripts take the second word as the version. */
    public static String description() {
        return "quorate %s (commit %s)".formatted(number(), commit().orElse("unknown"));
    }

    private static Optional<String> commit() {
        if (ProgramVersion.class.getResource(COMMIT_FILE) == null) {
            return Optional.empty();
        }
        return BundledFile.rows(ProgramVersion.class, COMMIT_FILE)
                .map(line -> line.split(" ")[0])
                .findFirst();
    }
}
