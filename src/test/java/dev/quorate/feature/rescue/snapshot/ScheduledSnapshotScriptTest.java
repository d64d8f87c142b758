package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the script that a timer runs compares two listings of keys. */
class ScheduledSnapshotScriptTest {

    private static final Path SCRIPT =
            Path.of("src/main/resources/dev/quorate/adapter/remote/scripts/scheduled-snapshot.sh");

    @TempDir
    Path directory;

    @Test
    void theDeletionOfAllPermanentKeysIsALoss() throws IOException {
        String before = listing(4, false, key("a", 2, 0), key("b", 3, 0), key("lock", 4, 77));

        assertThat(diverged(before, listing(5, false))).isTrue();
        assertThat(diverged(before, listing(6, false, key("a", 6, 0), key("lock", 4, 77))))
                .isTrue();
    }

    @Test
    void otherDeletionsAreNot() throws IOException {
        String before = listing(3, false, key("a", 2, 0), key("b", 3, 0));

        assertThat(diverged(before, listing(4, false, key("b", 3, 0)))).isFalse();
        assertThat(diverged(before, listing(4, true, key("0", 4, 0)))).isFalse();
        assertThat(diverged(listing(2, false, key("lock", 2, 77)), listing(3, false)))
                .isFalse();
        assertThat(diverged(listing(1, false), listing(2, false, key("a", 2, 0))))
                .isFalse();
    }

    private boolean diverged(String before, String after) throws IOException {
        Files.writeString(directory.resolve("before"), before);
        Files.writeString(directory.resolve("after"), after);
        String function = Files.readString(SCRIPT).replaceFirst("(?s).*\n(diverged\\(\\) \\{.*?\n}\n).*", "$1");
        return Shell.run(directory, List.of("sh", "-c", function + "diverged before after; echo $?"))
                .strip()
                .equals("0");
    }

    private static String listing(long revision, boolean more, String... keys) {
        return "\"Revision\" : %d\n%s\"More\" : %b\n".formatted(revision, String.join("", keys), more);
    }

    private static String key(String name, long revision, long lease) {
        return """
                "Key" : "%s"
                "CreateRevision" : %d
                "ModRevision" : %2$d
                "Version" : 1
                "Value" : ""
                "Lease" : %d
                """.formatted(name, revision, lease);
    }
}
